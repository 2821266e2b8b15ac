package dev.quorumvip.agent.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.raft.RatisConfig;
import dev.quorumvip.agent.raft.RatisConsensus;
import dev.quorumvip.agent.raft.transport.PortSecurity;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.agent.testkit.Sample;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real peers on one port. The test decides when the starter's thread and the loop do their work. */
class RaftPeerStarterTest {
    private static final Duration NEVER = Duration.ofMinutes(10);

    private final int port = Ports.free();
    private final Queue<Runnable> thread = new ArrayDeque<>();
    private final Queue<Runnable> loop = new ArrayDeque<>();
    private final List<ConsensusFailure> failures = new CopyOnWriteArrayList<>();
    private final List<RatisConsensus> peers = new ArrayList<>();
    private final List<Long> used = new ArrayList<>();
    private final CompletableFuture<byte[]> leadersAnswer = new CompletableFuture<>();
    private final Path directory;
    private RaftPeerStarter starter = starterThatWaits(Duration.ZERO);

    RaftPeerStarterTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @AfterEach
    void closePeers() {
        leadersAnswer.cancel(false);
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
    void letsTheLeaderAnswerBeforeItClosesAPeer() throws Exception {
        starter = starterThatWaits(NEVER);
        CompletableFuture<byte[]> asked = askALeader();

        starter.stop();
        Thread stopping = Thread.ofPlatform().start(() -> run(thread));
        while (stopping.isAlive() && stopping.getState() != Thread.State.TIMED_WAITING) {
            Thread.sleep(1);
        }
        leadersAnswer.complete(new byte[] {7});
        stopping.join();

        assertThat(asked.get()).containsExactly(7);
        assertThatNoException().isThrownBy(() -> listen().close());
    }

    @Test
    void failsARequestThatIsNotAnsweredInTimeAndSaysThatItMayTakeEffect() {
        RatisConsensus withoutLeader = start(1);
        run(thread);
        CompletableFuture<?> proposed = withoutLeader.propose(List.of(new Command.DeleteVip("web")));

        starter.stop();
        run(thread);

        assertThatThrownBy(proposed::get)
                .cause()
                .isInstanceOf(NoQuorumException.class)
                .hasMessage(
                        "this node's Raft peer stopped before the leader answered; the change may still take effect");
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

    private RaftPeerStarter starterThatWaits(Duration forAnswers) {
        return new RaftPeerStarter(thread::add, loop::add, forAnswers, failures::add);
    }

    private CompletableFuture<byte[]> askALeader() {
        RatisConsensus founder = start(1, RatisConfig.Start.FOUND);
        run(thread);
        return founder.query(new byte[0]);
    }

    private RatisConsensus start(long incarnation) {
        return start(incarnation, RatisConfig.Start.JOIN);
    }

    private RatisConsensus start(long incarnation, RatisConfig.Start how) {
        RatisConfig.Timing usual = RatisConfig.Timing.forLease(Duration.ofSeconds(1));
        RatisConfig config = new RatisConfig(
                Sample.A,
                new ClusterAddress(InetAddress.getLoopbackAddress(), port),
                Sample.CLUSTER,
                directory,
                incarnation,
                how,
                new TreeMap<>(),
                new RatisConfig.Timing(usual.electionMin(), usual.electionMax(), NEVER, NEVER, usual.transfer()),
                PortSecurity.none(),
                SocketChannel::open,
                new DiskLatency(System::nanoTime));
        RatisConsensus peer = new RatisConsensus(config, new Failures(), question -> answer());
        peers.add(peer);
        starter.start(() -> peer, started -> used.add(incarnation));
        return peer;
    }

    private byte[] answer() {
        try {
            return leadersAnswer.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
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
