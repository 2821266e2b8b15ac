package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.CheckKind;
import dev.quorumvip.agent.model.check.ProbeOutcome;
import java.time.Duration;

/** Counts the results of checks. Called by several threads; must be quick and must not throw. */
@FunctionalInterface
public interface HealthMetrics {
    /** A run of a check of this kind has ended with this outcome, after this time. */
    void ran(CheckKind kind, ProbeOutcome outcome, Duration took);
}
