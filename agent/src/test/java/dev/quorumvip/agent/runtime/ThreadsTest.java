package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
@Timeout(120)
class ThreadsTest {
    private final BlockingQueue<String> outcomes = new LinkedBlockingQueue<>();
    private final Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    private final AutoCloseable supervision = Threads.supervise(
            (what, cause) -> outcomes.add("fatal: " + what), (thread, cause) -> outcomes.add("reported: " + thread));

    private static void bug() {
        throw new IllegalStateException("a bug");
    }

    @AfterEach
    void restore() throws Exception {
        supervision.close();
        Thread.setDefaultUncaughtExceptionHandler(before);
    }

    @Test
    void anEssentialThreadEndsTheProcess() throws InterruptedException {
        Threads.essential("events").start(ThreadsTest::bug);

        assertThat(outcomes.take()).isEqualTo("fatal: the thread events failed");
    }

    @Test
    void otherThreadsAreReportedEvenThoseOfLibraries() throws InterruptedException {
        Threads.task("hook").start(ThreadsTest::bug).join();
        Threads.worker("names").start(ThreadsTest::bug).join();
        Thread.ofPlatform().name("library").start(ThreadsTest::bug).join();

        assertThat(outcomes).containsExactly("reported: hook", "reported: names", "reported: library");
    }

    @Test
    void aPeriodicTaskRunsAgainAfterAFailure() throws InterruptedException {
        try (ScheduledExecutorService scheduler = Threads.scheduler("watch")) {
            var unused = scheduler.scheduleWithFixedDelay(ThreadsTest::bug, 0, 1, TimeUnit.MILLISECONDS);

            assertThat(outcomes.take()).isEqualTo("reported: watch");
            assertThat(outcomes.take()).isEqualTo("reported: watch");
        }
    }

    @Test
    void aPeriodicThreadOutlivesAFailureAndEndsWhenInterrupted() throws InterruptedException {
        Thread watch = Threads.periodic("watch", Duration.ofMillis(1), ThreadsTest::bug);
        watch.start();

        assertThat(outcomes.take()).isEqualTo("reported: watch");
        assertThat(outcomes.take()).isEqualTo("reported: watch");

        watch.interrupt();
        assertThat(watch.join(Duration.ofMinutes(1))).isTrue();
    }

    @Test
    void aSchedulerHidesNoException() throws InterruptedException {
        try (ScheduledExecutorService scheduler = Threads.scheduler("watch")) {
            scheduler.execute(ThreadsTest::bug);

            assertThat(outcomes.take()).isEqualTo("reported: watch");
        }
    }
}
