package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A change of holder. */
@Tolerant
public record TransitionStatus(
        @JsonPropertyDescription("The node that had it; absent if none did.") @Nullable
        String from,

        @JsonPropertyDescription("The node that got it; absent if none did.") @Nullable
        String to,

        @JsonPropertyDescription("Why, in one word, such as SESSION_EXPIRED.") @Nullable
        String reason,

        @JsonPropertyDescription("When the cause was detected.") @Nullable
        Instant detectedAt,

        @JsonPropertyDescription("When the new holder had the address on its interface.") @Nullable
        Instant boundAt,

        @JsonPropertyDescription("When the new holder had sent its first announcement.") @Nullable
        Instant announcedAt,

        @JsonPropertyDescription(
                "Milliseconds from the detection to the first announcement, or to the binding if none could be sent.")
        @Nullable
        Long durationMillis,

        @JsonPropertyDescription(
                "Milliseconds that clients were without service: durationMillis plus the time to detect the cause. Absent if unknown.")
        @Nullable
        Long clientOutageMillis) {
    /** A transition with the fields of 0.2.0. */
    public TransitionStatus(
            @Nullable String from,
            @Nullable String to,
            @Nullable String reason,
            @Nullable Instant detectedAt,
            @Nullable Instant boundAt,
            @Nullable Instant announcedAt,
            @Nullable Long durationMillis) {
        this(from, to, reason, detectedAt, boundAt, announcedAt, durationMillis, null);
    }
}
