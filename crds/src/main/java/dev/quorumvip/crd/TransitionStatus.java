package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A change of holder. */
@Tolerant
public record TransitionStatus(
        @JsonPropertyDescription("The previous holder. Absent if there was no holder.") @Nullable
        String from,

        @JsonPropertyDescription("The new holder. Absent if there is no new holder.") @Nullable
        String to,

        @JsonPropertyDescription("The reason for the change, such as SESSION_EXPIRED.") @Nullable
        String reason,

        @JsonPropertyDescription("The time when the cause of the change was detected.") @Nullable
        Instant detectedAt,

        @JsonPropertyDescription("The time when the new holder bound the address to its interface.") @Nullable
        Instant boundAt,

        @JsonPropertyDescription("The time when the new holder sent its first announcement.") @Nullable
        Instant announcedAt,

        @JsonPropertyDescription(
                "The time in milliseconds from detecting the cause to the first announcement. If no announcement could"
                        + " be sent, the time ends when the address was bound.")
        @Nullable
        Long durationMillis,

        @JsonPropertyDescription(
                "The outage for clients in milliseconds, which is durationMillis plus the detection time. Absent if the outage is unknown.")
        @Nullable
        Long clientOutageMillis) {}
