package dev.quorumvip.cli;

import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.client.Endpoint;
import java.math.BigInteger;
import java.time.Duration;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Gives options the syntax that their values have in files, variables and REST. */
final class Converters {
    private Converters() {}

    /** For this command and the subcommands that it has by now. */
    static CommandLine register(CommandLine commandLine) {
        return commandLine
                .registerConverter(Boolean.class, Converters::truth)
                .registerConverter(boolean.class, Converters::truth)
                .registerConverter(Integer.class, Converters::number)
                .registerConverter(int.class, Converters::number)
                .registerConverter(Duration.class, Converters::positiveDuration)
                .registerConverter(Endpoint.class, text -> parse(text, Endpoint::http));
    }

    private static Boolean truth(String text) {
        return ScalarText.truth(text)
                .orElseThrow(() -> new TypeConversionException("'" + text + "' is neither true nor false"));
    }

    private static Integer number(String text) {
        return ScalarText.wholeNumber(text)
                .filter(number -> number.bitLength() < Integer.SIZE)
                .map(BigInteger::intValue)
                .orElseThrow(() -> new TypeConversionException("'" + text + "' is not a whole number"));
    }

    private static Duration positiveDuration(String text) {
        Duration duration = parse(text, DurationText::parse);
        if (duration.toMillis() < 1) {
            throw new TypeConversionException("'" + text + "' is too short: the minimum is 1ms");
        }
        return duration;
    }

    /** picocli prints only a TypeConversionException without the names of Java classes. */
    private static <T> T parse(String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(String.valueOf(e.getMessage()));
        }
    }
}
