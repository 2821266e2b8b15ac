package dev.quorumvip.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.SettableClock;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class StandInTest {
    private final BlockingQueue<String> done = new LinkedBlockingQueue<>();
    private final AgentLoop loop = new AgentLoop("test", new SettableClock(), e -> done.add("the loop failed"));
    private final StandIn standIn = new StandIn(loop, e -> done.add("failed: " + e.getMessage()), Thread::new);
    private final CompletableFuture<Void> kernel = new CompletableFuture<>();

    @BeforeEach
    void makeTheLoopWait() throws InterruptedException {
        loop.deliver(() -> {
            standIn.start();
            loop.after(Duration.ZERO, () -> done.add("timer"));
            loop.after(Duration.ZERO, (LeaseWork) () -> done.add("renewal"));
            try (var _ = StandIn.during()) {
                kernel.join();
            }
            done.add("returned");
        });
        loop.start();
        assertThat(done.take()).isEqualTo("renewal");
    }

    @AfterEach
    void close() {
        kernel.complete(null);
        standIn.close();
        loop.close();
    }

    @Test
    void onlyLeaseWorkRunsDuringTheCall() throws InterruptedException {
        loop.offer(() -> done.add("request"));
        loop.offerUrgent(() -> done.add("ack"));
        assertThat(done.take()).isEqualTo("ack");
        loop.offer((LeaseWork) () -> done.add("vote"));
        assertThat(done.take()).isEqualTo("vote");
        loop.deliver((LeaseWork) () -> {
            loop.deliver(() -> done.add("postponed"));
            done.add("promise written");
        });
        assertThat(done.take()).isEqualTo("promise written");

        kernel.complete(null);
        assertThat(done.take()).isEqualTo("returned");
        assertThat(new String[] {done.take(), done.take(), done.take()})
                .containsExactlyInAnyOrder("timer", "request", "postponed");
    }

    @Test
    void anExceptionOfItsWorkIsAFault() throws InterruptedException {
        loop.offerUrgent(() -> {
            throw new IllegalStateException("broken");
        });
        assertThat(done.take()).isEqualTo("failed: broken");
    }
}
