package dev.quorumvip.operator.vip;

import dev.quorumvip.api.DurationText;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads durations such as {@code 250ms}, {@code 1.5s}, {@code 1m} or {@code 1h}. */
final class Durations {
    private Durations() {}

    /** The duration in milliseconds; empty if the text is missing or something else. */
    static Optional<Long> millis(@Nullable String text) {
        try {
            return Optional.ofNullable(text).map(DurationText::parse).map(Duration::toMillis);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
