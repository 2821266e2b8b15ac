package dev.quorumvip.agent.raft.workaround;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;

/** {@code RatisConsensusTest} shows that a peer uses all of this. */
class RatisPatchesTest {
    private final AwaitForSignal signal = new RatisPatches.KeptSignal();

    private boolean signalled() throws InterruptedException {
        return signal.await(100, TimeUnit.MILLISECONDS);
    }

    @Test
    void signalsBeforeTheWaitAreKeptAndCountOnce() throws InterruptedException {
        assertThat(signalled()).as("what the former signal may have missed").isTrue();
        signal.signal();
        signal.signal();

        assertThat(signalled()).isTrue();
        assertThat(signalled()).isFalse();
    }

    @Test
    void aRatisWithoutTheFieldsIsRefused() {
        RaftServer.Division other = (RaftServer.Division) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {RaftServer.Division.class},
                (self, method, arguments) -> self);

        assertThatThrownBy(() -> RatisPatches.writeFilesBy(other, (file, content) -> {}))
                .isInstanceOf(ConsensusFailure.class)
                .hasMessageContaining("cannot install a work-around");
        assertThatThrownBy(() -> RatisPatches.keepApplySignals(other)).isInstanceOf(ConsensusFailure.class);
    }
}
