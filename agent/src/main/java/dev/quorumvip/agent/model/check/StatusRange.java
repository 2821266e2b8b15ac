package dev.quorumvip.agent.model.check;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of HTTP statuses.
 *
 * @param from the lowest
 * @param to the highest; not below {@code from}
 */
public record StatusRange(int from, int to) {
    public static final StatusRange SUCCESS = new StatusRange(200, 299);

    /** Statuses from 200 to 599. Lower ones only announce the real answer. */
    private static final Pattern TEXT = Pattern.compile("([2-5][0-9]{2})(?: *- *([2-5][0-9]{2}))?");

    /**
     * Reads {@code 204} or {@code 200-299}.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static StatusRange parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (matcher.matches()) {
            int from = Integer.parseInt(matcher.group(1));
            int to = matcher.group(2) == null ? from : Integer.parseInt(matcher.group(2));
            if (from <= to) {
                return new StatusRange(from, to);
            }
        }
        throw new IllegalArgumentException(
                "'" + text
                        + "' is not a status from 200 to 599 or an ascending range of statuses. Write for example 204 or \"200-299\"");
    }

    public boolean contains(int status) {
        return status >= from && status <= to;
    }

    /** {@code 204} or {@code 200-299}. */
    @Override
    public String toString() {
        return from == to ? Integer.toString(from) : from + "-" + to;
    }
}
