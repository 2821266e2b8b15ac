package dev.quorumvip.e2e.schedule;

import dev.quorumvip.e2e.schedule.ClassQueue.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * What the classes of one kind pass on to each other. The {@link ClassScheduler} closes it after the last of these classes,
 * because idle agents and API servers would take CPU time from all later tests.
 */
public final class Spares<T extends AutoCloseable> {
    private static final List<Spares<?>> ALL = new CopyOnWriteArrayList<>();

    private final Kind users;
    private final Queue<T> unused = new ConcurrentLinkedQueue<>();

    private Spares(Kind users) {
        this.users = users;
    }

    public static <T extends AutoCloseable> Spares<T> of(Kind users) {
        Spares<T> spares = new Spares<>(users);
        ALL.add(spares);
        return spares;
    }

    public Optional<T> take() {
        return Optional.ofNullable(unused.poll());
    }

    public void add(T spare) {
        unused.add(spare);
    }

    /** Closes the spares of each kind that has no class left. */
    static void closeUnless(Predicate<Kind> hasClassLeft) {
        ALL.stream().filter(spares -> !hasClassLeft.test(spares.users)).forEach(Spares::close);
    }

    private void close() {
        for (T spare = unused.poll(); spare != null; spare = unused.poll()) {
            try {
                spare.close();
            } catch (Exception e) {
                throw new IllegalStateException("cannot close " + spare, e);
            }
        }
    }
}
