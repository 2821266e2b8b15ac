package dev.quorumvip.agent.serving.layer2.reach;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Reach;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Segments;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.placement.SegmentState;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.Presence;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Agents on one segment, from their frames to the leader's judgement, with every offset between their rounds. */
class RollCallTest {
    private static final long STEP = Duration.ofMillis(50).toNanos();
    private static final long ROUND = RollCall.ROUND.toNanos();
    private static final List<NodeId> NODES = List.of(A, B, C);

    private final NodeTable leader = new NodeTable(Duration.ofSeconds(1));
    private final Map<NodeId, RollCall> agents = new TreeMap<>();
    private final Map<NodeId, Long> dueAt = new TreeMap<>();
    private final ClusterState state = withVip();
    private BiPredicate<NodeId, NodeId> passes = (from, to) -> true;
    private long now;
    private int frames;

    static Stream<Arguments> offsets() {
        return IntStream.range(0, 64).mapToObj(i -> Arguments.of(i / 8, i % 8));
    }

    @ParameterizedTest
    @MethodSource("offsets")
    void findsTheOneNodeThatIsCutOffInEitherDirection(int second, int third) throws Exception {
        start(second, third);
        List<BiPredicate<NodeId, NodeId>> faults = List.of(
                (from, to) -> !from.equals(A) && !to.equals(A),
                (from, to) -> !from.equals(A),
                (from, to) -> !to.equals(A));
        for (BiPredicate<NodeId, NodeId> fault : faults) {
            passes = fault;
            assertThat(cutOffWithin(Duration.ofMillis(4300))).containsExactly(A);
            assertThat(List.of(reach(B), reach(C))).containsOnly(SegmentState.CONNECTED);

            passes = (from, to) -> true;
            cutOffWithin(Duration.ofSeconds(2));
            assertThat(reach(A)).isEqualTo(SegmentState.CONNECTED);
        }
    }

    @ParameterizedTest
    @MethodSource("offsets")
    void blamesNoNodeWhenAllLoseEachOtherAndReturn(int second, int third) throws Exception {
        start(second, third);
        List<BiPredicate<NodeId, NodeId>> faults =
                List.of((from, to) -> false, (from, to) -> from.equals(A), (from, to) -> to.equals(A));
        for (BiPredicate<NodeId, NodeId> fault : faults) {
            passes = fault;
            assertThat(cutOffWithin(Duration.ofSeconds(6))).isEmpty();
            passes = (from, to) -> true;
            assertThat(cutOffWithin(Duration.ofSeconds(6))).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("offsets")
    void sendsOneFrameInARoundWithoutAFault(int second, int third) throws Exception {
        start(second, third);
        frames = 0;
        cutOffWithin(RollCall.ROUND.multipliedBy(10));
        assertThat(frames).isEqualTo(10 * NODES.size());
    }

    @ParameterizedTest
    @MethodSource("offsets")
    void aNodeStaysCutOffWhenNoOtherGetsAnswersAnyMore(int second, int third) throws Exception {
        start(second, third);
        passes = (from, to) -> !from.equals(A) && !to.equals(A);
        cutOffWithin(Duration.ofSeconds(5));
        passes = (from, to) -> false;

        assertThat(cutOffWithin(Duration.ofSeconds(40))).containsExactly(A);
        assertThat(NODES)
                .map(this::reach)
                .containsExactly(SegmentState.CUT_OFF, SegmentState.ISOLATED, SegmentState.ISOLATED);
    }

    @Test
    void aPauseOfTheProcessIsNoSilenceOfTheSegment() throws Exception {
        start(0, 0);
        passes = (from, to) -> !to.equals(A);
        dueAt.put(A, now + Duration.ofSeconds(10).toNanos());
        assertThat(cutOffWithin(Duration.ofSeconds(10))).isEmpty();

        passes = (from, to) -> true;
        assertThat(cutOffWithin(Duration.ofSeconds(5))).isEmpty();
    }

    @Test
    void asksNeighboursOnlyAfterAgentsHaveAnsweredAndFallenSilent() {
        RollCall call = new RollCall(0);
        assertThat(call.needsNeighbours(10 * ROUND)).isFalse();

        call.heard(new Presence(mac(B), mac(A)), mac(A), 10 * ROUND);
        assertThat(call.needsNeighbours(11 * ROUND)).isFalse();
        assertThat(call.needsNeighbours(12 * ROUND)).isTrue();

        call.neighbourAnswered(12 * ROUND);
        assertThat(call.reach(14 * ROUND)).isEqualTo(Reach.CONNECTED);
    }

    private void start(int second, int third) throws PacketFormatException {
        NODES.forEach(node -> agents.put(node, new RollCall(0)));
        dueAt.putAll(Map.of(A, 0L, B, second * STEP, C, third * STEP));
        assertThat(cutOffWithin(Duration.ofSeconds(4))).isEmpty();
    }

    /** Lets time pass, and returns the nodes that the leader took for cut off at any moment. */
    private Set<NodeId> cutOffWithin(Duration span) throws PacketFormatException {
        Set<NodeId> cutOff = new HashSet<>();
        for (long end = now + span.toNanos(); now < end; now += STEP) {
            for (NodeId node : NODES) {
                if (dueAt.getOrDefault(node, 0L) <= now) {
                    round(node);
                    NODES.stream()
                            .filter(each -> reach(each) == SegmentState.CUT_OFF)
                            .forEach(cutOff::add);
                }
            }
        }
        return cutOff;
    }

    private void round(NodeId node) throws PacketFormatException {
        RollCall call = Objects.requireNonNull(agents.get(node));
        dueAt.put(node, now + ROUND);
        for (Presence sent : call.round(mac(node), now)) {
            frames++;
            Presence read = (Presence) NeighbourMessage.read(sent.toPacket().toBytes());
            agents.forEach((other, its) -> {
                if (!other.equals(node) && passes.test(node, other)) {
                    its.heard(read, mac(other), now);
                }
            });
        }
        leader.heard(new Segments(CLUSTER, session(node, 1), List.of(new SegmentReach("", call.reach(now)))), now);
    }

    private SegmentState reach(NodeId node) {
        return SegmentState.of(node, state.vip("web").orElseThrow(), state, leader, now);
    }

    private static MacAddress mac(NodeId node) {
        return new MacAddress(node.value());
    }

    private static ClusterState withVip() {
        ScriptedConsensus log = new ScriptedConsensus();
        Sample.found(log);
        log.append(new Command.SetVip("web", VipDefinition.of(VipAddress.parse("192.0.2.100/24"))));
        return log.state();
    }
}
