package dev.quorumvip.agent.serving.route;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * Measures how long the peer of one session has failed to answer. A session over a dead link stays established until its hold
 * time expires, but the peer no longer acknowledges the daemon's keepalives.
 *
 * <p>Where the daemon sends keepalives less often than every second, pings fill the gaps. An unanswered ping counts only if the
 * peer has answered pings before, and only until it acknowledges data again. Times are clock readings.
 */
public final class PeerSilence {
    private static final Duration PING_AFTER = Duration.ofMillis(1_200);

    /** The retry interval for a peer that does not answer pings. Each attempt delays the checks of other sessions. */
    private static final Duration PING_AGAIN = Duration.ofSeconds(30);

    private long acknowledged;
    private long pingAt;
    private boolean answersPings;
    private boolean missedPing;
    private OptionalLong waitingSince = OptionalLong.empty();

    public PeerSilence(long now) {
        this.pingAt = now + PING_AFTER.toNanos();
    }

    /**
     * Records the state of the session's TCP connection, and pings the peer if that is due.
     *
     * @param bytesAcknowledged the total since the connection was opened
     * @param outstanding whether there is unacknowledged data
     * @param ping returns whether the peer has answered
     */
    public void observe(long now, long bytesAcknowledged, boolean outstanding, BooleanSupplier ping) {
        if (bytesAcknowledged != acknowledged) {
            acknowledged = bytesAcknowledged;
            answersPings &= !missedPing;
            answered(now);
        }
        if (outstanding) {
            await(now);
        } else if (now - pingAt >= 0) {
            missedPing = !ping.getAsBoolean();
            if (!missedPing) {
                answersPings = true;
                answered(now);
            } else if (answersPings) {
                await(now);
            } else {
                pingAt = now + PING_AGAIN.toNanos();
            }
        }
    }

    /** How long the peer has been silent; zero if no answer is pending. */
    public Duration at(long now) {
        return Duration.ofNanos(now - waitingSince.orElse(now));
    }

    private void answered(long now) {
        waitingSince = OptionalLong.empty();
        pingAt = now + PING_AFTER.toNanos();
    }

    private void await(long now) {
        waitingSince = OptionalLong.of(waitingSince.orElse(now));
    }
}
