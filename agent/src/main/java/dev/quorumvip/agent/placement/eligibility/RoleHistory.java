package dev.quorumvip.agent.placement.eligibility;

import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether a failing role check on this node means that the role is gone. It may not if the service is still starting, or
 * if it fails while the role is disputed: a restart would otherwise give the VIP to a stale rival. Times are readings of the
 * monotonic clock.
 */
final class RoleHistory {
    /** In a switchover, both machines pass until the former primary's next check. This is the margin beyond its interval. */
    private static final Duration SWITCHOVER = Duration.ofSeconds(1);

    private final long startingUntil;
    private boolean passedOnce;

    /** Since when the log has this node as a claimant. */
    private OptionalLong disputedSince = OptionalLong.empty();

    /** Whether the dispute is older than the check's last success, so that no switchover can explain it. */
    private boolean passedInDispute;

    private OptionalLong mayReturnUntil = OptionalLong.empty();

    /** A reason to report, and when to ask again if it is not final. */
    record Failure(InabilityReason reason, Optional<Duration> holdsFor) {}

    /** @param startingUntil until when a service that has never had the role may be starting */
    RoleHistory(long startingUntil) {
        this.startingUntil = startingUntil;
    }

    /** Sets whether this node is a claimant. Returns true if that changes {@link #failure}. */
    boolean disputed(boolean is, long now) {
        if (is) {
            disputedSince = OptionalLong.of(disputedSince.orElse(now));
            return false;
        }
        boolean waited = mayReturnUntil.isPresent();
        disputedSince = OptionalLong.empty();
        passedInDispute = false;
        mayReturnUntil = OptionalLong.empty();
        return waited;
    }

    /** The check has begun to pass. */
    void passes() {
        passedOnce = true;
        passedInDispute = disputedSince.isPresent();
        mayReturnUntil = OptionalLong.empty();
    }

    /** The check has begun to fail, because the service lost the role at about {@code since}. */
    void fails(long since, Duration interval, long now) {
        boolean lasting = passedInDispute
                || since - disputedSince.orElse(since)
                        > interval.plus(SWITCHOVER).toNanos();
        if (passedOnce && lasting) {
            mayReturnUntil = OptionalLong.of(now + EligibilityReporter.SERVICE_STARTS_WITHIN.toNanos());
        }
    }

    /** What it means that the check fails now. */
    Failure failure(long now) {
        long left = (passedOnce ? mayReturnUntil.orElse(now) : startingUntil) - now;
        return left <= 0
                ? new Failure(InabilityReason.NO_ROLE, Optional.empty())
                : new Failure(
                        passedOnce ? InabilityReason.ROLE_JUST_LOST : InabilityReason.NO_ROLE_YET,
                        Optional.of(Duration.ofNanos(left)));
    }
}
