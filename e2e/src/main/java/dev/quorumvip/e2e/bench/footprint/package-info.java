/** Measures an agent's memory, CPU time, start time and JVM pauses. */
@NullMarked
package dev.quorumvip.e2e.bench.footprint;

import org.jspecify.annotations.NullMarked;
