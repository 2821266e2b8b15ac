package dev.quorumvip.e2e.schedule;

import java.util.Comparator;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which class begins next. One for each processor always runs. More begin only while processors are idle, because
 * on an overloaded machine leases run out, and tests fail for what the machine did.
 */
final class ClassQueue {
    /** More would not fit into the tests' heap. */
    private static final int MOST = 8;

    /** If the processors are idle for this share of the time, three classes may run on every two processors. */
    private static final double SOME_ROOM = 0.15;

    /** From this share on, two classes may run on each processor. It is high because waiting clusters use processors too. */
    private static final double MUCH_ROOM = 0.45;

    /** In the order in which they begin. Each but {@code OTHER} is a tag. */
    enum Kind {
        /** Takes minutes, and would keep all waiting if it began last. */
        LONG,
        OTHER,
        /** Goes on with the cluster of another one. These run together, so that their clusters are not idle for long. */
        SHARED,
        /** Mostly computes, and has no lease to lose. It uses the time that those which run alone spend waiting. */
        BACKGROUND,
        /** Keeps all processors busy at times, so that other clusters would lose their leases. */
        ALONE
    }

    record Entry(Kind kind, String name) {}

    private final int processors;
    private final NavigableSet<Entry> waiting =
            new TreeSet<>(Comparator.comparing(Entry::kind).thenComparing(Entry::name));
    private final Set<Entry> running = new HashSet<>();

    ClassQueue(int processors) {
        this.processors = processors;
    }

    void add(Entry entry) {
        waiting.add(entry);
    }

    /**
     * The class that begins now, if any.
     *
     * @param idle the share of the processors' time that was idle since the last one began
     */
    Optional<Entry> begin(double idle) {
        if (waiting.isEmpty() || !hasRoomFor(waiting.first(), idle)) {
            return Optional.empty();
        }
        Entry next = waiting.removeFirst();
        running.add(next);
        return Optional.of(next);
    }

    private boolean hasRoomFor(Entry next, double idle) {
        if (next.kind() == Kind.ALONE || running.stream().anyMatch(each -> each.kind() == Kind.ALONE)) {
            return running.stream().allMatch(each -> each.kind() == Kind.BACKGROUND);
        }
        return running.size() < Math.min(allowed(idle), MOST);
    }

    private int allowed(double idle) {
        if (idle >= MUCH_ROOM) {
            return 2 * processors;
        }
        return idle >= SOME_ROOM ? processors * 3 / 2 : processors;
    }

    boolean runs(Entry entry) {
        return running.contains(entry);
    }

    void ended(Entry entry) {
        running.remove(entry);
    }
}
