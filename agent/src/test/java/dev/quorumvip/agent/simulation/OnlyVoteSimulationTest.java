package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Preemption;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.NoneHealthyPolicy;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.membership.Departure;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.api.ControlPlaneVip;
import dev.quorumvip.api.MemberLabels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two machines are never worse than one: the only vote follows the machine that serves. Machine 0 begins with both. */
@ExtendWith(NoLogging.class)
class OnlyVoteSimulationTest {
    private static final String VIP = VipWishes.name(0);
    private static final List<HealthCheck> CHECKS = List.of(new TcpCheck("port", "127.0.0.1", 1, CheckTiming.DEFAULT));
    private static final Duration LONG = Duration.ofSeconds(30);

    @ParameterizedTest(name = "in a control plane: {0}")
    @ValueSource(booleans = {false, true})
    void theHolderServesWhenTheFormerOneLosesPower(boolean controlPlane) {
        CalmCluster cluster = two();
        if (controlPlane) {
            cluster.label(MemberLabels.CONTROL_PLANE, "true", 0, 1);
        }

        cluster.machine(0).application(VIP, false);

        awaitVoteAt(cluster, 1);
        cluster.machine(0).kill();
        assertThat(cluster.comesToServeWithout(0)).isTrue();
    }

    @Test
    void theStatusShowsTheWait() {
        CalmCluster cluster = two();

        move(cluster, 1);
        cluster.world.time.passUntil(() -> cluster.servesWithout(0));

        assertThat(cluster.voters()).containsExactly(0);
        assertThat(cluster.statements()).singleElement().satisfies(tolerance -> {
            assertThat(tolerance.changing()).isTrue();
            assertThat(tolerance.advice()).contains("about to move to node " + cluster.name(1));
        });
    }

    @ParameterizedTest(name = "the VIP is called {0}")
    @ValueSource(strings = {"second", ControlPlaneVip.NAME})
    void ifBothServeTheVoteStaysUntilTheVoterFailsItsChecks(String second) {
        CalmCluster cluster = two();
        define(cluster, second, 201, 1);
        assertThat(cluster.await(() -> cluster.state().isHolder(cluster.machine(1).node)))
                .isTrue();
        cluster.world.time.pass(LONG);
        assertThat(cluster.voters()).containsExactly(0);

        cluster.machine(0).application(second, false);

        awaitVoteAt(cluster, 1);
        assertThat(cluster.holder()).isZero();
    }

    /** Each machine fails the check of a Service whose Pod runs on the other one. */
    @Test
    void theChecksOfAControlPlaneCountMoreThanOthers() {
        CalmCluster cluster = two();
        define(cluster, ControlPlaneVip.NAME, 201, 1);
        cluster.machine(1).application(VIP, false);
        cluster.world.time.pass(LONG);
        assertThat(cluster.voters()).containsExactly(0);

        cluster.machine(0).application(ControlPlaneVip.NAME, false);

        awaitVoteAt(cluster, 1);
    }

    @ParameterizedTest(name = "every {0} s")
    @ValueSource(ints = {3, 12})
    void aFlappingCheckDoesNotKeepTheVoteMoving(int seconds) {
        CalmCluster cluster = two();
        cluster.prefer(0, CHECKS);
        flap(cluster, seconds, Duration.ofMinutes(4));
        var voters = cluster.state().voters();
        long transitions = cluster.state().vip(VIP).orElseThrow().transitions();

        flap(cluster, seconds, Duration.ofMinutes(3));

        assertThat(cluster.state().vip(VIP).orElseThrow().transitions()).isGreaterThan(transitions + 2);
        assertThat(cluster.state().voters()).isEqualTo(voters);
        assertThat(cluster.voters()).as("the machine whose check passes").containsExactly(1);
    }

    private static void flap(CalmCluster cluster, int seconds, Duration span) {
        for (long passed = 0; passed < span.toSeconds(); passed += 2L * seconds) {
            for (boolean works : List.of(false, true)) {
                cluster.machine(0).application(VIP, works);
                cluster.world.time.pass(Duration.ofSeconds(seconds));
            }
        }
    }

    @Test
    void theVoteOfACordonedHolderMovesOnlyToAMachineThatCouldServe() {
        CalmCluster cluster = two();
        cluster.machine(1).application(VIP, false);
        cluster.world.time.pass(Duration.ofSeconds(2));
        cluster.label(MemberLabels.CORDONED, "true", 0);
        cluster.world.time.pass(LONG);
        assertThat(cluster.voters()).containsExactly(0);

        cluster.machine(1).application(VIP, true);

        awaitVoteAt(cluster, 1);
        cluster.machine(0).kill();
        assertThat(cluster.comesToServeWithout(0)).isTrue();
    }

