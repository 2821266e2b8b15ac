package dev.quorumvip.agent.cli;

import dev.quorumvip.api.DurationText;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a duration that is longer than zero. */
final class TimeoutConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        Duration duration;
        try {
            duration = DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
        if (duration.toMillis() < 1) {
            throw new TypeConversionException("'" + text + "' is too short: the minimum is 1ms");
        }
        return duration;
    }
}
