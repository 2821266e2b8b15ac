/** Observes the benchmarked system from outside. Start at {@link dev.quorumvip.e2e.bench.watch.Eyes}. */
@NullMarked
package dev.quorumvip.e2e.bench.watch;

import org.jspecify.annotations.NullMarked;
