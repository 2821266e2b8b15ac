/** Definitions of health checks. {@code placement.health} schedules them, and {@code linux.probe} runs them. */
@NullMarked
package dev.quorumvip.agent.model.check;

import org.jspecify.annotations.NullMarked;
