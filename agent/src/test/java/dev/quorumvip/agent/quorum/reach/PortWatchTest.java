package dev.quorumvip.agent.quorum.reach;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.reach.PortWatch.Blocked;
import dev.quorumvip.agent.quorum.reach.PortWatch.Protocol;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Outgoing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Node A tests the ports of B, a voter. */
class PortWatchTest {
    private static final Duration STEP = Duration.ofMillis(100);

    private final LoopBench bench = new LoopBench();
    private final Outgoing outbox = new Outgoing();
    private final List<Message> sent = new ArrayList<>();
    private final Peer peer = new Peer();
    private final PortWatch watch = new PortWatch(
            A, address(A), CLUSTER, bench.loop, outbox, to -> CompletableFuture.completedFuture(peer.tcp), peer);

    private static final class Peer implements PortWatch.Cluster {
        private volatile boolean tcp = true;
        private volatile boolean udp = true;
        private volatile boolean renews = true;
        private volatile boolean starting;
        private volatile Message.@Nullable Unreachable report;

        @Override
        public Map<NodeId, ClusterAddress> targets() {
            return Map.of(B, address(B));
        }

        @Override
        public void report(Message.Unreachable ports) {
            report = ports;
        }

        @Override
        public boolean heard(NodeId node) {
            return renews;
        }

        @Override
        public boolean listening() {
            return true;
        }
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aMemberCanVoteAsSoonAsBothTestsHavePassed() {
        assertThat(bench.ask(watch::untested)).containsExactly(B);
        assertThat(bench.ask(watch::withoutTcp)).containsExactly(B);
        start(STEP);

        assertThat(bench.ask(watch::untested)).isEmpty();
        assertThat(bench.ask(watch::withoutTcp)).isEmpty();
    }

    @Test
    void reportsAClosedTcpPortToTheVotersUntilItIsOpen() {
        peer.tcp = false;
        start(Duration.ofSeconds(6));
        assertThat(bench.ask(watch::blocked)).containsExactly(new Blocked(A, B, Protocol.TCP));
        assertThat(bench.ask(watch::withoutTcp)).containsExactly(B);
        assertThat(peer.report).isEqualTo(new Message.Unreachable(CLUSTER, List.of(B), List.of()));

        peer.tcp = true;
        pass(Duration.ofSeconds(5));
        assertThat(bench.ask(watch::blocked)).isEmpty();
        assertThat(peer.report).isEqualTo(new Message.Unreachable(CLUSTER, List.of(), List.of()));
    }

    @Test
    void findsAClosedUdpPortAlthoughRenewalsArrive() {
        peer.udp = false;
        start(Duration.ofSeconds(6));

        assertThat(bench.ask(watch::blocked)).containsExactly(new Blocked(A, B, Protocol.UDP));
        assertThat(bench.ask(watch::withoutTcp)).isEmpty();
    }

    @Test
    void blamesNoFirewallForAnAgentThatIsDownOrStarting() {
        peer.tcp = false;
        peer.udp = false;
        peer.renews = false;
        start(Duration.ofSeconds(8));
        assertThat(bench.ask(watch::blocked)).isEmpty();

        peer.udp = true;
        peer.starting = true;
        pass(Duration.ofSeconds(8));
        assertThat(bench.ask(watch::blocked)).isEmpty();
    }

    @Test
    void reportsNothingBeforeTheFirstResult() {
        peer.tcp = false;
        start(Duration.ofSeconds(2));
        assertThat(peer.report).isNull();
    }

    @Test
    void reportsAMemberThatFallsSilentAtOnce() {
        start(Duration.ofSeconds(2));
        peer.tcp = false;
        peer.udp = false;
        peer.renews = false;
        pass(Duration.ofSeconds(3));

        assertThat(peer.report).isEqualTo(new Message.Unreachable(CLUSTER, List.of(B), List.of(B)));
        assertThat(bench.ask(watch::blocked)).isEmpty();
    }

    private void start(Duration span) {
        bench.run(watch::start);
        pass(span);
    }

    private void pass(Duration span) {
        for (long step = 0; step < span.dividedBy(STEP); step++) {
            for (Message message : outbox.take(Message.class)) {
                sent.add(message);
                if (message instanceof Message.Probe && peer.udp) {
                    bench.run(() -> watch.answered(B, new Message.ProbeReply(CLUSTER, !peer.starting)));
                }
            }
            bench.advance(STEP);
        }
    }
}
