/** Runs the failover code in memory after startup, so that the JVM has compiled it before the first real failover. */
@NullMarked
package dev.quorumvip.agent.app.warmup;

import org.jspecify.annotations.NullMarked;
