package dev.quorumvip.agent.quorum.founding;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.renewal;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.JoinVerdict;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Outgoing;
import dev.quorumvip.agent.testkit.ScriptedJournal;
import dev.quorumvip.api.MembershipState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** D looks for a cluster. */
class ClusterBootstrapTest {
    private static final Duration ASK_AGAIN = Duration.ofMillis(250);
    private static final VoterSet VOTERS = voters(3, A, B, C);
    private static final UUID OWN = new UUID(3, 3);

    private final LoopBench bench = new LoopBench();
    private final Outgoing outbox = new Outgoing();
    private final List<String> ended = new ArrayList<>();
    private final ClusterBootstrap.Owner owner = new ClusterBootstrap.Owner() {
        @Override
        public boolean mayFound() {
            return true;
        }

        @Override
        public void found(UUID clusterId) {
            ended.add("found " + clusterId);
        }

        @Override
        public boolean joined(UUID clusterId, VoterSet voters) {
            ended.add("joined " + clusterId + " " + voters.version());
            return true;
        }
    };
    private final ClusterBootstrap bootstrap = new ClusterBootstrap(
            D, "d", address(D), Optional.empty(), false, bench.loop, outbox, new ScriptedJournal(), owner);

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void asksAllContactsUntilItIsAccepted() {
        bench.run(() -> bootstrap.join(List.of(address(A), address(B))));
        assertThat(bootstrap.state()).isEqualTo(MembershipState.JOINING);
        assertThat(outbox.take())
                .containsExactly(
                        new Outgoing.Sent(address(A), new Message.Join(D, "d", address(D))),
                        new Outgoing.Sent(address(B), new Message.Join(D, "d", address(D))));
        bench.advance(ASK_AGAIN.minusMillis(1));
        assertThat(outbox.take()).isEmpty();
        bench.advance(Duration.ofMillis(1));
        assertThat(outbox.take()).hasSize(2);
        receive(A, accepted(D));
        assertThat(ended).containsExactly("joined " + CLUSTER + " v3");
        bench.advance(ASK_AGAIN.multipliedBy(4));
        assertThat(outbox.take()).isEmpty();
    }

    @Test
    void doesNothingUntilItGetsAnInstruction() {
        ClusterBootstrap still = new ClusterBootstrap(
                D, "d", address(D), Optional.of(C), true, bench.loop, outbox, new ScriptedJournal(), owner);
        bench.run(() -> still.received(A, address(A), new Message.Beacon(CLUSTER, VOTERS)));
        bench.run(() -> still.received(A, address(A), renewal(A, 1, true)));
        bench.advance(ClusterBootstrap.LISTEN.multipliedBy(3));
        assertThat(still.state()).isEqualTo(MembershipState.UNFORMED);
        assertThat(still.waitingFor()).isEqualTo(Diagnostic.Awaits.INSTRUCTION);
        assertThat(outbox.take()).as("it asks nobody").isEmpty();
        assertThat(ended).as("and founds nothing").isEmpty();
        bench.run(() -> still.received(B, address(B), new Message.Join(B, "b", address(B))));
        assertThat(outbox.take(Message.JoinReply.class))
                .extracting(Message.JoinReply::verdict)
                .containsExactly(JoinVerdict.NOT_YET);

        bench.run(() -> still.join(List.of(address(A))));
        assertThat(outbox.take(Message.Join.class))
                .as("and says who it was")
                .containsExactly(new Message.Join(D, "d", address(D), Optional.of(C)));
        bench.run(() -> still.received(A, address(A), accepted(D)));
        assertThat(ended).containsExactly("joined " + CLUSTER + " v3");
    }

    @Test
    void blamesNeitherNetworkNorSecretWhileAMemberAnswers() {
        bench.run(() -> bootstrap.join(List.of(address(A))));
        receive(A, new Message.AskLevel(CLUSTER, FeatureLevel.NEWEST));
        assertThat(bootstrap.waitingFor()).isEqualTo(Diagnostic.Awaits.WRITES);

        bench.advance(Duration.ofSeconds(3));
        assertThat(bootstrap.waitingFor()).isInstanceOf(Diagnostic.NotAdmitted.class);
    }

    @Test
    void blamesNeitherNetworkNorSecretWhileAMajorityOfTheInitialPeersAnswers() {
        List<ClusterAddress> peers = List.of(address(A), address(B), address(D));
        bench.run(() -> bootstrap.foundWithPeers(
                new FoundingMachine(D, address(D), peers, FoundingRecord.EMPTY, new Random(1))));
        assertThat(bootstrap.waitingFor()).isEqualTo(Diagnostic.Awaits.INITIAL_PEERS);

        receive(A, new Message.Founding.Hello(A, address(A)));
        assertThat(bootstrap.waitingFor()).isEqualTo(Diagnostic.Awaits.WRITES);
    }

