/**
 * Health checks, which determine whether a node can serve a VIP. This package decides when they run and what their results mean.
 * The package {@code linux.probe} runs them.
 *
 * <p>A {@link dev.quorumvip.agent.model.check.HealthCheck} is part of a VIP's definition.
 * {@link dev.quorumvip.agent.placement.health.CheckScheduler} schedules all checks of a node and computes the health of each VIP,
 * with a {@link dev.quorumvip.agent.placement.health.CheckMachine} for each check.
 */
@NullMarked
package dev.quorumvip.agent.placement.health;

import org.jspecify.annotations.NullMarked;
