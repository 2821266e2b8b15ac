package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.json.LeftOutWhenEmpty;
import java.util.Optional;

/**
 * How long the steps of a VIP's move took, in milliseconds since the leader detected its cause, in the order of the
 * steps.
 *
 * @param closedMillis when a majority of the voters had closed the old holder's session, if that was the cause
 * @param committedMillis when the leader had applied the assignment
 * @param boundMillis when the new holder had bound the address
 * @param announcedMillis when it had announced it; empty if it could not
 * @param detectionMillis how long clients had probably been without service when the cause was detected
 */
public record TransitionTiming(
        Optional<Long> closedMillis,
        long committedMillis,
        long boundMillis,
        Optional<Long> announcedMillis,
        @LeftOutWhenEmpty Optional<Long> detectionMillis) {
    /** @throws IllegalArgumentException if a step comes before the one before it */
    public TransitionTiming {
        inOrder(0, closedMillis.orElse(0L));
        inOrder(closedMillis.orElse(0L), committedMillis);
        inOrder(committedMillis, boundMillis);
        inOrder(boundMillis, announcedMillis.orElse(boundMillis));
        inOrder(0, detectionMillis.orElse(0L));
    }

    /** A timing whose detection time is not known. */
    public TransitionTiming(
            Optional<Long> closedMillis, long committedMillis, long boundMillis, Optional<Long> announcedMillis) {
        this(closedMillis, committedMillis, boundMillis, announcedMillis, Optional.empty());
    }

    public TransitionTiming withDetection(Optional<Long> millis) {
        return new TransitionTiming(closedMillis, committedMillis, boundMillis, announcedMillis, millis);
    }

    /** An estimate of how long clients were without service; empty if the detection time is not known. */
    public Optional<Long> clientOutageMillis() {
        return detectionMillis.map(detection -> detection + outageMillis());
    }

    /** An estimate of how long the address was missing once the cause was detected. */
    public long outageMillis() {
        return announcedMillis.orElse(boundMillis);
    }

    private static void inOrder(long earlier, long later) {
        if (later < earlier) {
            throw new IllegalArgumentException("steps are out of order: " + later + " ms follows " + earlier + " ms");
        }
    }
}
