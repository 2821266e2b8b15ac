package dev.quorumvip.agent.testkit;

import dev.quorumvip.agent.model.SettableClock;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** A real loop under a clock that only the test moves: after each call here, the loop has done all that was due. */
public final class LoopBench implements AutoCloseable {
    /** Finer than any interval that the agent uses. */
    private static final Duration STEP = Duration.ofMillis(5);

    public final SettableClock clock = new SettableClock();
    private final Queue<Throwable> faults = new ConcurrentLinkedQueue<>();
    public final AgentLoop loop = new AgentLoop("bench", clock, faults::add);

    public LoopBench() {
        loop.start();
    }

    /** Runs this on the loop, and what follows from it at once. */
    public void run(Runnable work) {
        ask(() -> {
            work.run();
            return true;
        });
    }

    /** Asks this on the loop, after which what follows from it has been done. */
    public <T> T ask(Supplier<T> question) {
        T answer = answer(question);
        // One turn for what was delivered meanwhile, one for the timers that are due because of it.
        answer(() -> true);
        answer(() -> true);
        return answer;
    }

    /** Lets time pass in small steps, so that each timer fires when it should. */
    public void advance(Duration by) {
        ask(() -> true);
        Duration left = by;
        while (left.isPositive()) {
            Duration step = left.compareTo(STEP) < 0 ? left : STEP;
            clock.advance(step);
            left = left.minus(step);
            ask(() -> true);
        }
    }

    @Override
    public void close() {
        loop.close();
        if (!faults.isEmpty()) {
            throw new AssertionError("the loop failed", faults.peek());
        }
    }

    private <T> T answer(Supplier<T> question) {
        try {
            return loop.ask(question).get(60, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        } catch (ExecutionException | TimeoutException e) {
            throw new AssertionError("the loop did not answer", faults.isEmpty() ? e : faults.peek());
        }
    }
}
