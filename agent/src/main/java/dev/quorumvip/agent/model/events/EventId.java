package dev.quorumvip.agent.model.events;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id of an event, which is the same on every node: {@code INDEX-NUMBER}.
 *
 * @param index of the log entry
 * @param number the number of the event in that entry, from 1; 0 means before the first
 */
public record EventId(long index, int number) implements Comparable<EventId> {
    /** Before any event. */
    public static final EventId START = new EventId(0, 0);

    private static final Pattern FORM = Pattern.compile("(0|[1-9]\\d{0,17})-(0|[1-9]\\d{0,8})");

    /** @throws IllegalArgumentException if a part is negative */
    public EventId {
        if (index < 0 || number < 0) {
            throw new IllegalArgumentException("no event has the id " + index + "-" + number);
        }
    }

    /** The place before the first event of an entry and after the last one of the previous entry. */
    public static EventId before(long index) {
        return new EventId(index, 0);
    }

    /**
     * Reads an id.
     *
     * @throws IllegalArgumentException if {@code text} is none
     */
    public static EventId parse(String text) {
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("an event ID must have the form INDEX-NUMBER, such as 57-1");
        }
        return new EventId(Long.parseLong(matcher.group(1)), Integer.parseInt(matcher.group(2)));
    }

    @Override
    public int compareTo(EventId other) {
        int byIndex = Long.compare(index, other.index);
        return byIndex != 0 ? byIndex : Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return index + "-" + number;
    }
}
