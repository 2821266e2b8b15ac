/**
 * A real Kubernetes API server for tests. It stores, validates and watches objects, and authorizes requests, but there
 * are no controllers or kubelets.
 *
 * <p>Tests use {@link dev.quorumvip.kubetesting.ApiServerExtension} to get an
 * {@link dev.quorumvip.kubetesting.ApiServer}.
 */
@NullMarked
package dev.quorumvip.kubetesting;

import org.jspecify.annotations.NullMarked;
