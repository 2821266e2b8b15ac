package dev.quorumvip.operator.formation;

import static dev.quorumvip.operator.Samples.CLUSTER;
import static dev.quorumvip.operator.Samples.agent;
import static dev.quorumvip.operator.Samples.down;
import static dev.quorumvip.operator.Samples.member;
import static dev.quorumvip.operator.Samples.silent;
import static dev.quorumvip.operator.Samples.standing;
import static dev.quorumvip.operator.Samples.unformed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.MembershipState;
import dev.quorumvip.api.QuorumState;
import dev.quorumvip.api.QuorumStatus;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.quorum.AgentSight;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FormationPlannerTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<String> THREE = List.of("10.0.0.1:8800", "10.0.0.2:8800", "10.0.0.3:8800");

    private final FormationPlanner planner = new FormationPlanner(3, "vip");

    /** The nodes that Kubernetes can reach. */
    private Set<String> up = Set.of();

    private List<FormationStep> next(List<AgentSight> agents, Optional<Founding> known, Duration unchanged) {
        return planner.next(agents, Map.of(), up, known, unchanged);
    }

    @Test
    void decidesAsSoonAsEnoughUnformedAgentsAreReached() {
        assertThat(next(List.of(unformed(1), unformed(2), unformed(3), down(4)), Optional.empty(), Duration.ZERO))
                .containsExactly(new FormationStep.Decide(new Founding(THREE, Optional.empty())));
    }

    @Test
    void waitsForMoreAgentsWhileTheirNumberMayGrow() {
        assertThat(next(List.of(unformed(1), unformed(2)), Optional.empty(), Duration.ofSeconds(1)))
                .singleElement()
                .isInstanceOf(FormationStep.Wait.class);
    }

    @Test
    void waitsForASilentAgentInsteadOfUsingTooFewFounders() {
        assertThat(next(List.of(unformed(1), silent(2)), Optional.empty(), LONG))
                .singleElement()
                .isInstanceOf(FormationStep.Wait.class);
    }

    @Test
    void foundsNothingWhileAnAgentRunsThatMayBeInAClusterAlready() {
        assertThat(next(List.of(unformed(1), unformed(2), unformed(3), silent(4)), Optional.empty(), LONG))
                .singleElement()
                .isInstanceOfSatisfying(
                        FormationStep.Wait.class,
                        wait -> assertThat(wait.why()).startsWith("the agent on node n4 may already belong"));
    }

    @Test
    void usesASmallerOddNumberOfFoundersIfThereAreNoMoreAgents() {
        assertThat(next(List.of(unformed(1), unformed(2)), Optional.empty(), LONG))
                .containsExactly(new FormationStep.Decide(new Founding(List.of("10.0.0.1:8800"), Optional.empty())));
    }

    @Test
    void stopsWaitingForAnAgentThatDoesNotStart() {
        List<AgentSight> oneFails = List.of(unformed(1), unformed(2), down(3));
        assertThat(next(oneFails, Optional.empty(), FormationPlanner.NOT_STARTING.minusNanos(1)))
                .singleElement()
                .isInstanceOf(FormationStep.Wait.class);
        assertThat(next(oneFails, Optional.empty(), FormationPlanner.NOT_STARTING))
                .containsExactly(new FormationStep.Decide(new Founding(List.of("10.0.0.1:8800"), Optional.empty())));
        assertThat(next(List.of(down(1), down(2)), Optional.empty(), LONG))
                .singleElement()
                .isInstanceOf(FormationStep.Wait.class);
    }

    @Test
    void takesFoundersFromEveryZoneBeforeASecondOneFromAny() {
        Map<String, String> zones = Map.of("n1", "a", "n2", "a", "n3", "a", "n4", "b", "n5", "c");
        assertThat(planner.next(
                        List.of(unformed(1), unformed(2), unformed(3), unformed(4), unformed(5)),
                        zones,
                        up,
                        Optional.empty(),
                        LONG))
                .containsExactly(new FormationStep.Decide(
                        new Founding(List.of("10.0.0.1:8800", "10.0.0.4:8800", "10.0.0.5:8800"), Optional.empty())));
    }

    @Test
    void instructsOnlyTheRecordedFounders() {
        Founding known = new Founding(THREE, Optional.empty());
        assertThat(next(List.of(unformed(1), silent(2), unformed(3), unformed(4)), Optional.of(known), LONG))
                .containsExactly(new FormationStep.Found(agent(1), THREE), new FormationStep.Found(agent(3), THREE));
    }

    @Test
    void doesNotChooseAgainWhenTheFoundersAreGone() {
        Founding known = new Founding(THREE, Optional.empty());
        assertThat(next(List.of(unformed(4), unformed(5), unformed(6)), Optional.of(known), LONG))
                .singleElement()
                .isInstanceOf(FormationStep.Halt.class);
    }

    @Test
    void recordsTheClusterAndTellsOthersToJoin() {
        Founding known = new Founding(THREE, Optional.empty());
        assertThat(next(List.of(member(1, CLUSTER), member(2, CLUSTER), unformed(4)), Optional.of(known), LONG))
                .containsExactly(
                        new FormationStep.Remember(known.as(CLUSTER)),
                        new FormationStep.Join(agent(4), List.of("10.0.0.1:8800", "10.0.0.2:8800")));
    }

    @Test
    void adoptsAClusterThatFormedByItsOwnConfiguration() {
        assertThat(next(List.of(member(1, CLUSTER), unformed(2)), Optional.empty(), Duration.ZERO))
                .containsExactly(
                        new FormationStep.Remember(new Founding(List.of("10.0.0.1:8800"), Optional.of(CLUSTER))),
                        new FormationStep.Join(agent(2), List.of("10.0.0.1:8800")));
    }

    @Test
    void leavesAgentsAloneThatFormAClusterByTheirOwnConfiguration() {
        AgentSight forming = AgentSight.of(agent(1), standing(1, null, MembershipState.FORMING, 0));
        assertThat(next(List.of(forming, unformed(2), unformed(3), unformed(4)), Optional.empty(), LONG))
                .singleElement()
                .isInstanceOf(FormationStep.Wait.class);
    }

    @Test
    void leavesFoundingAndJoiningToStaticPods() {
        AgentSight stopped = AgentSight.unreached(new AgentPod("n1", "10.0.0.1", 9900, false, true), "no answer");
        AgentSight waiting = AgentSight.of(
                new AgentPod("n1", "10.0.0.1", 9900, true, true), standing(1, null, MembershipState.UNFORMED, 0));

        for (AgentSight staticPod : List.of(stopped, waiting)) {
            assertThat(next(List.of(staticPod, unformed(2), unformed(3), unformed(4)), Optional.empty(), LONG))
                    .singleElement()
                    .isInstanceOf(FormationStep.Wait.class);
        }
        assertThat(next(
                        List.of(waiting, member(2, CLUSTER)),
                        Optional.of(new Founding(THREE, Optional.of(CLUSTER))),
                        LONG))
                .isEmpty();
    }

    @Test
    void touchesNothingWhileTwoClustersAreSeen() {
        assertThat(next(List.of(member(1, CLUSTER), member(2, "another"), unformed(3)), Optional.empty(), LONG))
                .singleElement()
                .isInstanceOfSatisfying(
                        FormationStep.Halt.class,
                        halt -> assertThat(halt.why()).contains("n1 in " + CLUSTER, "n2 in another"));
    }

    @Test
    void keepsTheRecordedClusterAndReportsAnAgentOfAnother() {
        Founding known = new Founding(THREE, Optional.of(CLUSTER));
        assertThat(next(List.of(member(1, CLUSTER), member(2, "another"), unformed(3)), Optional.of(known), LONG))
                .hasSize(2)
                .contains(new FormationStep.Join(agent(3), List.of("10.0.0.1:8800")))
                .first()
                .isInstanceOfSatisfying(
                        FormationStep.Report.class,
                        report -> assertThat(report.agent()).isEqualTo(agent(2)));
    }

    @Test
    void doesNotJoinAgentsToAClusterThatIsNotTheOneItRemembers() {
        assertThat(next(
                        List.of(member(1, "another"), unformed(3)),
                        Optional.of(new Founding(THREE, Optional.of(CLUSTER))),
                        LONG))
                .singleElement()
                .isInstanceOfSatisfying(
                        FormationStep.Halt.class,
                        halt -> assertThat(halt.why()).endsWith("delete configmap quorum-vip-cluster"));
    }

    @Test
    void givesNoAdviceWhileTheClusterIsForming() {
        AgentSight forming = AgentSight.of(agent(1), standing(1, CLUSTER, MembershipState.FORMING, 0));
        assertThat(next(List.of(forming, unformed(2)), Optional.of(new Founding(THREE, Optional.of(CLUSTER))), LONG))
                .containsExactly(
                        new FormationStep.Wait("the agents of cluster " + CLUSTER + " are looking for each other"));
    }

    @Test
    void foundsNoSecondClusterWhenAllAgentsOfTheFirstAreGone() {
        assertThat(next(
                        List.of(unformed(1), unformed(2), unformed(3)),
                        Optional.of(new Founding(THREE, Optional.of(CLUSTER))),
                        LONG))
                .singleElement()
                .isInstanceOfSatisfying(
                        FormationStep.Halt.class,
                        halt -> assertThat(halt.why()).endsWith("kubectl -n vip delete configmap quorum-vip-cluster"));
    }

    @Test
    void foundsAgainOnceEveryRecordedMemberAnswersWithoutData() {
        Founding lost = new Founding(THREE, Optional.of(CLUSTER), THREE);
        List<AgentSight> empty = List.of(unformed(1), unformed(2), unformed(3), unformed(4));

        assertThat(next(empty, Optional.of(lost), Duration.ZERO))
                .singleElement()
                .isInstanceOf(FormationStep.Wait.class);
        assertThat(next(empty, Optional.of(lost), LONG))
                .containsExactly(new FormationStep.Replace(lost, new Founding(THREE, Optional.empty())));
    }

    @Test
    void foundsNothingWhileARecordedMemberOrAnyOtherAgentMayHaveData() {
        Founding lost = new Founding(THREE, Optional.of(CLUSTER), THREE);

        assertThat(List.of(
                        List.of(unformed(1), unformed(2), unformed(4)),
                        List.of(unformed(1), unformed(2), unformed(3), silent(4)),
                        List.of(unformed(1), unformed(2), unformed(3), down(4))))
                .allSatisfy(agents -> assertThat(next(agents, Optional.of(lost), LONG))
                        .singleElement()
                        .isInstanceOf(FormationStep.Halt.class));
    }

    @Test
    void advisesNothingDestructiveWhileASilentAgentsNodeIsUp() {
        Optional<Founding> chosen = Optional.of(new Founding(THREE, Optional.empty()));
        List<AgentSight> slow = List.of(silent(1), silent(2), down(3), unformed(4));
        List<AgentSight> partly = List.of(forming(1), silent(2), silent(3));
        Map<List<AgentSight>, List<Optional<Founding>>> situations = Map.of(
                slow, List.of(Optional.empty(), chosen, chosen.map(founding -> founding.as(CLUSTER))),
                partly, List.of(chosen));

        situations.forEach((agents, records) -> records.forEach(known -> {
            up = Set.of();
            assertThat(next(agents, known, LONG).toString()).contains("run: kubectl");
            up = Set.of("n1", "n2", "n3", "n4");
            assertThat(next(agents, known, LONG))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            FormationStep.Wait.class,
                            wait -> assertThat(wait.why()).contains("starting").doesNotContain("kubectl"));
        }));
        assertThat(next(List.of(forming(1), forming(2), forming(3)), chosen, LONG)
                        .toString())
                .contains("the cluster is starting")
                .doesNotContain("kubectl");
    }

    private static AgentSight cutOff(int number) {
        return AgentSight.of(
                agent(number),
                new ClusterStanding(
                        standing(number, CLUSTER, MembershipState.MEMBER, 0).node(),
                        CLUSTER,
                        MembershipState.MEMBER,
                        new QuorumStatus(QuorumState.UNKNOWN, 5L),
                        null,
                        Samples.BALANCED,
                        null,
                        null,
                        null,
                        null));
    }

    private static AgentSight forming(int number) {
        return AgentSight.of(agent(number), standing(number, null, MembershipState.FORMING, 0));
    }

    @Test
    void membersAreLostOnlyIfTheirNodeIsDownOrTheirDataIsGone() {
        Founding known = new Founding(THREE, Optional.of(CLUSTER), THREE);
        Set<String> all = Set.of("n1", "n2", "n3");
        List<AgentSight> silent = List.of(member(1, CLUSTER), silent(2), silent(3));

        assertThat(FormationPlanner.hasLostMembers(silent, Set.of("n1"), known)).isTrue();
        assertThat(FormationPlanner.hasLostMembers(List.of(member(1, CLUSTER), unformed(2), unformed(3)), all, known))
                .isTrue();
        assertThat(FormationPlanner.hasLostMembers(silent, Set.of("n1", "n2"), known))
                .isFalse();
        assertThat(FormationPlanner.hasLostMembers(
                        List.of(member(1, CLUSTER), member(2, CLUSTER), member(3, CLUSTER)), all, known))
                .isFalse();
    }

    @Test
    void givesTheCurrentMembersToAnAgentWhoseMemberWasRemoved() {
        List<AgentSight> agents = List.of(member(1, CLUSTER), cutOff(2), cutOff(3), unformed(4));

        assertThat(FormationPlanner.returned(
                        agents, List.of(member(1, Map.of(), false, true), member(2, Map.of(), false, false)), CLUSTER))
                .containsExactly(new FormationStep.Join(agent(3), List.of("10.0.0.1:8800")));
    }

    @Test
    void doesNotAdviseANewClusterWhileNoAgentAnswers() {
        assertThat(next(List.of(silent(1), down(2)), Optional.of(new Founding(THREE, Optional.of(CLUSTER))), LONG))
                .containsExactly(new FormationStep.Wait("no agent of cluster " + CLUSTER + " is reachable"));
    }
}
