package dev.quorumvip.agent.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class SwitchedConsensusTest {
    private static final Duration LONGER_THAN_THE_TEST = Duration.ofHours(1);

    private final SwitchedConsensus consensus = new SwitchedConsensus();

    @Test
    void aNodeInNoClusterHasNoPeerToWaitFor() throws InterruptedException {
        consensus.awaitStart(LONGER_THAN_THE_TEST);

        assertThatThrownBy(consensus.query(new byte[0])::get).hasMessageContaining("belongs to no cluster");
    }

    @Test
    void theWaitEndsWhenTheNextPeerRuns() throws Exception {
        consensus.use(new ScriptedConsensus());
        consensus.expectNext();
        consensus.use(null);
        FutureTask<Boolean> runs = new FutureTask<>(() -> {
            consensus.awaitStart(LONGER_THAN_THE_TEST);
            return consensus.inUse();
        });
        Thread asking = Thread.ofPlatform().daemon().start(runs);
        TestPeer.eventually("it waits", () -> asking.getState() == Thread.State.TIMED_WAITING);

        consensus.use(new ScriptedConsensus());

        assertThat(runs.get()).isTrue();
    }

    @Test
    void theWaitEndsWhenNoPeerComes() throws InterruptedException {
        consensus.expectNext();

        consensus.awaitStart(Duration.ofMillis(1));

        assertThatThrownBy(consensus.query(new byte[0])::get).hasMessageContaining("is starting: try again");
    }
}
