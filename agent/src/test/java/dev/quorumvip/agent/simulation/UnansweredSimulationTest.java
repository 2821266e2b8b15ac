package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.placement.AnswerBook;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Switch ports that drop the frames of a VIP, as port security does. Machine 0 holds the VIP at first, and preempts. */
@ExtendWith(NoLogging.class)
class UnansweredSimulationTest {
    private static final Duration NOTICED = Duration.ofSeconds(20);

    @ParameterizedTest(name = "{0} machines")
    @ValueSource(ints = {2, 3})
    void theVipGoesWhereItIsAnsweredAndStaysThere(int machines) {
        CalmCluster cluster = cluster(machines, sighted -> true);
        secure(cluster, 0);
        cluster.world.time.pass(NOTICED);
        assertThat(cluster.clientReaches()).isTrue();

        long grants = cluster.world.grants();
        cluster.machine(0).kill();
        cluster.world.restart(cluster.machine(0));
        cluster.world.time.pass(AnswerBook.RETRY_AFTER.plus(NOTICED));
        assertThat(cluster.world.grants()).isEqualTo(grants);
        assertThat(findings(cluster)).containsExactly("STANDBY_UNABLE");

        cluster.world.segment.securedPorts.clear();
        cluster.world.raft.append(List.of(new Command.MoveVip(VipWishes.name(0), cluster.machine(0).node)));
        cluster.world.time.pass(NOTICED);
        assertThat(cluster.holder()).isZero();
        assertThat(findings(cluster)).isEmpty();
    }

    @Test
    void aVipThatIsAnsweredNowhereRestsAndIsCriticalUntilAPortIsCorrected() {
        CalmCluster cluster = cluster(3, sighted -> true);
        long grants = cluster.world.grants();
        secure(cluster, 0, 1, 2);
        cluster.world.time.pass(AnswerBook.RETRY_AFTER);
        assertThat(cluster.world.grants()).isEqualTo(grants + 2);
        assertThat(findings(cluster)).contains("VIP_UNANSWERED");

        cluster.world.segment.securedPorts.remove(cluster.machine(0));
        cluster.world.time.pass(NOTICED.multipliedBy(4));
        assertThat(cluster.clientReaches()).isTrue();
        assertThat(findings(cluster)).doesNotContain("VIP_UNANSWERED");
    }

    @Test
    void theFindingEndsWithTheFirstAnswer() {
        CalmCluster cluster = cluster(2, sighted -> true);
        secure(cluster, 0, 1);
        cluster.world.time.pass(NOTICED.multipliedBy(2));
        assertThat(findings(cluster)).contains("VIP_UNANSWERED");

        cluster.world.segment.securedPorts.clear();
        cluster.world.time.pass(NOTICED);
        assertThat(findings(cluster)).doesNotContain("VIP_UNANSWERED");
    }

    @Test
    void sabotageWithoutReportsOfSilenceLeavesTheVipUnreachable() {
        CalmCluster cluster = cluster(3, Message.Sighted::answered);
        secure(cluster, 0);
        cluster.world.time.pass(NOTICED.multipliedBy(2));
        assertThat(cluster.clientReaches()).isFalse();
    }

    @ParameterizedTest(name = "sabotage, answers are not reported: {0}")
    @ValueSource(booleans = {false, true})
    void oneObserversSilenceMovesNothingWhileTheOtherGetsAnswers(boolean sabotage) {
        CalmCluster cluster = cluster(3, sighted -> !(sabotage && sighted.answered()));
        long grants = cluster.world.grants();
        cluster.world.segment.deafPorts.add(cluster.machine(1));
        cluster.world.time.pass(NOTICED.multipliedBy(3));
        assertThat(cluster.world.grants() > grants).isEqualTo(sabotage);
    }

    @Test
    void silenceMeansNothingWhereMembersNeverHearEachOther() {
        CalmCluster cluster = new CalmCluster(3, FailoverProfile.BALANCED, Optional::of);
        cluster.world.segment.separate();
        cluster.world.machines().forEach(cluster.world.segment::failPort);
        cluster.form(3);
        long grants = cluster.world.grants();
        cluster.world.time.pass(NOTICED.multipliedBy(3));
        assertThat(cluster.world.grants()).isEqualTo(grants);
        assertThat(findings(cluster)).containsExactly("VIP_REACH_UNKNOWN");
    }

    private static CalmCluster cluster(int machines, Predicate<Message.Sighted> arrives) {
        CalmCluster cluster = new CalmCluster(
                machines,
                FailoverProfile.BALANCED,
                message -> Optional.of(message)
                        .filter(any -> !(message instanceof Message.Sighted sighted) || arrives.test(sighted)));
        cluster.world.segment.separate();
        cluster.form(machines);
        cluster.prefer(0, List.of());
        cluster.world.time.pass(NOTICED);
        assertThat(cluster.holder()).isZero();
        return cluster;
    }

    private static void secure(CalmCluster cluster, int... numbers) {
        IntStream.of(numbers).mapToObj(cluster::machine).forEach(cluster.world.segment.securedPorts::add);
    }

    private static List<String> findings(CalmCluster cluster) {
        return CalmCluster.findings(cluster.views().getFirst());
    }
}
