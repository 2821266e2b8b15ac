package dev.quorumvip.agent.linux.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.agent.linux.Libc;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ThreadPriorityTest {
    private final CompletableFuture<Integer> nice = new CompletableFuture<>();

    @BeforeEach
    void haveNormalPriority() {
        assumeTrue(niceOf(0) == 0, "skipped: the tests were started with another nice value than 0");
    }

    @Test
    void raisesTheJvmsCollector() {
        ThreadPriority.adjustJvm();

        assertThat(niceOf("VM Thread")).containsExactly(ThreadPriority.URGENT);
        assertThat(niceOf(0)).as("this thread").isZero();
    }

    @Test
    void compilersInterruptNobodyButGetTheirShareOfTheProcessor() {
        ThreadPriority.adjustJvm();

        assertThat(threads(".*Compiler.*").map(Libc::sched_getscheduler)).containsOnly(Libc.SCHED_BATCH);
        assertThat(niceOf(".*Compiler.*")).as("a collection waits for them").containsOnly(0);
    }

    @Test
    void anUrgentThreadStartsNormalOnes() throws Exception {
        CompletableFuture<Integer> urgent = new CompletableFuture<>();
        ThreadPriority.urgent(() -> {
                    urgent.complete(niceOf(0));
                    new Thread(this::tellNice).start();
                })
                .start();

        assertThat(urgent.get(1, TimeUnit.MINUTES)).isEqualTo(ThreadPriority.URGENT);
        assertThat(nice.get(1, TimeUnit.MINUTES)).isZero();
    }

    @Test
    void aPriorityThatTheUserChoseStays() throws Exception {
        Thread.ofPlatform().start(() -> {
            Libc.setpriority(Libc.PRIO_PROCESS, 0, 3);
            ThreadPriority.urgent(this::tellNice).start();
        });

        assertThat(nice.get(1, TimeUnit.MINUTES)).isEqualTo(3);
    }

    private void tellNice() {
        nice.complete(niceOf(0));
    }

    private static List<Integer> niceOf(String name) {
        return threads(name).map(ThreadPriorityTest::niceOf).toList();
    }

    private static Stream<Integer> threads(String name) {
        return ThreadPriority.names().entrySet().stream()
                .filter(thread -> thread.getValue().matches(name))
                .map(Map.Entry::getKey);
    }

    /** @param thread 0 for the calling one */
    private static int niceOf(int thread) {
        return Libc.getpriority(Libc.PRIO_PROCESS, thread);
    }
}
