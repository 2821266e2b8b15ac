/** Measures an agent's memory, CPU time, start time and JVM pauses. */
@NullMarked
package dev.quorumvip.bench.footprint;

import org.jspecify.annotations.NullMarked;
