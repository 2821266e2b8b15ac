/**
 * Adds Kubernetes to a test network: an API server in the observer's namespace
 * ({@link dev.quorumvip.e2e.kube.TestApiServer}), the operator's process, and the objects that kubelets would create.
 */
@NullMarked
package dev.quorumvip.e2e.kube;

import org.jspecify.annotations.NullMarked;
