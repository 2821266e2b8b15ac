/** Observes the benchmarked system from outside. Start at {@link dev.quorumvip.bench.watch.Eyes}. */
@NullMarked
package dev.quorumvip.bench.watch;

import org.jspecify.annotations.NullMarked;
