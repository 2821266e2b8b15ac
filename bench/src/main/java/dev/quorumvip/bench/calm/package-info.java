/** {@code bin/bench calm}. Start at {@link dev.quorumvip.bench.calm.CalmBench}. */
@NullMarked
package dev.quorumvip.bench.calm;

import org.jspecify.annotations.NullMarked;
