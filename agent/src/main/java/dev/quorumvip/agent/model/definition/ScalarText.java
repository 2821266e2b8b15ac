package dev.quorumvip.agent.model.definition;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The syntax of truth values and whole numbers in flags, variables, files and REST. Letter case and spaces are ignored. */
public final class ScalarText {
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final Pattern NUMBER =
            Pattern.compile("([-+]?)(?:0x([0-9a-f][0-9a-f_]{0,39})|0b([01][01_]{0,79})|([0-9][0-9_]{0,39}))");

    private ScalarText() {}

    /** {@code true}, {@code yes}, {@code on} or {@code 1}, or their opposites; empty for anything else. */
    public static Optional<Boolean> truth(String text) {
        return switch (word(text)) {
            case "true", "yes", "on", "1" -> Optional.of(true);
            case "false", "no", "off", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** A decimal number, also with leading zeros: {@code 010} is ten. YAML's {@code 1_000}, {@code 0x1f} and {@code 0b11} too. */
    public static Optional<BigInteger> wholeNumber(String text) {
        Matcher number = NUMBER.matcher(word(text));
        if (!number.matches()) {
            return Optional.empty();
        }
        int radix = number.group(2) != null ? 16 : number.group(3) != null ? 2 : 10;
        String digits = number.group(radix == 16 ? 2 : radix == 2 ? 3 : 4);
        return Optional.of(new BigInteger(number.group(1) + digits.replace("_", ""), radix));
    }

    /** The form in which keywords are compared. */
    public static String word(String text) {
        return trim(text).toLowerCase(Locale.ROOT);
    }

    /** A value without the white space around it, no-break spaces included. */
    public static String trim(String value) {
        int from = 0;
        int to = value.length();
        while (from < to && isBlank(value.charAt(from))) {
            from++;
        }
        while (to > from && isBlank(value.charAt(to - 1))) {
            to--;
        }
        return value.substring(from, to);
    }

    private static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c) || c == BYTE_ORDER_MARK;
    }
}