    @Test
    void aStopWaitsWhileTheMoveOfTheVoteMakesProgress() {
        CalmCluster cluster = two();
        var change = cluster.world.raft.withhold(Command.ChangeVoters.class::isInstance);
        var settling = cluster.world.raft.withhold(Command.Settled.class::isInstance);

        cluster.machine(0).terminate();
        cluster.world.time.pass(Duration.ofSeconds(15));
        cluster.world.raft.release(change);
        cluster.world.time.pass(Duration.ofSeconds(6));
        assertThat(cluster.machine(0).runs()).isTrue();
        cluster.world.raft.release(settling);

        assertThat(cluster.await(() -> !cluster.machine(0).runs())).isTrue();
        assertThat(cluster.comesToServeWithout(0)).isTrue();
    }

    @Test
    void aStopGivesUpWhenTheMoveOfTheVoteIsStuck() {
        CalmCluster cluster = two();
        cluster.world.raft.withhold(Command.ChangeVoters.class::isInstance);

        cluster.machine(0).terminate();

        cluster.world.time.pass(Departure.LIMIT.plusMillis(500));
        assertThat(cluster.machine(0).runs()).isFalse();
    }

    /** The simulation checks all the time that there are never two holders. */
    @ParameterizedTest(name = "machines {0}")
    @ValueSource(strings = {"0", "1", "01"})
    void aPowerCutAtAnyStepOfTheMoveIsOverWhenTheMachinesReturn(String victims) {
        CalmCluster undisturbed = two();
        long began = undisturbed.world.time.now();
        move(undisturbed, 1);
        awaitVoteAt(undisturbed, 1);
        Duration whole = Duration.ofNanos(undisturbed.world.time.now() - began);
        int[] off = victims.chars().map(Character::getNumericValue).toArray();

        // Shorter than the pause between two steps, so that each change of the voters and of the Raft group is hit.
        for (Duration at = Duration.ZERO; at.compareTo(whole.plusSeconds(1)) < 0; at = at.plusMillis(100)) {
            CalmCluster cluster = two();
            move(cluster, 1);
            cluster.world.time.pass(at);
            boolean owed = victims.equals("0") && cluster.holder() == 1 && isAtRest(cluster);
            IntStream.of(off).forEach(number -> cluster.machine(number).kill());
            if (owed) {
                assertThat(cluster.comesToServeWithout(0)).as("after %s", at).isTrue();
            }
            cluster.world.time.pass(Duration.ofSeconds(3));

            IntStream.of(off).forEach(number -> cluster.world.restart(cluster.machine(number)));

            assertThat(cluster.comesToServeWithout()).as("after %s", at).isTrue();
            cluster.world.time.pass(Duration.ofSeconds(3));
            awaitVoteAt(cluster, cluster.holder());
        }
    }

    private static CalmCluster two() {
        CalmCluster cluster = new CalmCluster(2, FailoverProfile.BALANCED, Optional::of);
        cluster.form(2);
        VipDefinition checked =
                cluster.state().vip(VIP).orElseThrow().definition().checked(CHECKS, NoneHealthyPolicy.STAY);
        cluster.world.raft.append(List.of(new Command.SetVip(VIP, checked)));
        cluster.world.time.pass(Duration.ofSeconds(3));
        assertThat(cluster.holder()).isZero();
        return cluster;
    }

    private static void define(CalmCluster cluster, String name, int host, int preferred) {
        VipDefinition definition = VipDefinition.of(VipAddress.parse("10.0.0." + host + "/24"))
                .placed(new TreeMap<>(), new TreeMap<>(Map.of(cluster.name(preferred), 150)), new Preemption.Always())
                .checked(CHECKS, NoneHealthyPolicy.STAY);
        cluster.world.raft.append(List.of(new Command.SetVip(name, definition)));
    }

    private static void move(CalmCluster cluster, int to) {
        cluster.world.raft.append(List.of(new Command.MoveVip(VIP, cluster.machine(to).node)));
    }

    private static boolean isAtRest(CalmCluster cluster) {
        return !cluster.statements().isEmpty() && cluster.statements().stream().noneMatch(said -> said.changing());
    }

    private static void awaitVoteAt(CalmCluster cluster, int number) {
        assertThat(cluster.await(() -> cluster.voters().equals(Set.of(number)) && isAtRest(cluster)))
                .as(cluster::story)
                .isTrue();
    }
}
