package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a move, each in milliseconds since the leader detected its cause.
 *
 * @param detectedMillis Always 0. The other steps are measured from this point.
 * @param closedMillis When the voters closed the old holder's session. Null if the move did not require this step.
 * @param committedMillis When the leader applied the assignment.
 * @param boundMillis When the new holder added the address to its interface.
 * @param announcedMillis When the new holder announced the address. Null if the announcement failed.
 * @param detectionMillis How long clients had already been without service when the cause was detected. The time is
 *     estimated from the old holder's last sign of life. Omitted if unknown.
 * @param clientOutageMillis The outage as clients saw it, which is detectionMillis plus the time of the last step. Omitted
 *     if detectionMillis is unknown.
 */
public record TransitionTimes(
        @Schema(min = 0) long detectedMillis,
        @Nullable @Schema(min = 0) Long closedMillis,
        @Schema(min = 0) long committedMillis,
        @Schema(min = 0) long boundMillis,
        @Nullable @Schema(min = 0) Long announcedMillis,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable @Schema(min = 0)
        Long detectionMillis,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable @Schema(min = 0)
        Long clientOutageMillis) {
    /** From the detection of the cause until the address was announced, or else bound. */
    public long outageMillis() {
        return announcedMillis == null ? boundMillis : announcedMillis;
    }
}