    @Test
    void joinsOnlyOnce() {
        bench.run(() -> bootstrap.join(List.of(address(A))));
        receive(A, accepted(D));
        receive(B, accepted(D));
        assertThat(ended).hasSize(1);
    }

    @Test
    void keepsAskingAfterARefusalAndShowsTheReason() {
        bench.run(() -> bootstrap.join(List.of(address(A))));
        outbox.take();
        receive(
                A,
                new Message.JoinReply(D, JoinVerdict.REFUSED, Optional.empty(), Optional.empty(), "the name is taken"));
        assertThat(bootstrap.waitingFor())
                .isEqualTo(new Diagnostic.NotAdmitted(List.of(address(A)), true, Optional.of("the name is taken")));
        bench.advance(ASK_AGAIN);
        assertThat(outbox.takeAddressees(Message.Join.class)).containsExactly(address(A));
        assertThat(ended).isEmpty();
    }

    @Test
    void ignoresAnswersToOthersAndIncompleteAnswers() {
        bench.run(() -> bootstrap.join(List.of(address(A))));
        receive(A, accepted(C));
        receive(A, new Message.JoinReply(D, JoinVerdict.ACCEPTED, Optional.empty(), Optional.of(VOTERS), ""));
        receive(A, new Message.JoinReply(D, JoinVerdict.ACCEPTED, Optional.of(CLUSTER), Optional.empty(), ""));
        assertThat(ended).isEmpty();
    }

    @Test
    void foundsAloneOnlyAfterItListenedForACluster() {
        bench.run(() -> bootstrap.foundAlone(OWN));
        assertThat(bootstrap.state()).isEqualTo(MembershipState.FORMING);
        bench.advance(ClusterBootstrap.LISTEN.minusMillis(1));
        assertThat(ended).isEmpty();
        bench.advance(Duration.ofMillis(1));
        assertThat(ended).containsExactly("found " + OWN);
    }

    @Test
    void joinsAClusterThatContactsIt() {
        bench.run(() -> bootstrap.foundAlone(OWN));
        bench.advance(Duration.ofSeconds(1));
        receive(A, new Message.Beacon(CLUSTER, VOTERS));
        assertThat(outbox.takeAddressees(Message.Join.class)).containsExactly(address(A), address(B), address(C));
        bench.advance(ClusterBootstrap.LISTEN.multipliedBy(3));
        assertThat(ended).isEmpty();
        receive(A, accepted(D));
        assertThat(ended).containsExactly("joined " + CLUSTER + " v3");
    }

    @Test
    void doesNotFoundAfterAnyMessageOfACluster() {
        bench.run(() -> bootstrap.foundAlone(OWN));
        receive(B, renewal(B, 1, true));
        bench.advance(ClusterBootstrap.LISTEN);
        assertThat(ended).isEmpty();
        assertThat(outbox.takeAddressees(Message.Join.class)).contains(address(B));
    }

    @Test
    void doesNotAskItself() {
        bench.run(() -> bootstrap.join(List.of(address(D), address(A))));
        assertThat(outbox.takeAddressees(Message.Join.class)).containsExactly(address(A));
    }

    @Test
    void refusesJoiningNodesWithoutACluster() {
        bench.run(() -> bootstrap.foundAlone(OWN));
        receive(B, new Message.Join(B, "b", address(B)));
        List<Outgoing.Sent> sent = outbox.take();
        assertThat(sent).extracting(Outgoing.Sent::to).containsExactly(address(B));
        assertThat(((Message.JoinReply) sent.getFirst().message()).verdict()).isEqualTo(JoinVerdict.NOT_YET);
        bench.advance(ClusterBootstrap.LISTEN);
        assertThat(ended).as("a node that has no cluster either is no cluster").containsExactly("found " + OWN);
    }

    @Test
    void doesNothingAfterStop() {
        bench.run(() -> {
            bootstrap.foundAlone(OWN);
            bootstrap.join(List.of(address(A)));
            bootstrap.stop();
        });
        outbox.take();
        bench.advance(ClusterBootstrap.LISTEN.multipliedBy(2));
        receive(A, accepted(D));
        assertThat(outbox.take()).isEmpty();
        assertThat(ended).isEmpty();
    }

    private void receive(NodeId sender, Message message) {
        bench.run(() -> bootstrap.received(sender, address(sender), message));
    }

    private static Message accepted(NodeId node) {
        return new Message.JoinReply(node, JoinVerdict.ACCEPTED, Optional.of(CLUSTER), Optional.of(VOTERS), "");
    }
}
