package dev.quorumvip.agent.runtime;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Computes expensive answers one at a time. Threads that are waiting with the same query share one answer, which is computed
 * after all of them have asked, so it is never stale.
 *
 * <p>With many VIPs, a view of the cluster takes the agent's loop tens of milliseconds. Without this class, a handover would wait
 * behind one view for each client.
 */
public final class SharedAnswers<T> {
    private final Lock turn = new ReentrantLock(true);

    /** For each query, the slot in which the currently waiting threads will find their answer. */
    private final Map<String, AtomicReference<T>> waiting = new ConcurrentHashMap<>();

    /** Computes an answer. */
    @FunctionalInterface
    public interface Source<T, E extends Exception> {
        T answer() throws E;
    }

    /** Returns the answer to a query. An exception from {@code source} is not shared: the next thread tries again. */
    public <E extends Exception> T get(String question, Source<T, E> source) throws E, InterruptedException {
        AtomicReference<T> shared = waiting.computeIfAbsent(question, first -> new AtomicReference<>());
        turn.lockInterruptibly();
        try {
            T answer = shared.get();
            if (answer == null) {
                waiting.remove(question, shared);
                answer = source.answer();
                shared.set(answer);
            }
            return answer;
        } finally {
            turn.unlock();
        }
    }
}
