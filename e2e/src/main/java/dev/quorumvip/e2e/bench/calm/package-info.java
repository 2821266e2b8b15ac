/** {@code bin/bench calm}. Start at {@link dev.quorumvip.e2e.bench.calm.CalmBench}. */
@NullMarked
package dev.quorumvip.e2e.bench.calm;

import org.jspecify.annotations.NullMarked;
