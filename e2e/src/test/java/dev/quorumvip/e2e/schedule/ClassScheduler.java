package dev.quorumvip.e2e.schedule;

import dev.quorumvip.e2e.net.ProcessorTimes;
import dev.quorumvip.e2e.schedule.ClassQueue.Entry;
import dev.quorumvip.e2e.schedule.ClassQueue.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Holds each class of integration tests back until the {@link ClassQueue} lets it begin. JUnit starts them all at once, each
 * on a thread of its own. This is a listener and no extension, so that the wait counts neither towards a time limit nor as
 * the class's time in the reports.
 */
public final class ClassScheduler implements TestExecutionListener {
    private static final Duration TICK = Duration.ofMillis(250);

    /** Idle time is measured over so many ticks. A class that has just begun may not have started its agents yet. */
    private static final int WINDOW = 16;

    private final ClassQueue queue = new ClassQueue(Runtime.getRuntime().availableProcessors());
    private final Deque<ProcessorTimes> recent = new ArrayDeque<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("class-scheduler").factory());

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        var unused = clock.scheduleWithFixedDelay(this::tick, TICK.toMillis(), TICK.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void tick() {
        recent.addLast(ProcessorTimes.now());
        double idle = recent.size() > WINDOW ? recent.getLast().idleSince(recent.removeFirst()) : 0;
        if (queue.begin(idle).isPresent()) {
            recent.clear();
            notifyAll();
        }
    }

    @Override
    public void executionStarted(TestIdentifier started) {
        entry(started).ifPresent(this::awaitTurn);
    }

    private synchronized void awaitTurn(Entry entry) {
        queue.add(entry);
        try {
            while (!queue.runs(entry)) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier ended, TestExecutionResult result) {
        entry(ended).ifPresent(entry -> {
            queue.ended(entry);
            Spares.closeUnless(queue::has);
        });
    }

    private static Optional<Entry> entry(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof ClassSource source
                        && source.getClassName().endsWith("IT")
                ? Optional.of(new Entry(kind(test), source.getClassName()))
                : Optional.empty();
    }

    private static Kind kind(TestIdentifier test) {
        return Arrays.stream(Kind.values())
                .filter(kind ->
                        test.getTags().contains(TestTag.create(kind.name().toLowerCase(Locale.ROOT))))
                .findFirst()
                .orElse(Kind.OTHER);
    }
}
