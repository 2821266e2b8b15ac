package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.nodes.ReportKind;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.api.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Machines that half work: the failure tolerance, the votes and the placement follow the members' rehearsals. */
@ExtendWith(NoLogging.class)
class ProofSimulationTest {
    private static final Duration SHOWS_WITHIN = Duration.ofSeconds(30);

    @ParameterizedTest
    @EnumSource(names = {"FULL", "READ_ONLY", "FAILING", "HUNG"})
    void aVoterThatCannotWriteDoesNotCountUntilItIsRepaired(DiskState fault) {
        CalmCluster cluster = formed(3, FailoverProfile.BALANCED);
        cluster.machine(2).medium.fail(fault);
        cluster.world.time.pass(SHOWS_WITHIN);
        assertThat(cluster.statements()).isNotEmpty().allSatisfy(said -> {
            assertThat(said.failures()).isZero();
            assertThat(said.advice()).contains("disk", cluster.name(2));
        });
        assertThat(cluster.holder()).isZero();

        cluster.machine(2).medium.repair();
        cluster.world.time.pass(SHOWS_WITHIN);
        assertSurvives(cluster, 1);
    }

    @Test
    void aVoterThatGetsLeasesButNoLogDoesNotCountUntilItCatchesUp() {
        CalmCluster cluster = formed(3, FailoverProfile.BALANCED);
        cluster.world.raft.lead(cluster.machine(1).node);
        cluster.world.time.pass(Duration.ofSeconds(1));
        withholdLog(cluster, 2);
        cluster.world.time.pass(Duration.ofSeconds(15));
        assertThat(cluster.statements()).hasSize(2).allSatisfy(said -> {
            assertThat(said.failures()).isZero();
            assertThat(said.advice()).contains("the log does not reach node " + cluster.name(2));
        });
        assertThat(cluster.views().getFirst().reported())
                .filteredOn(FindingCode.VOTER_WITHOUT_LOG::matches)
                .extracting(Finding::subject)
                .containsExactly(cluster.name(2));

        cluster.world.raft.heal();
        cluster.world.time.pass(Duration.ofSeconds(2));
        assertSurvives(cluster, 1);
    }

    @Test
    void aSpareTakesTheVoteOfAVoterWithoutLog() {
        CalmCluster cluster = formed(4, FailoverProfile.BALANCED);
        List<Integer> followers =
                cluster.voters().stream().filter(number -> number != 0).sorted().toList();
        cluster.world.raft.lead(cluster.machine(followers.getFirst()).node);
        cluster.world.time.pass(Duration.ofSeconds(1));

        withholdLog(cluster, followers.getLast());

        cluster.world.time.pass(SHOWS_WITHIN.multipliedBy(2));
        assertThat(cluster.voters()).hasSize(3).doesNotContain(followers.getLast());
    }

    private static void withholdLog(CalmCluster cluster, int number) {
        cluster.world.raft.lag(cluster.machine(number).node, Duration.ofDays(1));
        cluster.label("rack", "a", 0);
    }

    @Test
    void aVipThatCannotFailOverIsCritical() {
        CalmCluster cluster = formed(3, FailoverProfile.BALANCED);
        cluster.machine(2).medium.fail(DiskState.FULL);
        cluster.world.time.pass(SHOWS_WITHIN);
        cluster.machine(0).kill();
        cluster.world.time.pass(Duration.ofSeconds(5));
        assertThat(cluster.views())
                .hasSize(2)
                .allSatisfy(view -> assertThat(CalmCluster.findings(view)).containsExactly("VIP_UNASSIGNED"));

        cluster.machine(2).medium.repair();
        assertThat(cluster.comesToServeWithout(0)).isTrue();
    }

    @Test
    void aSlowDiskCountsAndMovesNothing() {
        CalmCluster cluster = formed(4, FailoverProfile.BALANCED);
        int entries = cluster.world.raft.log.lastIndex();
        cluster.world.machines().forEach(machine -> machine.medium.sync = Duration.ofSeconds(1));
        for (int second = 0; second < 90; second++) {
            cluster.world.time.pass(Duration.ofSeconds(1));
            assertSurvives(cluster, 1);
        }
        assertThat(cluster.world.raft.log.lastIndex()).isEqualTo(entries);
    }

