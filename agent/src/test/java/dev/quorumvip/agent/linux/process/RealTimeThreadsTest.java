package dev.quorumvip.agent.linux.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.linux.Libc;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RealTimeThreadsTest {
    @Test
    void schedulesItsThreadsInRealTimeButNotThoseTheyStart() throws Exception {
        RealTimeThreads threads = new RealTimeThreads(1);
        threads.check();
        CompletableFuture<Integer> policy = new CompletableFuture<>();
        CompletableFuture<Integer> ofItsOwn = new CompletableFuture<>();
        threads.newThread(() -> {
                    policy.complete(Libc.sched_getscheduler(0));
                    new Thread(() -> ofItsOwn.complete(Libc.sched_getscheduler(0))).start();
                })
                .start();
        assertThat(policy.get(60, TimeUnit.SECONDS)).isEqualTo(Libc.SCHED_RR | Libc.SCHED_RESET_ON_FORK);
        assertThat(ofItsOwn.get(60, TimeUnit.SECONDS)).isZero();
    }

    @Test
    void checksWhetherTheKernelAcceptsThePriority() {
        assertThatThrownBy(() -> new RealTimeThreads(1000).check())
                .isInstanceOf(IOException.class)
                .hasMessage("Invalid argument (EINVAL)");
    }
}
