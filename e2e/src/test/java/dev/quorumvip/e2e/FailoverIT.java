package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.Recording;
import dev.quorumvip.e2e.probe.Verdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each fault of the holder: another node answers within 3 s, and never do two. */
class FailoverIT extends SharedClusterFixture {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    /** The default profile's: who waits for it to run out takes longer, and who was told of the release does not wait. */
    private static final Duration LEASE = Duration.ofMillis(500);

    /**
     * How often each of it happens: once, or as the system property {@code failover.rounds} says, with which {@code bin/test --all}
     * asks for more. For hundreds of faults there is {@code bin/soak}.
     */
    int rounds() {
        return Integer.getInteger("failover.rounds", 1);
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"KILL", "UNPLUG", "LINK_DOWN", "CUT_OFF", "MUTE"})
    void anotherNodeAnswersSoon(Fault fault) throws Exception {
        for (int round = 1; round <= rounds(); round++) {
            Node holder = holder();
            Instant at = Instant.now();
            fault.inject(cluster, holder);
            Node successor = awaitMovedFrom(holder, SERVED_AGAIN);
            assertThat(outageSince(at).duration())
                    .as("outage of round %d, %s of %s", round, fault, holder)
                    .isLessThanOrEqualTo(SERVED_AGAIN);
            fault.mend(cluster, holder);
            awaitAllReady();
            assertThat(holder())
                    .as("round %d: the mended node takes nothing away", round)
                    .isEqualTo(successor);
        }
    }

    @Test
    void pausedHolderLosesTheVipAndDoesNotServeItWhenItResumes() throws Exception {
        for (int round = 1; round <= rounds(); round++) {
            Node holder = holder();
            Instant at = Instant.now();
            Fault.PAUSE.inject(cluster, holder);
            Node successor = awaitMovedFrom(holder, SERVED_AGAIN);
            assertThat(outageSince(at).duration()).isLessThanOrEqualTo(SERVED_AGAIN);
            Thread.sleep(
                    Math.max(0, Duration.between(Instant.now(), at.plus(PAUSE)).toMillis()));
            Instant resumed = Instant.now();
            Fault.PAUSE.mend(cluster, holder);
            awaitAllReady();
            assertThat(outageSince(resumed).duration()).isLessThan(unlessBusy(Duration.ofMillis(500)));
            assertThat(holder()).isEqualTo(successor);
            assertThat(hasAddress(holder)).isFalse();
        }
    }

    @Test
    @Tag("thorough")
    void agentsAreRestartedWithAnotherSecretOneAfterTheOther() throws Exception {
        Instant at = Instant.now();
        Files.writeString(cluster.directory().resolve("cluster.secret"), "another secret, from now on");
        for (Node node : nodes()) {
            awaitTrue(node + " has noticed", READY, () -> hasNoticed(node));
        }
        for (Node node : nodes()) {
            Fault.TERMINATE.inject(cluster, node);
            assertThat(rest(allBut(node).getFirst()).putVip(cidr()).status())
                    .as("the other two have a quorum, whichever secrets they started with")
                    .isEqualTo(202);
            Fault.TERMINATE.mend(cluster, node);
            awaitAllReady();
        }
        Duration outage = outageSince(at).duration();
        System.out.printf("longest outage during the change of the secret: %d ms%n", outage.toMillis());
        assertThat(outage).as("outage").isLessThan(unlessBusy(LEASE));
    }

    private boolean hasNoticed(Node node) {
        try {
            return Files.readString(cluster.log(node)).contains("both secrets are accepted");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void terminatedHolderHandsOverAtOnceAndRejoins() {
        for (int round = 1; round <= rounds(); round++) {
            Node holder = holder();
            Instant at = Instant.now();
            Fault.TERMINATE.inject(cluster, holder);
            Node successor = awaitMovedFrom(holder, SERVED_AGAIN);
            assertThat(outageSince(at).duration()).as("outage").isLessThan(unlessBusy(LEASE));
            OptionalInt exit = cluster.agent(holder).awaitEnd(Duration.ofSeconds(15));
            assertThat(exit).as("the exit code after SIGTERM").isPresent();
            assertThat(exit.orElseThrow()).isZero();
            assertThat(hasAddress(holder)).isFalse();
            Fault.TERMINATE.mend(cluster, holder);
            awaitAllReady();
            assertThat(holder()).isEqualTo(successor);
        }
    }

    @Test
    void restartOfANodeThatHoldsNothingIsNotNoticed() throws Exception {
        for (int round = 1; round <= rounds(); round++) {
            Node holder = holder();
            Node other = allBut(holder).getFirst();
            Instant at = Instant.now();
            Fault.TERMINATE.inject(cluster, other);
            Fault.TERMINATE.mend(cluster, other);
            awaitAllReady();
            assertNotNoticed(holder, at);
            assertThat(cluster.agent(other).output())
                    .as("it knows that it is a member")
                    .doesNotContain("asking to join", "belongs to a cluster");
        }
    }

    @Test
    void deathOfTheLeaderMovesNoVipThatAnotherNodeHolds() throws Exception {
        for (int round = 1; round <= rounds(); round++) {
            Node holder = holder();
            awaitTrue(
                    "leadership leaves the holder " + holder,
                    READY,
                    () -> leaderSeenBy(holder)
                            .filter(leader -> !leader.equals(holder))
                            .isPresent());
            Node leader = leaderSeenBy(holder).orElseThrow();
            Instant at = Instant.now();
            Fault.KILL.inject(cluster, leader);
            awaitTrue(
                    "a new leader",
                    READY,
                    () -> leaderSeenBy(holder)
                            .filter(next -> !next.equals(leader))
                            .isPresent());
            Thread.sleep(1_000); // the promises made to the dead leader run out, and its session expires, in this time
            assertNotNoticed(holder, at);
            Fault.KILL.mend(cluster, leader);
            awaitAllReady();
        }
    }

    private void assertNotNoticed(Node holder, Instant since) throws InterruptedException {
        Instant until = Instant.now();
        Thread.sleep(WireProbe.ECHO_PATIENCE.toMillis());
        Recording recording = probe.recording(since, until);
        Verdict verdict = new Verdict(recording);
        assertThat(verdict.holdings()).extracting(Verdict.Holding::mac).containsExactly(holder.mac());
        assertThat(verdict.lostEchoes()).as("echo requests without a reply").isZero();
    }
}
