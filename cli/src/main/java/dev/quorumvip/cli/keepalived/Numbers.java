package dev.quorumvip.cli.keepalived;

import dev.quorumvip.api.DurationText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;

/** Reads the numbers of a configuration, and notes each that has to change to fit a definition. */
record Numbers(Notes notes) {
    /** A whole number within keepalived's bounds. */
    static Optional<Integer> integer(String text, int least, int most) {
        return Optional.of(text)
                .filter(digits -> digits.matches("[-+]?[0-9]{1,9}"))
                .map(Integer::parseInt)
                .filter(value -> value >= least && value <= most);
    }

    /** The value of a line such as {@code fall 3}; at most {@code most}. */
    Optional<Integer> count(Directive line, int most) {
        Optional<Integer> count = integer(line.word(1), 1, Integer.MAX_VALUE);
        if (count.isEmpty()) {
            line.explain("the value is not a whole number above 0, so the default applies");
            return count;
        }
        line.translated(0, 2);
        if (count.get() > most) {
            notes.add(line, count.get() + " was changed to " + most + ", the maximum");
        }
        return Optional.of(Math.min(count.get(), most));
    }

    /** The value of a line such as {@code interval 0.5}, within these bounds; empty for 0, which asks for the default. */
    Optional<Duration> seconds(Directive line, Duration least, Duration most) {
        if (!line.word(1).matches("[0-9]{1,9}(\\.[0-9]{0,9})?|\\.[0-9]{1,9}")) {
            line.explain("the value must be a number of seconds without a unit. The default applies instead");
            return Optional.empty();
        }
        Duration given =
                Duration.ofMillis(new BigDecimal(line.word(1)).movePointRight(3).longValue());
        if (given.isZero()) {
            line.explain("the value is 0, so the default applies");
            return Optional.empty();
        }
        line.translated(0, 2);
        return Optional.of(within(line, line.keyword(), given, least, most));
    }

    Duration within(Directive line, String what, Duration given, Duration least, Duration most) {
        Duration taken = given.compareTo(least) < 0 ? least : given.compareTo(most) > 0 ? most : given;
        if (!taken.equals(given)) {
            notes.add(
                    line,
                    "the " + what + " of " + DurationText.of(given) + " was changed to " + DurationText.of(taken)
                            + ", the nearest allowed value");
        }
        return taken;
    }
}
