package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.definition.ScalarText;
import java.math.BigInteger;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Gives options the syntax that numbers and truth values have in files, variables and REST. */
final class ScalarConverters {
    private ScalarConverters() {}

    /** For this command and the subcommands that it has by now. */
    static CommandLine register(CommandLine commandLine) {
        return commandLine
                .registerConverter(Boolean.class, ScalarConverters::truth)
                .registerConverter(boolean.class, ScalarConverters::truth)
                .registerConverter(Integer.class, ScalarConverters::number)
                .registerConverter(int.class, ScalarConverters::number);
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
}
