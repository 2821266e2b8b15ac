/** {@code bin/bench failover}. Start at {@link dev.quorumvip.bench.failover.FailoverBench}. */
@NullMarked
package dev.quorumvip.bench.failover;

import org.jspecify.annotations.NullMarked;
