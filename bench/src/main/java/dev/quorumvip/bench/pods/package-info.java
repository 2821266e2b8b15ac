/** kube-vip and MetalLB as contenders. They normally run as Pods, and need an API server. */
@NullMarked
package dev.quorumvip.bench.pods;

import org.jspecify.annotations.NullMarked;
