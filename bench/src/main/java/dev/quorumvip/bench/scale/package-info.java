/** Measures a cluster with many virtual IPs. Start at {@link dev.quorumvip.bench.scale.ScaleBench}. */
@NullMarked
package dev.quorumvip.bench.scale;

import org.jspecify.annotations.NullMarked;
