package dev.quorumvip.agent.model.events;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The newest events that this node has applied, for any number of readers.
 *
 * <p>Its size is limited, and the newest events replace the oldest. Readers remember the id of the last event that they
 * have read, and can continue from there on any node. If events are missing, readers get a {@link EventType#GAP} in
 * their place.
 *
 * <p>Safe for use by several threads.
 */
public final class EventLog {
    /** Enough for a busy day, or for 1,000 VIPs that move once. Each event needs some hundred bytes. */
    public static final int CAPACITY = 4_096;

    private final int capacity;
    private final NavigableMap<EventId, ClusterEvent> kept = new TreeMap<>();
    private final List<Runnable> readers = new ArrayList<>();

    /** The place after which all events are kept. */
    private EventId floor = EventId.START;

    /** The newest entry whose events were added. */
    private long through = -1;

    /** @param capacity how many events are kept, 1 at least */
    public EventLog(int capacity) {
        this.capacity = capacity;
    }

    /**
     * A part of the events, for a reader.
     *
     * @param events in order; empty if there is nothing new
     * @param next the place from which to continue
     * @param overrun events were lost between the reader's place and the first of these, which is a {@link
     *     EventType#GAP} that says so
     */
    public record Page(List<ClusterEvent> events, EventId next, boolean overrun) {}

    /** Adds the events of an applied entry. An entry that was added before is ignored. */
    public void append(long index, List<ClusterEvent> events) {
        synchronized (this) {
            if (index <= through) {
                return;
            }
            through = index;
            events.forEach(event -> add(EventId.parse(event.id()), event));
        }
        if (!events.isEmpty()) {
            wakeAll();
        }
    }

    /**
     * The state was loaded from a snapshot with all entries up to {@code index}. Events of entries that were not
     * applied singly are missing here.
     */
    public void restored(long index) {
        boolean missing;
        synchronized (this) {
            missing = index > through;
            if (missing) {
                // A reader that has read up to here on another node has missed nothing.
                EventId gap = EventId.before(index + 1);
                if (through < 0) {
                    floor = gap;
                } else {
                    add(gap, gap(gap, "earlier events are missing, because this node loaded a snapshot"));
                }
                through = index;
            }
        }
        if (missing) {
            wakeAll();
        }
    }

    /**
     * Adds what happened before the start of this node.
     *
     * @param after the last entry whose events are not among these
     * @param events in order, up to the oldest that was kept until now
     */
    public synchronized void earlier(long after, List<ClusterEvent> events) {
        EventId place = EventId.before(after + 1);
        if (!events.isEmpty() && place.compareTo(floor) < 0) {
            floor = place;
            events.forEach(event -> add(EventId.parse(event.id()), event));
        }
    }

    /**
     * The events after a place, as many as asked for.
     *
     * @param after the id of the last event read; also one that is not here yet, since another node may be ahead
     * @param most how many events at once, 1 at least
     */
    public synchronized Page after(EventId after, int most) {
        List<ClusterEvent> events = new ArrayList<>();
        EventId next = after;
        boolean overrun = after.compareTo(floor) < 0;
        if (overrun) {
            events.add(gap(floor, "earlier events are missing, because this node keeps only the most recent ones"));
            next = floor;
        }
        for (Map.Entry<EventId, ClusterEvent> event : kept.tailMap(next, false).entrySet()) {
            if (events.size() >= most) {
                break;
            }
            events.add(event.getValue());
            next = event.getKey();
        }
        return new Page(events, next, overrun);
    }

    /** The place before the oldest event that is kept. */
    public synchronized EventId floor() {
        return floor;
    }

    /** Calls {@code wake} after each change from now on. It runs on the thread of the change and must not wait. */
    public synchronized Watch watch(Runnable wake) {
        readers.add(wake);
        return () -> unwatch(wake);
    }

    /** A reader's registration, which lasts until it is closed. */
    @FunctionalInterface
    public interface Watch extends AutoCloseable {
        @Override
        void close();
    }

    private synchronized void unwatch(Runnable wake) {
        readers.remove(wake);
    }

    private void wakeAll() {
        List<Runnable> woken;
        synchronized (this) {
            woken = List.copyOf(readers);
        }
        woken.forEach(Runnable::run);
    }

    private void add(EventId id, ClusterEvent event) {
        kept.put(id, event);
        if (kept.size() > capacity) {
            floor = kept.firstKey();
            kept.remove(floor);
        }
    }

    private static ClusterEvent gap(EventId id, String detail) {
        return new ClusterEvent(id.toString(), null, EventType.GAP, null, null, null, null, null, null, detail);
    }
}
