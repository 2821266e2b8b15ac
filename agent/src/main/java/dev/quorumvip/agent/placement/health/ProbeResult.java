package dev.quorumvip.agent.placement.health;

import dev.quorumvip.agent.model.check.HealthCheck.ProbeOutcome;
import java.time.Duration;

/**
 * The result of one run of a check.
 *
 * @param reason a short text for users: {@code HTTP 500}, {@code connection refused}
 * @param took the duration of the run
 */
public record ProbeResult(ProbeOutcome outcome, String reason, Duration took) {

    public static ProbeResult passed(String reason, Duration took) {
        return new ProbeResult(ProbeOutcome.PASSED, reason, took);
    }

    public static ProbeResult failed(String reason, Duration took) {
        return new ProbeResult(ProbeOutcome.FAILED, reason, took);
    }

    public static ProbeResult timedOut(Duration timeout, Duration took) {
        return new ProbeResult(ProbeOutcome.TIMED_OUT, "no answer within " + timeout.toMillis() + " ms", took);
    }

    public boolean passed() {
        return outcome == ProbeOutcome.PASSED;
    }
}