    @Test
    void oneStalledWriteMovesNoVoteAndNoVip() {
        CalmCluster cluster = formed(4, FailoverProfile.BALANCED);
        int entries = cluster.world.raft.log.lastIndex();
        cluster.machine(0).medium.fail(DiskState.HUNG);
        assertThat(cluster.await(() -> cluster.statements().stream().anyMatch(said -> said.failures() == 0)))
                .isTrue();
        cluster.world.time.pass(Duration.ofSeconds(10));
        cluster.machine(0).medium.repair();
        cluster.world.time.pass(SHOWS_WITHIN.multipliedBy(2));

        assertThat(cluster.world.raft.log.lastIndex()).isEqualTo(entries);
        assertSurvives(cluster, 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL_DISK", "HUNG_DISK", "DISTANCE"})
    void aSpareTakesTheVoteForGood(StatusTrial.Kind fault) {
        CalmCluster cluster = formed(4, FailoverProfile.BALANCED);
        SimulatedMachine voter = cluster.world.machines().stream()
                .filter(machine -> machine.number != 0 && cluster.state().isVoter(machine.node))
                .findFirst()
                .orElseThrow();
        StatusTrial.cause(new StatusTrial.Fault(fault, voter.number, 0), cluster);
        cluster.world.time.pass(SHOWS_WITHIN.multipliedBy(3));
        assertThat(cluster.state().isVoter(voter.node)).isFalse();
        assertThat(cluster.state().voters().orElseThrow().members()).hasSize(3);
        assertSurvives(cluster, 1);

        int entries = cluster.world.raft.log.lastIndex();
        cluster.world.time.pass(SHOWS_WITHIN.multipliedBy(3));
        assertThat(cluster.world.raft.log.lastIndex()).isEqualTo(entries);
        cluster.machine(cluster.holder()).kill();
        assertThat(cluster.comesToServeWithout(0)).isTrue();
    }

    @Test
    void aSpareThatCannotWriteGetsNoVote() {
        CalmCluster cluster = formed(4, FailoverProfile.BALANCED);
        VoterSet voters = cluster.state().voters().orElseThrow();
        cluster.world.machines().stream()
                .filter(machine -> !voters.contains(machine.node))
                .forEach(spare -> spare.medium.fail(DiskState.FULL));
        cluster.world.time.pass(SHOWS_WITHIN);
        cluster.machine(0).kill();
        cluster.world.time.pass(SHOWS_WITHIN);

        assertThat(cluster.state().voters()).contains(voters);
        assertThat(cluster.world.raft.members().keySet())
                .isEqualTo(voters.members().keySet());
        assertThat(cluster.servesWithout(0)).isTrue();
    }

    @Test
    void aFailoverAvoidsAMachineThatCannotWrite() {
        CalmCluster cluster = formed(5, FailoverProfile.BALANCED);
        cluster.machine(1).medium.fail(DiskState.FULL);
        cluster.world.time.pass(SHOWS_WITHIN);
        cluster.machine(0).kill();
        assertThat(cluster.comesToServeWithout(0, 1)).isTrue();
    }

    @ParameterizedTest(name = "{0}, {1} ms")
    @CsvSource({
        "BALANCED, 230, ",
        "BALANCED, 300, 'failover-profile: conservative'",
        "BALANCED, 700, 'failover-profile: conservative'",
        "FAST, 120, 'failover-profile: balanced'",
        "CONSERVATIVE, 700, ",
        "CONSERVATIVE, 1100, 'lease-duration: 3s'"
    })
    void aDistantVoterCountsOnlyIfTheFailoverWorks(
            FailoverProfile profile, int roundTripMillis, @Nullable String setting) {
        CalmCluster cluster = formed(3, profile);
        cluster.world.raft.lead(cluster.machine(1).node);
        cluster.world.network.moveAway(cluster.machine(2), Duration.ofMillis(roundTripMillis));
        cluster.world.time.pass(SHOWS_WITHIN);
        // A voter that cannot keep its lease opens one session after another, so replicas are rarely up to date.
        cluster.await(() -> cluster.statements().size() > 1, Duration.ofMillis(10));
        assertSurvives(cluster, setting == null ? 1 : 0);
        if (setting != null) {
            assertThat(cluster.statements())
                    .allSatisfy(said -> assertThat(said.advice()).contains(cluster.name(2), setting));
        }

        cluster.machine(0).kill();
        assertThat(cluster.comesToServeWithout(0)).isEqualTo(setting == null);
    }

    @Test
    void aDistantVoterOfFiveCostsOneFailure() {
        CalmCluster cluster = formed(5, FailoverProfile.BALANCED);
        cluster.world.network.moveAway(cluster.machine(4), Duration.ofMillis(300));
        cluster.world.time.pass(SHOWS_WITHIN);
        assertSurvives(cluster, 1);
    }

    @Test
    void aMemberWithoutAProofDoesNotCount() {
        CalmCluster cluster = formed(3, FailoverProfile.BALANCED);
        NodeId mute = cluster.machine(2).node;
        cluster.world.network.filter(message -> Optional.of(message)
                .filter(any -> !(message instanceof Message.Proofs report
                        && report.session().node().equals(mute))));
        cluster.world.time.pass(ReportKind.LIFETIME);
        assertThat(cluster.statements())
                .filteredOn(said -> said.failures() == 0)
                .hasSize(2);
    }

    private static void assertSurvives(CalmCluster cluster, int failures) {
        assertThat(cluster.statements())
                .isNotEmpty()
                .allSatisfy(
                        said -> assertThat(said.failures()).as(said::toString).isEqualTo(failures));
    }

    private static CalmCluster formed(int machines, FailoverProfile profile) {
        CalmCluster cluster = new CalmCluster(machines, profile, Optional::of);
        cluster.form(machines);
        cluster.world.time.pass(Duration.ofSeconds(8));
        return cluster;
    }
}
