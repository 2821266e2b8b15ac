package dev.quorumvip.operator.members;

import static dev.quorumvip.operator.Samples.agent;
import static dev.quorumvip.operator.Samples.member;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.operator.agents.AgentPod;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeMembershipPlannerTest {
    private static final Map<String, String> MARKED = Map.of("zone", "a", NodeMembershipPlanner.NODE_LABEL, "true");
    private static final Map<String, String> DRAINED_BY_US =
            Map.of("zone", "a", NodeMembershipPlanner.NODE_LABEL, "true", NodeMembershipPlanner.DRAIN_LABEL, "true");
    private static final Map<String, String> CONTROL_PLANE = with(MARKED, MemberLabels.CONTROL_PLANE, "true");
    private static final List<AgentPod> BOTH = List.of(agent(1), agent(2));

    private final NodeMembershipPlanner planner = new NodeMembershipPlanner();

    private static ObservedNode node(int number) {
        return new ObservedNode("n" + number, Map.of("zone", "a"), Optional.empty());
    }

    private static ObservedNode leaving(int number) {
        return new ObservedNode("n" + number, Map.of("zone", "a"), Optional.of("the node is being deleted"));
    }

    private static long at(Duration time) {
        return 1_000 + time.toNanos();
    }

    private List<MemberStep> next(
            List<MemberStatus> members, List<ObservedNode> nodes, List<AgentPod> agents, long now) {
        return planner.next(members, nodes, agents, Set.of(), now);
    }

    @Test
    void givesAMemberItsNodesLabelsAndAMark() {
        assertThat(next(List.of(member(1, Map.of("old", "x"), false, true)), List.of(node(1)), BOTH, 0))
                .containsExactly(new MemberStep.Label("n1", MARKED, List.of()));
    }

    @Test
    void aStaticPodsMemberBelongsToTheControlPlaneEvenWhileItHasNoPod() {
        Map<String, String> labels = new HashMap<>(MARKED);
        labels.put(MemberLabels.CONTROL_PLANE, "true");
        labels.put(ControlPlaneMembers.STATIC_POD, "true");
        List<AgentPod> staticPod = List.of(new AgentPod("n1", "10.0.0.1", 9900, true, true));
        List<MemberStatus> off = List.of(member(1, labels, false, false));

        assertThat(next(List.of(member(1, MARKED, false, true)), List.of(node(1)), staticPod, 0))
                .containsExactly(new MemberStep.Label("n1", labels, List.of()));
        assertThat(next(off, List.of(node(1)), List.of(), 0)).isEmpty();
        assertThat(next(off, List.of(node(1)), List.of(), at(Duration.ofDays(1))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "quorumvip.io/control-plane, true",
        "quorumvip.io/control-plane, false",
        "quorumvip.io/static-pod, true",
        "quorumvip.io/witness, true",
        "quorumvip.io/cordoned, true",
        "quorumvip.io/drained-with-node, true"
    })
    void besideStaticPodsNoLabelOfAWorkersNodeDecidesAboutVotes(String name, String value) {
        MemberStatus staticPod = member(1, with(CONTROL_PLANE, ControlPlaneMembers.STATIC_POD, "true"), false, true);
        List<ObservedNode> nodes = List.of(node(1), labelled(2, name, value));
        List<AgentPod> mirror = List.of(new AgentPod("n1", "10.0.0.1", 9900, true, true), agent(2));

        for (List<AgentPod> pods : List.of(mirror, List.of(agent(2)))) {
            assertThat(next(List.of(staticPod, member(2, MARKED, false, true)), nodes, pods, 0))
                    .isEmpty();
            assertThat(next(List.of(staticPod, member(2, CONTROL_PLANE, false, true)), nodes, pods, 0))
                    .as("0.4.0 has labelled the worker")
                    .containsExactly(new MemberStep.Label("n2", MARKED, List.of()));
        }
    }

    @Test
    void withoutStaticPodsTheValueAndTheRemovalOfTheNodesLabelCount() {
        List<MemberStatus> server = List.of(member(1, CONTROL_PLANE, false, true));

        assertThat(next(
                        List.of(member(1, MARKED, false, true)),
                        List.of(labelled(1, MemberLabels.CONTROL_PLANE, "true")),
                        BOTH,
                        0))
                .containsExactly(new MemberStep.Label("n1", CONTROL_PLANE, List.of()));
        for (ObservedNode worker : List.of(node(1), labelled(1, MemberLabels.CONTROL_PLANE, "false"))) {
            assertThat(next(server, List.of(worker), BOTH, 0))
                    .containsExactly(new MemberStep.Label("n1", MARKED, List.of()));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {MemberLabels.CONTROL_PLANE, MemberLabels.WITNESS})
    void aDaemonSetPodThatCannotRunDoesNotChangeTheAgentThatHasItsPorts(String label) {
        List<MemberStatus> members = List.of(member(1, Map.of(label, "true"), false, true));
        List<AgentPod> pending = List.of(new AgentPod("n1", "10.0.0.1", 9900, false));

        assertThat(next(members, List.of(node(1)), pending, 0)).isEmpty();
    }

    @Test
    void neverRemovesAWitness() {
        MemberStatus witness = member(9, Map.of(MemberLabels.WITNESS, "true"), false, false);
        List<MemberStatus> members = List.of(member(1, MARKED, false, true), witness);

        assertThat(next(members, List.of(node(1)), BOTH, 0)).isEmpty();
        assertThat(next(members, List.of(node(1)), BOTH, at(Duration.ofDays(1))))
                .isEmpty();
        assertThat(NodeMembershipPlanner.goesWithItsNode(witness)).isFalse();
    }

    @Test
    void labelsAMemberWhileItsNodeIsCordonedAndDoesNotDrainIt() {
        ObservedNode cordoned = new ObservedNode("n1", Map.of("zone", "a"), Optional.empty(), false, true);
        Map<String, String> labels = with(MARKED, MemberLabels.CORDONED, "true");

        assertThat(next(List.of(member(1, MARKED, false, true)), List.of(cordoned), BOTH, 0))
                .containsExactly(new MemberStep.Label("n1", labels, List.of()));
        assertThat(next(List.of(member(1, labels, false, true)), List.of(node(1)), BOTH, 0))
                .containsExactly(new MemberStep.Label("n1", MARKED, List.of()));
    }

    private static ObservedNode labelled(int number, String name, String value) {
        return new ObservedNode("n" + number, Map.of("zone", "a", name, value), Optional.empty());
    }

    private static Map<String, String> with(Map<String, String> labels, String name, String value) {
        Map<String, String> more = new HashMap<>(labels);
        more.put(name, value);
        return more;
    }

    @Test
    void keepsTheLabelOfAConditionForAsLongAsAVipSelectsIt() {
        String condition = NodeConditions.label(List.of(NodeExpression.NOT_EXCLUDED));
        Map<String, String> labels = new HashMap<>(MARKED);
        labels.put(condition, "true");
        List<MemberStatus> members = List.of(member(1, labels, false, true));

        assertThat(planner.next(members, List.of(node(1)), BOTH, Set.of(condition), 0))
                .isEmpty();
        assertThat(next(members, List.of(node(1)), BOTH, 0))
                .containsExactly(new MemberStep.Label("n1", MARKED, List.of()));
    }

    @Test
    void doesNothingWhenEverythingIsInSync() {
        assertThat(next(
                        List.of(member(1, MARKED, false, true), member(2, MARKED, false, true)),
                        List.of(node(1), node(2)),
                        BOTH,
                        0))
                .isEmpty();
    }

    @Test
    void ignoresMembersThatAreNotNodes() {
        assertThat(next(List.of(member(9, Map.of(), false, false)), List.of(node(1)), BOTH, 0))
                .isEmpty();
        assertThat(next(List.of(member(9, Map.of(), false, false)), List.of(node(1)), BOTH, at(Duration.ofDays(1))))
                .isEmpty();
    }

    @Test
    void drainsAMemberWhoseNodeIsLeavingAfterMarkingThatItDidSo() {
        assertThat(next(List.of(member(1, MARKED, false, true)), List.of(leaving(1)), BOTH, 0))
                .containsExactly(
                        new MemberStep.Label("n1", DRAINED_BY_US, List.of()),
                        new MemberStep.Drain("n1", "the node is being deleted"));
    }

    @Test
    void marksADrainForAShutdownSoThatTheMemberKeepsItsVote() {
        ObservedNode shuttingDown = new ObservedNode("n1", Map.of("zone", "a"), Optional.of("off"), true, false);

        assertThat(next(List.of(member(1, MARKED, false, true)), List.of(shuttingDown), BOTH, 0))
                .containsExactly(
                        new MemberStep.Label(
                                "n1",
                                Map.of(
                                        "zone",
                                        "a",
                                        NodeMembershipPlanner.NODE_LABEL,
                                        "true",
                                        NodeMembershipPlanner.DRAIN_LABEL,
                                        "shutdown"),
                                List.of()),
                        new MemberStep.Drain("n1", "off"));
    }

    @Test
    void endsItsOwnDrainWhenTheNodeStays() {
        assertThat(next(List.of(member(1, DRAINED_BY_US, true, true)), List.of(node(1)), BOTH, 0))
                .containsExactly(new MemberStep.Undrain("n1"), new MemberStep.Label("n1", MARKED, List.of()));
    }

    @Test
    void keepsADrainThatAUserRequested() {
        assertThat(next(List.of(member(1, MARKED, true, true)), List.of(node(1)), BOTH, 0))
                .isEmpty();
        assertThat(next(List.of(member(1, MARKED, true, true)), List.of(leaving(1)), BOTH, 0))
                .isEmpty();
    }

    @Test
    void removesADeadMemberSomeTimeAfterItsNodeWasDeleted() {
        List<MemberStatus> members = List.of(member(1, MARKED, false, true), member(2, MARKED, false, false));
        List<AgentPod> one = List.of(agent(1));
        assertThat(next(members, List.of(node(1)), one, at(Duration.ZERO))).isEmpty();
        assertThat(next(members, List.of(node(1)), one, at(NodeMembershipPlanner.NODE_GONE.minusNanos(1))))
                .isEmpty();
        assertThat(next(members, List.of(node(1)), one, at(NodeMembershipPlanner.NODE_GONE)))
                .containsExactly(new MemberStep.Remove("n2", "the node was deleted"));
    }

    @Test
    void drainsALiveMemberAtOnceWhenItsNodeIsDeleted() {
        List<MemberStatus> members = List.of(member(1, MARKED, false, true), member(2, MARKED, false, true));
        assertThat(next(members, List.of(node(1)), BOTH, 0))
                .containsExactly(
                        new MemberStep.Label("n2", DRAINED_BY_US, List.of()),
                        new MemberStep.Drain("n2", "the node was deleted"));
    }

    @Test
    void doesNotRemoveALiveMember() {
        List<MemberStatus> members = List.of(member(2, MARKED, false, true));
        next(members, List.of(), List.of(), at(Duration.ZERO));
        assertThat(next(members, List.of(), List.of(), at(Duration.ofHours(1)))).isEmpty();
    }

    @Test
    void restartsTheTimerWhenTheNodeReappears() {
        List<MemberStatus> members = List.of(member(2, MARKED, false, false));
        List<AgentPod> both = List.of(agent(2));
        next(members, List.of(), both, at(Duration.ZERO));
        next(members, List.of(node(2)), both, at(Duration.ofSeconds(5)));
        assertThat(next(members, List.of(), both, at(NodeMembershipPlanner.NODE_GONE)))
                .isEmpty();
    }

    @Test
    void removesOneMemberAtATime() {
        List<MemberStatus> members = List.of(member(1, MARKED, false, false), member(2, MARKED, false, false));
        next(members, List.of(), List.of(), at(Duration.ZERO));
        assertThat(next(members, List.of(), List.of(), at(Duration.ofHours(1)))).hasSize(1);
    }

    @Test
    void removesADeadMemberWhoseNodeHasHadNoAgentForLong() {
        List<MemberStatus> members = List.of(member(2, MARKED, false, false));
        next(members, List.of(node(2)), List.of(), at(Duration.ZERO));
        assertThat(next(members, List.of(node(2)), List.of(), at(NodeMembershipPlanner.NODE_GONE)))
                .isEmpty();
        assertThat(next(members, List.of(node(2)), List.of(), at(NodeMembershipPlanner.AGENT_GONE)))
                .containsExactly(new MemberStep.Remove("n2", "the node no longer runs an agent"));
    }

    @Test
    void keepsTheLabelsInUseWhenANodeHasTooMany() {
        Map<String, String> many = IntStream.range(0, NodeMembershipPlanner.LABELS_MAX + 1)
                .boxed()
                .collect(Collectors.toMap("a%03d"::formatted, String::valueOf));
        many.put("zone", "a");
        assertThat(planner.next(
                        List.of(member(1, Map.of(), false, true)),
                        List.of(new ObservedNode("n1", many, Optional.empty())),
                        BOTH,
                        Set.of("zone"),
                        0))
                .singleElement()
                .isInstanceOfSatisfying(MemberStep.Label.class, label -> {
                    assertThat(label.labels())
                            .hasSize(NodeMembershipPlanner.LABELS_MAX + 1)
                            .containsEntry("zone", "a")
                            .containsEntry("a000", "0");
                    assertThat(label.leftOut()).containsExactly("a125", "a126");
                });
    }
}
