package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * How a virtual IP's move went, each step in milliseconds since the leader detected its cause, by the leader's clock.
 *
 * @param detectedMillis 0: where the steps count from
 * @param closedMillis when a majority of the voters had closed the old holder's session; null where none had to
 * @param committedMillis when the leader had applied the assignment
 * @param boundMillis when the new holder had put the address on its interface
 * @param announcedMillis when the new holder had announced it; null where no announcement could be sent
 * @param detectionMillis how long clients had been without service when the cause was detected, estimated from the last
 *     sign of life; null if that is not known, as below feature level 3
 * @param clientOutageMillis the sum of that and {@link #outageMillis}; null if that is null
 */
public record TransitionTimes(
        long detectedMillis,
        @Nullable Long closedMillis,
        long committedMillis,
        long boundMillis,
        @Nullable Long announcedMillis,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long detectionMillis,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long clientOutageMillis) {
    /** The times that 0.2.0 knows. */
    public TransitionTimes(
            long detectedMillis,
            @Nullable Long closedMillis,
            long committedMillis,
            long boundMillis,
            @Nullable Long announcedMillis) {
        this(detectedMillis, closedMillis, committedMillis, boundMillis, announcedMillis, null, null);
    }

    /** From the detection of the cause until the address was announced, or else bound. */
    public long outageMillis() {
        return announcedMillis == null ? boundMillis : announcedMillis;
    }

    /** The outage to show: what clients saw, or the part of it that is known. */
    public long knownOutageMillis() {
        return clientOutageMillis == null ? outageMillis() : clientOutageMillis;
    }
}
