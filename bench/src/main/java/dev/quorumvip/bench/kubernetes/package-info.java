/** Our agents driven by Kubernetes as a contender: {@link dev.quorumvip.bench.kubernetes.Kubernetes}. */
@NullMarked
package dev.quorumvip.bench.kubernetes;

import org.jspecify.annotations.NullMarked;
