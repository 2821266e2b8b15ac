/** Runs the code of a failover in memory after the start, so that the JVM has compiled it before the first real one. */
@NullMarked
package dev.quorumvip.agent.app.warmup;

import org.jspecify.annotations.NullMarked;
