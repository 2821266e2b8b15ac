/** Measures a cluster with many virtual IPs. Start at {@link dev.quorumvip.e2e.bench.scale.ScaleBench}. */
@NullMarked
package dev.quorumvip.e2e.bench.scale;

import org.jspecify.annotations.NullMarked;
