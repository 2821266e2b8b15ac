package dev.quorumvip.agent.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner.Step;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner.Successors;
import dev.quorumvip.agent.quorum.membership.VoterPlanner.Change;
import dev.quorumvip.agent.runtime.log.Consensus.RaftMember;
import dev.quorumvip.api.MemberLabels;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VoterPlannerTest {
    private static final VoterRules DRAIN_ON_STOP =
            new VoterRules(VoterRules.USUAL_VOTERS, VoterRules.DEFAULT_ZONE_LABEL, true);

    private static final NodeId LEADER = new NodeId(1);

    @Test
    void aSingleVoterStaysAloneWithOneSpare() {
        assertThat(next(state(2, 1), nodes(1, 2), nodes())).isEmpty();
    }

    @Test
    void growsFromOneToThreeOnceTwoSparesAreThere() {
        assertThat(next(state(3, 1), nodes(1, 2, 3), nodes())).contains(new Change.Add(new NodeId(2)));
        assertThat(next(state(3, 2), nodes(1, 2, 3), nodes())).contains(new Change.Add(new NodeId(3)));
        assertThat(next(state(3, 3), nodes(1, 2, 3), nodes())).isEmpty();
    }

    @Test
    void growsToFiveAndToSevenIfAllowed() {
        assertThat(next(state(9, 5), nodes(1, 2, 3, 4, 5, 6, 7, 8, 9), nodes())).isEmpty();
        assertThat(next(state(9, 5), nodes(1, 2, 3, 4, 5, 6, 7, 8, 9), nodes(), atMost(7)))
                .contains(new Change.Add(new NodeId(6)));
        assertThat(next(state(9, 7), nodes(1, 2, 3, 4, 5, 6, 7, 8, 9), nodes(), atMost(7)))
                .isEmpty();
    }

    @Test
    void doesNotGrowBeyondTheMaximum() {
        assertThat(next(state(5, 3), nodes(1, 2, 3, 4, 5), nodes(), atMost(3))).isEmpty();
        assertThat(next(state(5, 1), nodes(1, 2, 3, 4, 5), nodes(), atMost(3))).contains(new Change.Add(new NodeId(2)));
        assertThat(next(state(2, 1), nodes(1, 2), nodes(), atMost(1))).isEmpty();
    }

    @Test
    void shrinksToTheMaximumOneVoterAtATime() {
        assertThat(next(state(5, 5), nodes(1, 2, 3, 4, 5), nodes(), atMost(3)))
                .contains(new Change.Remove(new NodeId(5)));
        assertThat(next(state(5, 4), nodes(1, 2, 3, 4, 5), nodes(), atMost(3)))
                .contains(new Change.Remove(new NodeId(4)));
        assertThat(next(state(5, 5), nodes(1, 2, 3, 5), nodes(4), atMost(3)))
                .as("a lost one first")
                .contains(new Change.Remove(new NodeId(4)));
        assertThat(next(state(3, 3), nodes(1), nodes(), atMost(1)))
                .as("not without a majority of the living")
                .isEmpty();
    }

    @Test
    void addsASpareBeforeRemovingALostVoterEvenAtTheMaximum() {
        assertThat(next(state(4, 3), nodes(1, 2, 4), nodes(3), atMost(3))).contains(new Change.Add(new NodeId(4)));
        assertThat(next(state(4, 4), nodes(1, 2, 4), nodes(3), atMost(3))).contains(new Change.Remove(new NodeId(3)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 8, 9, -1})
    void refusesAnEvenMaximumOrOneAboveSeven(int most) {
        assertThatIllegalArgumentException().isThrownBy(() -> new VoterRules(most, "zone", false));
    }

    @Test
    void takesTheNextVoterFromTheZoneWithTheFewest() {
        ClusterState state = zoned(state(6, 3), "a", "a", "b", "a", "b", "c");
        assertThat(next(state, nodes(1, 2, 3, 4, 5, 6), nodes())).contains(new Change.Add(new NodeId(6)));
        assertThat(next(state, nodes(1, 2, 3, 4, 5), nodes())).contains(new Change.Add(new NodeId(5)));
        assertThat(next(state, nodes(1, 2, 4, 5), nodes(3)))
                .as("also in the place of a lost one")
                .contains(new Change.Add(new NodeId(5)));
        assertThat(VoterPlanner.next(
                        state,
                        available(nodes(1, 2, 3, 4, 5, 6), nodes()),
                        LEADER,
                        nodes(4),
                        new VoterRules(7, VoterRules.DEFAULT_ZONE_LABEL, false)))
                .as("one that has been begun with comes first")
                .contains(new Change.Add(new NodeId(4)));
    }

    @Test
    void membersWithoutAZoneCountAsOneZone() {
        ClusterState state = zoned(state(5, 3), "", "", "a", "", "a");
        assertThat(next(state, nodes(1, 2, 3, 4, 5), nodes())).contains(new Change.Add(new NodeId(5)));
        assertThat(VoterPlanner.next(
                        state,
                        available(nodes(1, 2, 3, 4, 5), nodes()),
                        LEADER,
                        nodes(),
                        new VoterRules(7, "another/label", false)))
                .as("by a label that nobody has")
                .contains(new Change.Add(new NodeId(4)));
    }

    @Test
    void removesAnExcessVoterFromTheZoneWithTheMost() {
        ClusterState state = zoned(state(4, 4), "b", "a", "a", "c");
        assertThat(next(state, nodes(1, 2, 3, 4), nodes())).contains(new Change.Remove(new NodeId(3)));
    }

    @Test
    void theCompanionInTheRaftGroupIsTheNextVoterByItsZone() {
        ClusterState state = zoned(state(5, 1), "a", "a", "a", "b", "c");
        assertThat(step(state, raft(1, 4), nodes(1, 2, 3, 4, 5))).contains(new Step.ChangeRaft(raft(1, 4, 5)));
    }

    /** Nodes 1 to {@code members} are members, and 1 to {@code voters} vote at first. Node 1 leads. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                                      | members | voters | dead | drained | stopping | unfit | voters at last | with drain-on-stop
            the only voter is drained                   | 2 | 1 |   | 1     |       |     | 2         | 2
            the only voter stops                        | 2 | 1 |   |       | 1     |     | 2         | 2
            the spare is drained                        | 2 | 1 |   | 2     |       |     | 1         | 1
            both are drained                            | 2 | 1 |   | 1 2   |       |     | 1         | 1
            a drained spare is better than none         | 2 | 1 |   | 2     | 1     |     | 2         | 2
            the spare is dead                           | 2 | 1 | 2 | 1     |       |     | 1         | 1
            the spare cannot be reached                 | 2 | 1 |   | 1     |       | 2   | 1         | 1
            one of three is drained                     | 3 | 3 |   | 2     |       |     | 1 2 3     | 1 2 3
            one of three is drained and off             | 3 | 3 | 2 | 2     |       |     | 1 2 3     | 1 2 3
            two of three are drained                    | 3 | 3 |   | 1 2   |       |     | 1 2 3     | 3
            one is dead and one drained                 | 3 | 3 | 3 | 1     |       |     | 1 2 3     | 2
            two of three stop                           | 3 | 3 |   |       | 1 3   | 1 3 | 1 2 3     | 2
            one is dead and one stops                   | 3 | 3 | 3 |       | 1     | 1   | 1 2 3     | 2
            one is dead and a drained one stops         | 3 | 3 | 3 | 1     | 1     | 1   | 2         | 2
            a drained one is off and another stops      | 3 | 3 | 3 | 3     | 1     | 1   | 1 2 3     | 2
            two drained ones stop                       | 3 | 3 |   | 1 3   | 1 3   | 1 3 | 2         | 2
            all stop                                    | 3 | 3 |   |       | 1 2 3 | 1 2 3 | 1 2 3     | 1 2 3
            a spare replaces a drained voter            | 4 | 3 |   | 1     |       |     | 2 3 4     | 2 3 4
            a drained spare replaces no drained voter   | 4 | 3 |   | 1 4   |       |     | 1 2 3     | 1 2 3
            three of five are drained                   | 5 | 5 |   | 1 2 3 |       |     | 1 2 3 4 5 | 1 4 5
            a drained member completes three            | 3 | 1 |   | 2     |       |     | 1 2 3     | 1 2 3
            so do two                                   | 3 | 1 |   | 2 3   |       |     | 1 2 3     | 1
            but not one that cannot  be reached         | 3 | 1 |   |       |       | 3   | 1         | 1
            which is passed over                        | 4 | 1 |   |       |       | 2   | 1 3 4     | 1 3 4
            """)
    void votesEndUpWithMembersThatStay(
            String name,
            int members,
            int voters,
            @Nullable String dead,
            @Nullable String drained,
            @Nullable String stopping,
            @Nullable String unfit,
            String atLast,
            String withDrainOnStop) {
        Set<NodeId> live = nodes(LongStream.rangeClosed(1, members).toArray());
        live.removeAll(listed(dead));
        Availability availability = new Availability(live, nodes(), listed(unfit), listed(drained), listed(stopping));

        assertThat(votersAtLast(state(members, voters), availability, VoterRules.DEFAULT))
                .isEqualTo(listed(atLast));
        assertThat(votersAtLast(state(members, voters), availability, DRAIN_ON_STOP))
                .isEqualTo(listed(withDrainOnStop));
    }

    @Test
    void aMemberThatIsDrainedOnlyBecauseItsMachineShutsDownKeepsItsVote() {
        ClusterState state = state(3, 3)
                .apply(new Command.LabelMember(
                        new NodeId(1), new TreeMap<>(Map.of(MemberLabels.DRAINED_WITH_NODE, MemberLabels.SHUTDOWN))))
                .state();
        Availability availability = new Availability(nodes(1, 2), nodes(), nodes(1), nodes(1), nodes(1));

        assertThat(votersAtLast(state, availability, VoterRules.DEFAULT)).isEqualTo(nodes(1, 2, 3));
    }

    @Test
    void votesMoveFromWorkersToTheControlPlaneOnceItHasALiveMember() {
        ClusterState state = state(4, 3)
                .apply(new Command.LabelMember(
                        new NodeId(4), new TreeMap<>(Map.of(MemberLabels.CONTROL_PLANE, "true"))))
                .state();

        assertThat(votersAtLast(state, available(nodes(1, 2, 3), nodes(4)), VoterRules.DEFAULT))
                .isEqualTo(nodes(1, 2, 3));
        assertThat(votersAtLast(state, available(nodes(1, 2, 3, 4), nodes()), atMost(3)))
                .isEqualTo(nodes(4));
        assertThat(votersAtLast(
                        state.apply(new Command.StartRemoval(new NodeId(4))).state(),
                        available(nodes(1, 2, 3, 4), nodes()),
                        VoterRules.DEFAULT))
                .as("the last member of the control plane leaves")
                .isEqualTo(nodes(1, 2, 3));
    }

    @Test
    void drainingKeepsTheVoterCountAndStoppingThenLeavesAMajority() {
        for (int members = 2; members <= 6; members++) {
            Set<NodeId> all = nodes(LongStream.rangeClosed(1, members).toArray());
            for (int voters = 1; voters <= Math.min(members, 5); voters++) {
                for (int bits = 0; bits < (1 << members) - 1; bits++) {
                    Set<NodeId> drained = nodes(BitSet.valueOf(new long[] {bits}).stream()
                            .mapToLong(n -> n + 1L)
                            .toArray());
                    ClusterState first = state(members, voters);
                    Set<NodeId> atLast = votersAtLast(
                            first, new Availability(all, nodes(), drained, drained, drained), VoterRules.DEFAULT);

                    assertThat(votersAtLast(
                                    first,
                                    new Availability(all, nodes(), nodes(), drained, nodes()),
                                    VoterRules.DEFAULT))
                            .hasSizeGreaterThanOrEqualTo(voters - (voters + 1) % 2);

                    assertThat(2 * atLast.stream().filter(drained::contains).count())
                            .as("%d of %d vote, %s drained: %s", voters, members, drained, atLast)
                            .isLessThan(atLast.size());
                }
            }
        }
    }

    @Test
    void aSingleVoterThatHasRetiredItsSetChangesItWithAnyMember() {
        ClusterState one = state(3, 1);
        SortedMap<NodeId, RaftMember> live = raft(1, 3);

        assertThat(MembershipPlanner.next(new MembershipPlanner.View(
                        one,
                        raft(1, 2, 3),
                        live,
                        available(live.keySet(), nodes()),
                        live.keySet(),
                        true,
                        new Successors(nodes(), nodes()),
                        false,
                        LEADER,
                        Optional.of(ReconfigurationEpoch.NONE),
                        new ReconfigurationEpoch(1, 1),
                        VoterRules.DEFAULT)))
                .contains(new Step.Propose(
                        changeTo(one, one.voters().orElseThrow().with(new NodeId(3), address(3)))));
    }

    @Test
    void theOnlyVoteGoesToNoVoterThatHasBeenSilentSinceTheLastChange() {
        ClusterState two = state(2, 2);

        assertThat(stepTowardsOnlyVoterTwo(two, nodes(1))).isEmpty();
        assertThat(stepTowardsOnlyVoterTwo(two, nodes(1, 2)))
                .contains(new Step.Propose(
                        changeTo(two, two.voters().orElseThrow().without(LEADER))));
    }

    private static Optional<Step> stepTowardsOnlyVoterTwo(ClusterState state, Set<NodeId> recent) {
        return MembershipPlanner.next(new MembershipPlanner.View(
                state,
                raft(1, 2),
                raft(1, 2),
                available(nodes(1, 2), nodes()).withOnlyVoter(Optional.of(new NodeId(2))),
                recent,
                false,
                new Successors(nodes(), nodes()),
                false,
                LEADER,
                Optional.of(ReconfigurationEpoch.NONE),
                new ReconfigurationEpoch(1, 1),
                VoterRules.DEFAULT));
    }

    private static Set<NodeId> votersAtLast(ClusterState first, Availability availability, VoterRules rules) {
        ClusterState state = first;
        for (int changes = 0; changes < 12; changes++) {
            VoterSet voters = state.voters().orElseThrow();
            NodeId leader = voters.members().firstKey();
            Optional<Change> change = VoterPlanner.next(state, availability, leader, Set.of(), rules);
            if (change.isEmpty()) {
                return voters.members().keySet();
            }
            NodeId node = change.get().node();
            VoterSet next = voters.contains(node) ? voters.without(node) : voters.with(node, address(node.value()));
            state = state.apply(changeTo(state, next))
                    .state()
                    .apply(new Command.Settled(next.version()))
                    .state();
        }
        throw new AssertionError("the changes do not end: " + availability);
    }

    private static Command changeTo(ClusterState state, VoterSet next) {
        return new Command.ChangeVoters(
                ReconfigurationEpoch.NONE, state.voters().orElseThrow().version(), next.members());
    }

    private static Set<NodeId> listed(@Nullable String numbers) {
        return numbers == null
                ? nodes()
                : nodes(Stream.of(numbers.split(" ")).mapToLong(Long::parseLong).toArray());
    }

    private static Availability available(Set<NodeId> live, Set<NodeId> lost) {
        return new Availability(live, lost, Set.of(), Set.of(), Set.of());
    }

    private static VoterRules atMost(int most) {
        return new VoterRules(most, VoterRules.DEFAULT_ZONE_LABEL, false);
    }

    private static ClusterState zoned(ClusterState state, String... zones) {
        ClusterState zoned = state;
        for (int i = 0; i < zones.length; i++) {
            SortedMap<String, String> labels = new TreeMap<>();
            if (!zones[i].isEmpty()) {
                labels.put(VoterRules.DEFAULT_ZONE_LABEL, zones[i]);
            }
            zoned = zoned.apply(new Command.LabelMember(new NodeId(i + 1), labels))
                    .state();
        }
        return zoned;
    }

    private static Optional<Change> next(ClusterState state, Set<NodeId> live, Set<NodeId> lost, VoterRules rules) {
        return VoterPlanner.next(state, available(live, lost), LEADER, Set.of(), rules);
    }

    @Test
    void addsASpareBeforeRemovingALostVoter() {
        assertThat(next(state(4, 3), nodes(1, 2, 4), nodes(3))).contains(new Change.Add(new NodeId(4)));
        assertThat(next(state(4, 4), nodes(1, 2, 4), nodes(3))).contains(new Change.Remove(new NodeId(3)));
    }

    @Test
    void removesAPermanentlyDeadVoterBeforeAddingANewOne() {
        ClusterState wiped =
                state(4, 3).apply(new Command.StartRemoval(new NodeId(3))).state();
        assertThat(next(wiped, nodes(1, 2, 4), nodes())).contains(new Change.Remove(new NodeId(3)));
        assertThat(next(wiped, nodes(1, 2, 3, 4), nodes()))
                .as("one that leaves and lives makes room last")
                .contains(new Change.Add(new NodeId(4)));
        ClusterState twoDead =
                state(6, 5).apply(new Command.StartRemoval(new NodeId(5))).state();
        assertThat(next(twoDead, nodes(1, 2, 3, 6), nodes(4)))
                .as("four voters of whom three live can still decide")
                .contains(new Change.Remove(new NodeId(5)));
    }

    @Test
    void aPermanentlyDeadPeerLeavesTheRaftGroupBeforeANewOneJoins() {
        ClusterState wiped = state(4, 2);
        ClusterState leaving =
                wiped.apply(new Command.StartRemoval(new NodeId(3))).state();
        assertThat(step(leaving, raft(1, 2, 3), nodes(1, 2, 4))).contains(new Step.ChangeRaft(raft(1, 2)));
        assertThat(step(leaving, raft(1, 2), nodes(1, 2, 4))).contains(new Step.ChangeRaft(raft(1, 2, 4)));
    }

    @Test
    void keepsALostVoterWithoutASpare() {
        assertThat(next(state(3, 3), nodes(1, 2), nodes(3))).isEmpty();
    }

    @Test
    void plansNoChangeWithoutALiveMajority() {
        assertThat(next(state(5, 3), nodes(1, 4), nodes(2, 3))).isEmpty();
    }

    @Test
    void changesNothingWhileTheFormerChangeHasNotSettled() {
        ClusterState unsettled = state(3, 1)
                .apply(new Command.ChangeVoters(
                        ReconfigurationEpoch.NONE,
                        state(3, 1).voters().orElseThrow().version(),
                        state(3, 1)
                                .voters()
                                .orElseThrow()
                                .with(new NodeId(2), address(2))
                                .members()))
                .state();
        assertThat(unsettled.settling()).isPresent();
        assertThat(next(unsettled, nodes(1, 2, 3), nodes())).isEmpty();
    }

    @Test
    void aLeavingVoterGoesAndAnEvenSetShrinks() {
        ClusterState leaving =
                state(3, 3).apply(new Command.StartRemoval(new NodeId(3))).state();
        assertThat(next(leaving, nodes(1, 2, 3), nodes())).contains(new Change.Remove(new NodeId(3)));
        assertThat(next(state(2, 2), nodes(1, 2), nodes())).contains(new Change.Remove(new NodeId(2)));
    }

    @Test
    void joinsTheRaftGroupBeforeItVotesAndLeavesAfter() {
        ClusterState one = state(3, 1);
        Optional<Step> first = step(one, raft(1), nodes(1, 2, 3));
        assertThat(first).contains(new Step.ChangeRaft(raft(1, 2)));
        Optional<Step> second = step(one, raft(1, 2), nodes(1, 2, 3));
        assertThat(second).as("an even Raft group first becomes odd").contains(new Step.ChangeRaft(raft(1, 2, 3)));
        Optional<Step> third = step(one, raft(1, 2, 3), nodes(1, 2, 3));
        assertThat(third)
                .contains(new Step.Propose(new Command.ChangeVoters(
                        ReconfigurationEpoch.NONE,
                        one.voters().orElseThrow().version(),
                        one.voters()
                                .orElseThrow()
                                .with(new NodeId(2), address(2))
                                .members())));
        assertThat(step(state(3, 3), raft(1, 2, 3, 4), nodes(1, 2, 3))).contains(new Step.ChangeRaft(raft(1, 2, 3)));
    }

    @Test
    void keepsThePeerForTheNextChangeWhileThePreviousOneSettles() {
        ClusterState one = state(3, 1);
        ClusterState settling = one.apply(new Command.ChangeVoters(
                        ReconfigurationEpoch.NONE,
                        one.voters().orElseThrow().version(),
                        one.voters()
                                .orElseThrow()
                                .with(new NodeId(2), address(2))
                                .members()))
                .state();
        assertThat(step(settling, raft(1, 2, 3), nodes(1, 2, 3))).isEmpty();
        assertThat(step(settling, raft(1, 2, 3), nodes(1, 2)))
                .as("a dead one may return to make up a majority")
                .isEmpty();
    }

    @Test
    void keepsARaftPeerWithoutWhichTheGroupHasNoQuorum() {
        assertThat(step(state(3, 1), raft(1, 2, 3), nodes(1, 2))).contains(new Step.ChangeRaft(raft(1, 2)));
        assertThat(step(state(3, 1), raft(1, 2, 3), nodes(1))).isEmpty();
    }

    @Test
    void aLeaderChangesTheRaftGroupAndTheVotersOnlyInAnEpochOfItsOwn() {
        ReconfigurationEpoch former = new ReconfigurationEpoch(4, 1);
        ReconfigurationEpoch own = new ReconfigurationEpoch(5, 1);
        ReconfigurationEpoch next = new ReconfigurationEpoch(5, 2);
        ClusterState before =
                state(3, 1).apply(new Command.OpenReconfiguration(former)).state();
        ClusterState after = before.apply(new Command.OpenReconfiguration(own)).state();
        Optional<Step> opens = Optional.of(new Step.Propose(new Command.OpenReconfiguration(next)));
        Optional<Step> grows = Optional.of(new Step.ChangeRaft(raft(1, 2)));

        assertThat(step(before, raft(1), nodes(1, 2, 3), Optional.empty(), next))
                .isEqualTo(opens);
        assertThat(step(before, raft(1), nodes(1, 2, 3), Optional.of(own), next))
                .as("not applied yet")
                .isEmpty();
        assertThat(step(after, raft(1), nodes(1, 2, 3), Optional.of(own), next)).isEqualTo(grows);
        assertThat(step(after, raft(1), nodes(1, 2, 3), Optional.of(former), next))
                .as("somebody came between")
                .isEqualTo(opens);
        assertThat(step(after, raft(1), nodes(1), Optional.empty(), next))
                .as("nothing to change")
                .isEmpty();
    }

    @Test
    void aLeaderThatShouldLeaveTheRaftGroupHandsItOverFirst() {
        assertThat(step(withoutLeader(), raft(1, 2, 3, 4), nodes(1, 2, 3, 4)))
                .contains(new Step.TransferLeadership(new NodeId(2)));
    }

    @Test
    void leadershipLeavesAHolderForAVoterThatHoldsNothing() {
        assertThat(step(holding(), raft(1, 2, 3), nodes(1, 2, 3))).contains(new Step.TransferLeadership(new NodeId(2)));
        assertThat(step(holding(), raft(1, 2, 3), nodes(1, 3))).contains(new Step.TransferLeadership(new NodeId(3)));
        assertThat(step(holding(), raft(1, 2, 3), nodes(1)))
                .as("nobody else is alive")
                .isEmpty();
        assertThat(step(state(3, 3), raft(1, 2, 3), nodes(1, 2, 3)))
                .as("the leader holds nothing")
                .isEmpty();
    }

    @Test
    void leadershipGoesToANewcomerOnlyIfNecessary() {
        SortedMap<NodeId, RaftMember> raft = raft(1, 2, 3);
        ReconfigurationEpoch epoch = new ReconfigurationEpoch(1, 1);
        Successors two = new Successors(nodes(2, 3), nodes(2));
        Successors none = new Successors(nodes(2), nodes(2));

        assertThat(step(holding(), raft, raft, two, Optional.empty(), epoch))
                .contains(new Step.TransferLeadership(new NodeId(3)));
        assertThat(step(holding(), raft, raft, none, Optional.empty(), epoch))
                .as("a leader that holds a VIP can wait")
                .isEmpty();
        assertThat(step(withoutLeader(), raft, raft, two, Optional.empty(), epoch))
                .contains(new Step.TransferLeadership(new NodeId(3)));
        assertThat(step(withoutLeader(), raft, raft, none, Optional.empty(), epoch))
                .as("a leader that does not vote cannot")
                .contains(new Step.TransferLeadership(new NodeId(2)));
    }

    @Test
    void aHolderThatSuspectsItsLinkHandsOverToAnySuccessor() {
        assertThat(stepWithLossyLinks(holding(), nodes(1, 2))).contains(new Step.TransferLeadership(new NodeId(2)));
        assertThat(stepWithLossyLinks(holding(), nodes(1))).as("no heir").isEmpty();
        assertThat(stepWithLossyLinks(state(3, 3), nodes(1, 2)))
                .as("the leader holds nothing")
                .isEmpty();
    }

    @Test
    void aHolderThatSuspectsItsLinkWaitsUntilAChangeOfVotersHasSettled() {
        ClusterState two = holding(state(3, 2));
        VoterSet voters = two.voters().orElseThrow();
        ClusterState settling = two.apply(new Command.ChangeVoters(
                        ReconfigurationEpoch.NONE,
                        voters.version(),
                        voters.with(new NodeId(3), address(3)).members()))
                .state();
        ClusterState settled = settling.apply(
                        new Command.Settled(settling.voters().orElseThrow().version()))
                .state();

        assertThat(stepWithLossyLinks(settling, nodes(2))).isEmpty();
        assertThat(stepWithLossyLinks(settled, nodes(2))).contains(new Step.TransferLeadership(new NodeId(2)));
    }

    /** All successors are second choice. */
    private static Optional<Step> stepWithLossyLinks(ClusterState state, Set<NodeId> heirs) {
        return MembershipPlanner.next(new MembershipPlanner.View(
                state,
                raft(1, 2, 3),
                raft(1, 2, 3),
                available(nodes(1, 2, 3), nodes()),
                nodes(1, 2, 3),
                false,
                new Successors(heirs, heirs),
                true,
                LEADER,
                Optional.empty(),
                new ReconfigurationEpoch(1, 1),
                VoterRules.DEFAULT));
    }

    /** The leader holds a VIP. */
    private static ClusterState holding() {
        return holding(state(3, 3));
    }

    private static ClusterState holding(ClusterState state) {
        return state.apply(new Command.OpenSession(new SessionId(LEADER, 1)))
                .state()
                .apply(new Command.SetVip("web", VipDefinition.of(VipAddress.parse("192.0.2.50/24"))))
                .state()
                .apply(new Command.Assign(
                        "web", new SessionId(LEADER, 1), TransitionReason.FIRST_ASSIGNMENT, 1_700_000_000_000L))
                .state();
    }

    /** The leader leaves, and is no voter any more. */
    private static ClusterState withoutLeader() {
        ClusterState leaving =
                state(4, 4).apply(new Command.StartRemoval(LEADER)).state();
        VoterSet voters = leaving.voters().orElseThrow();
        return leaving.apply(new Command.ChangeVoters(
                        ReconfigurationEpoch.NONE,
                        voters.version(),
                        voters.without(LEADER).members()))
                .state();
    }

    @Test
    void dropsALeavingMemberOnceItHasNoRoleLeft() {
        ClusterState leaving =
                state(4, 3).apply(new Command.StartRemoval(new NodeId(4))).state();
        assertThat(step(leaving, raft(1, 2, 3), nodes(1, 2, 3)))
                .contains(new Step.Propose(new Command.DropMember(new NodeId(4))));
    }

    private static Optional<Change> next(ClusterState state, Set<NodeId> live, Set<NodeId> lost) {
        return VoterPlanner.next(state, available(live, lost), LEADER, Set.of(), VoterRules.DEFAULT);
    }

    private static Optional<Step> step(ClusterState state, SortedMap<NodeId, RaftMember> raft, Set<NodeId> live) {
        return step(state, raft, live, Optional.of(ReconfigurationEpoch.NONE), new ReconfigurationEpoch(1, 1));
    }

    private static Optional<Step> step(
            ClusterState state,
            SortedMap<NodeId, RaftMember> raft,
            Set<NodeId> live,
            Optional<ReconfigurationEpoch> own,
            ReconfigurationEpoch next) {
        SortedMap<NodeId, RaftMember> running = new TreeMap<>();
        live.forEach(n -> running.put(n, new RaftMember(address(n.value()), 1)));
        return step(state, raft, running, new Successors(live, Set.of()), own, next);
    }

    private static Optional<Step> step(
            ClusterState state,
            SortedMap<NodeId, RaftMember> raft,
            SortedMap<NodeId, RaftMember> running,
            Successors heirs,
            Optional<ReconfigurationEpoch> own,
            ReconfigurationEpoch next) {
        return MembershipPlanner.next(new MembershipPlanner.View(
                state,
                raft,
                running,
                available(running.keySet(), nodes()),
                running.keySet(),
                false,
                heirs,
                false,
                LEADER,
                own,
                next,
                VoterRules.DEFAULT));
    }

    /** A cluster of {@code members} nodes of which the first {@code voters} vote, settled. */
    private static ClusterState state(int members, int voters) {
        ClusterState state = ClusterState.unfounded()
                .apply(new Command.Found(new UUID(1, 1), LEADER, "n1", address(1)))
                .state();
        for (long n = 2; n <= members; n++) {
            state = state.apply(new Command.AddMember(new NodeId(n), "n" + n, address(n)))
                    .state();
        }
        for (long n = 2; n <= voters; n++) {
            var current = state.voters().orElseThrow();
            state = state.apply(new Command.ChangeVoters(
                            ReconfigurationEpoch.NONE,
                            current.version(),
                            current.with(new NodeId(n), address(n)).members()))
                    .state();
            state = state.apply(new Command.Settled(state.voters().orElseThrow().version()))
                    .state();
        }
        return state;
    }

    private static SortedMap<NodeId, RaftMember> raft(long... nodes) {
        SortedMap<NodeId, RaftMember> raft = new TreeMap<>();
        for (long n : nodes) {
            raft.put(new NodeId(n), new RaftMember(address(n), 1));
        }
        return raft;
    }

    private static Set<NodeId> nodes(long... nodes) {
        return LongStream.of(nodes).mapToObj(NodeId::new).collect(Collectors.toCollection(TreeSet::new));
    }

    private static ClusterAddress address(long node) {
        return ClusterAddress.parse("192.0.2." + node + ":8800");
    }
}
