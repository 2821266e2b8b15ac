package dev.quorumvip.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.quorumvip.agent.cluster.ClusterAddress;
import dev.quorumvip.agent.consensus.Consensus;
import dev.quorumvip.agent.consensus.ConsensusFailure;
import dev.quorumvip.agent.consensus.RatisConfig;
import dev.quorumvip.agent.consensus.RatisConsensus;
import dev.quorumvip.agent.state.ClusterState;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.agent.testkit.Sample;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real peers on one port. The test decides when the starter's thread and the loop do their work. */
class RaftPeerStarterTest {
    private final int port = Ports.free();
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final List<ConsensusFailure> failures = new CopyOnWriteArrayList<>();
    private final List<RatisConsensus> peers = new ArrayList<>();
    private final List<Long> used = new ArrayList<>();
    private final RaftPeerStarter starter = new RaftPeerStarter(thread::add, loop::add, failures::add);
    private final Path directory;

    RaftPeerStarterTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void closePeers() {
        peers.forEach(RatisConsensus::close);
    }

    @Test
    void replacesAPeerThatIsInUse() {
        start(1);
        run(thread);
        run(loop);

        start(2);
        run(thread);
        run(loop);

        assertThat(failures).isEmpty();
        assertThat(used).containsExactly(1L, 2L);
    }

    @Test
    void replacesAPeerThatHasNotStartedYet() {
        start(1);
        start(2);
        run(thread);
        run(loop);

        assertThat(failures).isEmpty();
        assertThat(used).containsExactly(2L);
    }

    @Test
    void replacesAPeerThatTheLoopDoesNotKnowYet() {
        start(1);
        run(thread);
        start(2);
        run(loop);
        assertThat(used).isEmpty();

        run(thread);
        run(loop);

        assertThat(failures).isEmpty();
        assertThat(used).containsExactly(2L);
    }

    @Test
    void stopsAPeerThatHasNotStartedYet() {
        start(1);
        starter.stop();
        run(thread);
        run(loop);

        assertThat(used).isEmpty();
        assertThatNoException().isThrownBy(() -> listen().close());
    }

    @Test
    void reportsAPortThatSomebodyElseHas() throws IOException {
        try (ServerSocket other = listen()) {
            start(1);
            run(thread);
            run(loop);

            assertThat(used).isEmpty();
            assertThat(failures)
                    .singleElement()
                    .satisfies(failure -> assertThat(failure).hasMessageContaining(":" + other.getLocalPort()));
        }
    }

    private void start(long incarnation) {
        RatisConfig config = new RatisConfig(
                Sample.A,
                new ClusterAddress(InetAddress.getLoopbackAddress(), port),
                Sample.CLUSTER,
                directory,
                incarnation,
                RatisConfig.Start.JOIN,
                new TreeMap<>(),
                RatisConfig.Timing.forLease(Duration.ofSeconds(1)),
                Optional.empty());
        RatisConsensus peer = new RatisConsensus(config, new Failures(), UnaryOperator.identity());
        peers.add(peer);
        starter.start(() -> peer, started -> used.add(incarnation));
    }

    private ServerSocket listen() throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    private static void run(Queue<Runnable> work) {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    private final class Failures implements Consensus.Listener {
        @Override
        public void failed(ConsensusFailure failure) {
            failures.add(failure);
        }

        @Override
        public void applied(ClusterState before, Consensus.Applied now) {}

        @Override
        public void restored(Consensus.Applied now) {}

        @Override
        public void leadershipChanged(Consensus.Leadership leadership) {}

        @Override
        public void removedFromGroup() {}
    }
}
