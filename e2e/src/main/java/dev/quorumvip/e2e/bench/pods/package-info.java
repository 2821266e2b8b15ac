/** kube-vip and MetalLB as contenders. They normally run as Pods, and need an API server. */
@NullMarked
package dev.quorumvip.e2e.bench.pods;

import org.jspecify.annotations.NullMarked;
