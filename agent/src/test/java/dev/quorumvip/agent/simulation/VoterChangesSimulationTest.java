package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster goes on serving through planned work, and through the loss of one machine at any step of it. */
@ExtendWith(NoLogging.class)
class VoterChangesSimulationTest {
    /** By then all replicas have applied an entry. */
    private static final Duration APPLIED = Duration.ofMillis(40);

    private interface Mail extends Function<Message.InCluster, Optional<Message.InCluster>> {}

    private static final Mail INTACT = Optional::of;

    /** Nobody learns that an agent stops, so no vote is moved for it. */
    private static Optional<Message.InCluster> unannounced(Message.InCluster message) {
        return Optional.of(message).filter(any -> !(message instanceof Message.Stopping));
    }

    private enum Work {
        FOUNDING(3, 0),
        GROWING_TO_THREE(3, 2),
        GROWING_TO_FIVE(5, 3),
        REPLACING_A_DRAINED_VOTER(4, 4),
        SHRINKING_TO_THREE(5, 5),
        SHRINKING_TO_ONE(3, 3);

        private final int machines;

        /** How many of them are members before. */
        private final int before;

        Work(int machines, int before) {
            this.machines = machines;
            this.before = before;
        }

        void begin(CalmCluster cluster) {
            switch (this) {
                case FOUNDING, GROWING_TO_THREE, GROWING_TO_FIVE -> cluster.join(before, machines - 1);
                case REPLACING_A_DRAINED_VOTER -> cluster.drain(0);
                case SHRINKING_TO_THREE, SHRINKING_TO_ONE -> cluster.remove(0);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theOthersServeAfterTheLossOfAnyMachineAtAnyStep(Work work) {
        assertThat(loseEachMachineAtEachStep(work, FailoverProfile.BALANCED, INTACT, work.machines))
                .as("losses that had to be survived")
                .isGreaterThanOrEqualTo(work.machines);
    }

    @Test
    void withoutTheNoticeTheLossOfTheFounderIsNotSurvived() {
        Mail noNotice = message -> Optional.of(message).filter(m -> !(m instanceof Message.SettleNotice));

        assertThatThrownBy(() -> loseEachMachineAtEachStep(Work.FOUNDING, FailoverProfile.BALANCED, noNotice, 1))
                .isInstanceOf(NotInPlaceError.class);
    }

    @Test
    void withoutWaitingAsTheNoticeSaysTheFounderServesBeyondItsGrant() {
        Mail noWait = message -> Optional.of(
                message instanceof Message.SettleNotice notice
                        ? new Message.SettleNotice(notice.clusterId(), notice.version(), Duration.ZERO)
                        : message);

        assertThat(loseEachMachineAtEachStep(Work.GROWING_TO_THREE, FailoverProfile.CONSERVATIVE, INTACT, 1))
                .isPositive();
        assertThatThrownBy(
                        () -> loseEachMachineAtEachStep(Work.GROWING_TO_THREE, FailoverProfile.CONSERVATIVE, noWait, 1))
                .hasMessageContaining("to which the log has not assigned it");
    }

    /**
     * Cuts each of the first machines off at each log entry of the work: when all have applied it, and while one voter
     * becomes three also when it commits.
     *
     * @return how many of these losses had to be survived
     */
    private static int loseEachMachineAtEachStep(Work work, FailoverProfile profile, Mail mail, int victims) {
        CalmCluster undisturbed = prepared(work, profile, mail);
        int first = undisturbed.world.raft.log.lastIndex() + 1;
        work.begin(undisturbed);
        undisturbed.awaitRest();
        int owed = 0;
        for (int entry = first; entry <= undisturbed.world.raft.log.lastIndex(); entry++) {
            for (int victim = 0; victim < victims; victim++) {
                for (Duration delay : work.before < 3 ? List.of(Duration.ZERO, APPLIED) : List.of(APPLIED)) {
                    owed += lose(work, prepared(work, profile, mail), entry, delay, victim) ? 1 : 0;
                }
            }
        }
        return owed;
    }

    /** Returns whether the loss had to be survived: a voter said so, or one voter is becoming three. */
    private static boolean lose(Work work, CalmCluster cluster, int entry, Duration delay, int victim) {
        work.begin(cluster);
        cluster.world.time.passUntil(() -> cluster.world.raft.log.lastIndex() >= entry);
        cluster.world.time.pass(delay);
        boolean owed = cluster.statements().stream().anyMatch(said -> said.failures() > 0)
                || (work.before < 3 && voters(cluster).members().size() > 1);
        if (owed) {
            cluster.cutOff(victim);
            if (!cluster.comesToServeWithout(victim)) {
                throw new NotInPlaceError(
                        "machine " + victim + " was lost " + delay + " after entry " + entry + "\n" + cluster.story());
            }
        }
        return owed;
    }

    private static CalmCluster prepared(Work work, FailoverProfile profile, Mail mail) {
        CalmCluster cluster = new CalmCluster(work.machines, profile, mail);
        if (work.before > 0) {
            cluster.form(work.before);
            // A leader leaves new sessions alone for a while.
            cluster.world.time.pass(profile.timing().leaseDuration().multipliedBy(2));
        }
        return cluster;
    }

    @ParameterizedTest(name = "{1} of {0}")
    @CsvSource({"2, 1", "3, 2", "4, 3", "5, 3", "5, 4"})
    void drainedMachinesCanBeStopped(int machines, int drained) {
        assertThat(servesWithout(machines, drained, true)).isTrue();
        assertThat(servesWithout(machines, drained, false))
                .as("without the drain, only the single vote of two machines moves")
                .isEqualTo(machines == 2);
    }

    private static boolean servesWithout(int machines, int stopped, boolean drain) {
        CalmCluster cluster = formed(machines, INTACT);
        int[] off = IntStream.range(0, stopped).toArray();
        if (drain) {
            IntStream.of(off).forEach(cluster::drain);
        }
        cluster.awaitRest();
        IntStream.of(off).forEach(cluster::stop);
        return cluster.comesToServeWithout(off);
    }

    @ParameterizedTest(name = "{0} machines, {1} ms apart")
    @CsvSource({"3, 0", "3, 700", "3, 3000", "3, 15000", "5, 3000", "5, 15000"})
    void afterAShutdownTheMachinesThatStoppedFirstServeIfTheyAreAMajority(int machines, int apart) {
        assertThat(servesAfterShutdown(formed(machines, INTACT), apart)).isTrue();
    }

    /** If the stops overlap in part, chance decides which machine keeps the last vote. */
    @ParameterizedTest(name = "{0} machines, {1} ms apart")
    @CsvSource({"3, 0", "3, 3000", "3, 15000", "5, 3000", "5, 15000"})
    void withDrainOnStopTheyServeOnlyIfAllStoppedAtOnce(int machines, int apart) {
        assertThat(servesAfterShutdown(drainingOnStop(machines, INTACT), apart)).isEqualTo(apart == 0);
    }

    private static boolean servesAfterShutdown(CalmCluster cluster, int apart) {
        List<SimulatedMachine> machines = cluster.world.machines();
        for (SimulatedMachine machine : machines) {
            machine.terminate();
            cluster.world.time.pass(Duration.ofMillis(apart));
        }
        cluster.await(() -> machines.stream().noneMatch(SimulatedMachine::runs));
        machines.subList(0, machines.size() / 2 + 1).forEach(cluster.world::restart);
        return cluster.comesToServeWithout();
    }

    @Test
    void drainsChangeNoVotersAndTheVotesReturnWithTheMachines() {
        CalmCluster cluster = formed(3, INTACT);
        VoterSet before = voters(cluster);
        cluster.drain(0);
        cluster.drain(1);
        cluster.awaitRest();
        assertThat(voters(cluster)).isEqualTo(before);

        cluster.stop(0);
        cluster.stop(1);
        assertThat(voters(cluster).members()).containsOnlyKeys(cluster.machine(2).node);

        cluster.world.machines().forEach(cluster.world::restart);
        assertThat(cluster.await(() -> voters(cluster).members().equals(before.members())))
                .isTrue();
    }

    @Test
    void aVoterThatReturnsCompletesAHandOverThatACrashHasInterrupted() {
        for (int left = 2; left >= 1; left--) {
            CalmCluster cluster = formed(3, INTACT);
            cluster.stop(0);
            cluster.drain(1);
            cluster.machine(1).terminate();
            int size = left;
            cluster.world.time.passUntil(() -> voters(cluster).members().size() == size);
            cluster.machine(1).kill();
            cluster.world.time.pass(Duration.ofSeconds(5));

            cluster.world.restart(cluster.machine(0));

            assertThat(cluster.await(() -> cluster.state()
                            .member(cluster.machine(1).node)
                            .orElseThrow()
                            .session()
                            .isEmpty()))
                    .as("the log accepts entries after a crash with %d voters", left)
                    .isTrue();
            assertThat(cluster.comesToServeWithout(1)).isTrue();
        }
    }

    @ParameterizedTest(name = "all but one of {0}, {1} ms apart")
    @CsvSource({"2, 0", "3, 0", "3, 1", "3, 200", "3, 700", "3, 35000", "5, 0", "5, 400", "5, 35000"})
    void withDrainOnStopTheLastMachineServesWhenAllOthersHaveStopped(int machines, int apart) {
        for (int last = 0; last < machines; last++) {
            assertThat(servesAfterStops(machines, last, apart, INTACT))
                    .as("machine %d", last)
                    .isTrue();
        }
        assertThat(servesAfterStops(machines, machines - 1, apart, VoterChangesSimulationTest::unannounced))
                .as("unannounced, only the single vote of two machines moves")
                .isEqualTo(machines == 2);
    }

    private static boolean servesAfterStops(int machines, int last, int apart, Mail mail) {
        CalmCluster cluster = drainingOnStop(machines, mail);
        int[] stopped = IntStream.range(0, machines).filter(n -> n != last).toArray();
        for (int number : stopped) {
            cluster.machine(number).terminate();
            cluster.world.time.pass(Duration.ofMillis(apart));
        }
        cluster.await(
                () -> IntStream.of(stopped).noneMatch(n -> cluster.machine(n).runs()));
        return cluster.comesToServeWithout(stopped);
    }

    @ParameterizedTest(name = "{0} of 3")
    @ValueSource(ints = {1, 3})
    void theStopOfOneOrOfAllIsQuickAndChangesNoVoters(int stopping) {
        for (int first = 0; first < 3; first++) {
            CalmCluster cluster = formed(3, INTACT);
            VoterSet before = voters(cluster);
            List<SimulatedMachine> stopped = new ArrayList<>();
            for (int i = 0; i < stopping; i++) {
                stopped.add(cluster.machine((first + i) % 3));
                stopped.getLast().terminate();
                cluster.world.time.pass(Duration.ofMillis(20));
            }
            // A holder serves for another 25 ms, and lists its connections 50 ms after the release.
            cluster.world.time.pass(stopping == 1 ? Duration.ofMillis(200) : Duration.ofMillis(2_100));
            assertThat(stopped).noneMatch(SimulatedMachine::runs);

            cluster.world.time.pass(Duration.ofSeconds(15));
            assertThat(voters(cluster)).isEqualTo(before);
        }
    }

    private static CalmCluster formed(int machines, Mail mail) {
        CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, mail);
        cluster.form(machines);
        return cluster;
    }

    private static CalmCluster drainingOnStop(int machines, Mail mail) {
        CalmCluster cluster = new CalmCluster(machines, FailoverProfile.BALANCED, mail);
        cluster.world.drainOnStop = true;
        cluster.form(machines);
        return cluster;
    }

    private static VoterSet voters(CalmCluster cluster) {
        return cluster.state().voters().orElseThrow();
    }
}
