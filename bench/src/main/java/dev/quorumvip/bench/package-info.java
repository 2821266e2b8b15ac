/** The benchmarks of {@code bin/bench}. Each has its own package and main class. */
@NullMarked
package dev.quorumvip.bench;

import org.jspecify.annotations.NullMarked;
