package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.Recording;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Agents stop, pause and die: only what a failed holder had moves. {@link DualStackIT} has every kind of fault. */
@Tag("smoke")
class FailoverIT extends SharedClusterFixture {
    private static final Duration PAUSE = Duration.ofSeconds(10);

    @Test
    void pausedHolderLosesTheVipAndDoesNotServeItWhenItResumes() throws Exception {
        for (int round = 1; round <= DefaultLeaseIT.ROUNDS; round++) {
            Node holder = holder();
            Instant at = Instant.now();
            Fault.PAUSE.inject(cluster, holder);
            Node successor = awaitMovedFrom(holder);
            Thread.sleep(
                    Math.max(0, Duration.between(Instant.now(), at.plus(PAUSE)).toMillis()));
            Instant resumed = Instant.now();
            Fault.PAUSE.mend(cluster, holder);
            awaitAllReady();
            assertUninterrupted(successor, resumed);
            assertThat(hasAddress(holder)).isFalse();
        }
    }

    @Test
    @Tag("thorough")
    void agentsAreRestartedWithAnotherSecretOneAfterTheOther() throws Exception {
        Instant at = Instant.now();
        Files.writeString(cluster.directory().resolve("cluster.secret"), "another secret, from now on");
        for (Node node : nodes()) {
            awaitTrue(node + " has noticed", () -> hasNoticed(node));
        }
        for (Node node : nodes()) {
            Fault.TERMINATE.inject(cluster, node);
            // The other two have a quorum, whichever secrets they started with.
            cluster.awaitAccepted(() -> rest(allBut(node).getFirst()).putVip(cidr()));
            Fault.TERMINATE.mend(cluster, node);
            awaitAllReady();
        }
        assertThat(rest(holder())
                        .get("/v1/events?follow=false&vip=default")
                        .json()
                        .path("events"))
                .filteredOn(event -> event.path("type").asText().equals("transition"))
                .filteredOn(event -> Instant.parse(event.path("at").asText()).isAfter(at))
                .extracting(event -> event.path("reason").asText())
                .containsOnly("NODE_STOPPING");
    }

    private boolean hasNoticed(Node node) {
        try {
            return Files.readString(cluster.log(node)).contains("both secrets are accepted");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void terminatedHolderHandsOverAndRejoins() {
        for (int round = 1; round <= DefaultLeaseIT.ROUNDS; round++) {
            Node holder = holder();
            Fault.TERMINATE.inject(cluster, holder);
            Node successor = awaitMovedFrom(holder);
            assertCameTo(successor, "NODE_STOPPING");
            OptionalInt exit = cluster.agent(holder).awaitEnd(PATIENCE);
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
        for (int round = 1; round <= DefaultLeaseIT.ROUNDS; round++) {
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
        for (int round = 1; round <= DefaultLeaseIT.ROUNDS; round++) {
            Node holder = holder();
            Node leader = cluster.awaitPresent(
                    "leadership leaves the holder " + holder,
                    () -> leaderSeenBy(holder).filter(node -> !node.equals(holder)));
            Instant at = Instant.now();
            Fault.KILL.inject(cluster, leader);
            awaitTrue(
                    "a new leader",
                    () -> leaderSeenBy(holder)
                            .filter(next -> !next.equals(leader))
                            .isPresent());
            awaitTrue(
                    "the dead leader's session has expired",
                    () -> rest(holder)
                            .members()
                            .anyMatch(member -> member.path("name").asText().equals(leader.name())
                                    && member.path("session").asText().equals("NONE")));
            assertNotNoticed(holder, at);
            Fault.KILL.mend(cluster, leader);
            awaitAllReady();
        }
    }

    private void assertNotNoticed(Node holder, Instant since) {
        Instant until = Instant.now();
        awaitServed(until.plus(WireProbe.ECHO_PATIENCE));
        Recording recording = probe.recording(since, until);
        RecordingVerdict verdict = new RecordingVerdict(recording);
        assertThat(verdict.holdings()).extracting(RecordingVerdict.Holding::mac).containsExactly(holder.mac());
        assertThat(verdict.lostEchoes()).as("echo requests without a reply").isZero();
    }
}
