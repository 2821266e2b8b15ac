package dev.quorumvip.api;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The syntax of durations in flags, variables, files and REST: {@code 200ms}, {@code 1.5s}, {@code 1m30s}, {@code 500 ms},
 * {@code 2d}. It includes the syntax of Go's {@code time.ParseDuration}, without negative values. Letter case is ignored.
 */
public final class DurationText {
    private static final String NUMBER = "([0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)";
    private static final Pattern PART = Pattern.compile("\\G\\h*" + NUMBER + "\\h*(\\p{L}+)\\h*");
    private static final Pattern BARE_NUMBER = Pattern.compile("\\h*" + NUMBER + "\\h*");
    private static final BigDecimal LONGEST_NANOS = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final int LONGEST_TEXT = 64;

    private record Unit(Duration length, List<String> names) {
        Unit(Duration length, String... names) {
            this(length, List.of(names));
        }
    }

    /** The units that {@link #of} writes, under their first names; the longest first. Every release reads them. */
    private static final List<Unit> CANONICAL = List.of(
            new Unit(Duration.ofHours(1), "h", "hr", "hour", "hours"),
            new Unit(Duration.ofMinutes(1), "m", "min", "mins", "minute", "minutes"),
            new Unit(Duration.ofSeconds(1), "s", "sec", "secs", "second", "seconds"),
            new Unit(Duration.ofMillis(1), "ms", "msec", "millisecond", "milliseconds"));

    private static final List<Unit> OTHERS = List.of(
            new Unit(Duration.ofDays(1), "d", "day", "days"),
            // The micro sign and the Greek letter.
            new Unit(Duration.ofNanos(1_000), "us", "\u00b5s", "\u03bcs"),
            new Unit(Duration.ofNanos(1), "ns"));

    private DurationText() {}

    /**
     * Reads a duration, which is never negative. Only zero needs no unit.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static Duration parse(String text) {
        if (text.length() > LONGEST_TEXT) {
            throw notADuration(text.substring(0, LONGEST_TEXT) + "…");
        }
        String signed = text.strip();
        BigDecimal nanos = nanos(signed.replaceFirst("^[-+]", ""), signed);
        if (signed.startsWith("-") && nanos.signum() > 0) {
            throw new IllegalArgumentException("'" + signed + "' is negative: write for example 200ms or 2s");
        }
        if (nanos.compareTo(LONGEST_NANOS) > 0) {
            throw new IllegalArgumentException("'" + signed + "' is too long: the maximum is 292 years");
        }
        return Duration.ofNanos(nanos.longValue());
    }

    /** The canonical text of a duration that is not negative: one number, with the longest unit that fits. */
    public static String of(Duration duration) {
        long nanos = duration.toNanos();
        if (nanos == 0) {
            return "0s";
        }
        for (Unit unit : CANONICAL) {
            if (nanos % unit.length().toNanos() == 0) {
                return nanos / unit.length().toNanos() + unit.names().getFirst();
            }
        }
        return BigDecimal.valueOf(nanos, 6).stripTrailingZeros().toPlainString() + "ms";
    }

    private static BigDecimal nanos(String unsigned, String text) {
        Matcher bare = BARE_NUMBER.matcher(unsigned);
        if (bare.matches()) {
            String number = bare.group(1);
            if (new BigDecimal(number).signum() == 0) {
                return BigDecimal.ZERO;
            }
            throw new IllegalArgumentException("'" + text + "' has no unit: write " + number + "ms or " + number + "s");
        }
        BigDecimal nanos = BigDecimal.ZERO;
        int end = -1;
        Matcher part = PART.matcher(unsigned);
        while (part.find()) {
            Duration unit = unit(part.group(2).toLowerCase(Locale.ROOT)).orElseThrow(() -> notADuration(text));
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.toNanos())));
            end = part.end();
        }
        if (end != unsigned.length()) {
            throw notADuration(text);
        }
        return nanos;
    }

    private static Optional<Duration> unit(String name) {
        return Stream.concat(CANONICAL.stream(), OTHERS.stream())
                .filter(unit -> unit.names().contains(name))
                .map(Unit::length)
                .findFirst();
    }

    private static IllegalArgumentException notADuration(String text) {
        return new IllegalArgumentException("'" + text + "' is not a duration: write for example 200ms or 2s");
    }
}
