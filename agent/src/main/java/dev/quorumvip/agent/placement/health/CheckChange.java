package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.HealthCheck;

/**
 * The state of a check has changed.
 *
 * @param reason the result that caused the change, and how often it came in a row
 */
public record CheckChange(HealthCheck check, CheckState before, CheckState after, String reason) {}
