package dev.quorumvip.e2e.schedule;

import java.util.Comparator;
import java.util.HashSet;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which class begins next. One class for each CPU always runs. Most tests wait for timers, so more classes begin
 * while the CPUs have idle time.
 */
public final class ClassQueue {
    /** More would not fit into the tests' heap. */
    private static final int MOST = 8;

    /** Another class begins only if the CPUs were idle for this share of the time. Its agents need it to start. */
    private static final double ROOM = 0.35;

    /** Each but {@code OTHER} is a tag. A class with several tags is of the first kind, and earlier kinds begin first. */
    public enum Kind {
        /** Keeps all CPUs busy, so it runs alone, after all others. */
        SIZE(1),
        /** These share one API server. */
        KUBERNETES(1),
        /** These share as many clusters as classes run at a time. */
        SHARED(2),
        /** Takes minutes, and would keep all waiting if it began last. */
        LONG(2),
        OTHER(MOST);

        private final int atATime;

        Kind(int atATime) {
            this.atATime = atATime;
        }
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
     * @param idle the share of the CPUs' time that was idle since the last one began
     */
    Optional<Entry> begin(double idle) {
        int allowed = Math.min(idle >= ROOM ? 2 * processors + 1 : processors, MOST);
        if (running.size() >= allowed) {
            return Optional.empty();
        }
        Optional<Entry> next = waiting.stream().filter(this::mayBegin).findFirst();
        next.ifPresent(entry -> {
            waiting.remove(entry);
            running.add(entry);
        });
        return next;
    }

    private boolean mayBegin(Entry entry) {
        if (entry.kind() == Kind.SIZE) {
            return running.isEmpty() && waiting.stream().allMatch(each -> each.kind() == Kind.SIZE);
        }
        return running.stream().filter(each -> each.kind() == entry.kind()).count() < entry.kind().atATime;
    }

    /** Whether a class of this kind waits or runs. */
    boolean has(Kind kind) {
        return Stream.concat(waiting.stream(), running.stream()).anyMatch(entry -> entry.kind() == kind);
    }

    boolean runs(Entry entry) {
        return running.contains(entry);
    }

    void ended(Entry entry) {
        running.remove(entry);
    }
}
