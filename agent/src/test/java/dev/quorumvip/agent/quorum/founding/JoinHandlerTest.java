package dev.quorumvip.agent.quorum.founding;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.JoinVerdict;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Outgoing;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class JoinHandlerTest {
    private static final Message.Join JOIN = new Message.Join(D, "d", address(D));

    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final Outgoing outbox = new Outgoing();
    private final Map<SessionId, Long> promised = new HashMap<>();
    private final JoinHandler handler = new JoinHandler(
            CLUSTER,
            bench.loop,
            outbox,
            log,
            () -> voters(3, A, B, C),
            () -> log.state().members().values().stream().collect(Collectors.toMap(Member::id, Member::address)),
            () -> log.applied().state().level(),
            session -> promised.containsKey(session) ? OptionalLong.of(promised.get(session)) : OptionalLong.empty());

    @BeforeEach
    void found() {
        Sample.found(log);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void acceptsANodeOnceItIsCommitted() {
        join(JOIN);
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.AddMember(D, "d", address(D)));
        assertThat(outbox.take()).isEmpty();
        log.commit();
        settle();
        assertThat(outbox.take())
                .containsExactly(new Outgoing.Sent(
                        address(D),
                        new Message.JoinReply(
                                D, JoinVerdict.ACCEPTED, Optional.of(CLUSTER), Optional.of(voters(3, A, B, C)), "")));
    }

    @Test
    void warnsOfANodeThatKeepsAskingAndNeverAnswers() {
        for (int second = 0; second <= 3; second++) {
            assertThat(bench.ask(handler::blocked)).isEmpty();
            bench.run(() -> handler.handle(JOIN));
            bench.advance(Duration.ofSeconds(1));
        }
        assertThat(bench.ask(handler::blocked)).containsExactly(new Diagnostic.JoinBlocked("d", address(D)));

        bench.advance(Duration.ofSeconds(3));
        assertThat(bench.ask(handler::blocked)).isEmpty();
    }

    @Test
    void replacesTheEarlierIdentityOfANode() {
        join(new Message.Join(D, "b", address(D), Optional.of(B)));
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.SucceedMember(D, "b", address(D), B));
        log.commit();
        settle();
        assertThat(onlyReply().verdict()).as("though the name was B's").isEqualTo(JoinVerdict.ACCEPTED);
    }

    /** The data directory was copied: a node that takes a new identity ends the old one, but this one continues. */
    @Test
    void acceptsACopyBesideTheOriginalNode() {
        SessionId its = new SessionId(B, 4);
        log.append(new Command.OpenSession(its));
        promised.put(its, 100L);
        Message.Join copy = new Message.Join(D, "d", address(D), Optional.of(B));
        join(copy);
        assertThat(onlyReply().verdict()).as("it may have ended just now").isEqualTo(JoinVerdict.NOT_YET);
        join(copy);
        assertThat(onlyReply().verdict()).isEqualTo(JoinVerdict.NOT_YET);
        assertThat(log.takeProposed()).isEmpty();

        promised.put(its, 200L);
        join(copy);
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.AddMember(D, "d", address(D)));
    }

    @Test
    void replacesTheEarlierIdentityAfterItsSessionHasEnded() {
        SessionId its = new SessionId(B, 4);
        log.append(new Command.OpenSession(its));
        promised.put(its, 100L);
        Message.Join moved = new Message.Join(D, "b", address(D), Optional.of(B));
        join(moved);
        assertThat(onlyReply().verdict()).isEqualTo(JoinVerdict.NOT_YET);
        promised.clear();
        join(moved);
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.SucceedMember(D, "b", address(D), B));
    }

    @Test
    void sendsANodeWithAnEarlierIdentityToTheVoters() {
        ScriptedConsensus none = new ScriptedConsensus();
        JoinHandler spare = new JoinHandler(
                CLUSTER,
                bench.loop,
                outbox,
                none,
                () -> voters(3, A, B, C),
                Map::of,
                () -> log.applied().state().level(),
                session -> OptionalLong.empty());
        bench.run(() -> spare.handle(new Message.Join(D, "b", address(D), Optional.of(B))));
        outbox.take();
        bench.run(() -> spare.levelAnswered(D, FeatureLevel.NEWEST));
        assertThat(outbox.take())
                .containsExactly(new Outgoing.Sent(address(D), new Message.Beacon(CLUSTER, voters(3, A, B, C))));
        assertThat(none.takeProposed()).isEmpty();
    }

    @Test
    void proposesOnceForSeveralRequests() {
        join(JOIN);
        join(JOIN);
        assertThat(log.takeOnlyProposal()).hasSize(1);
        log.commit();
        settle();
        assertThat(outbox.take()).hasSize(1);
        join(JOIN);
        log.commit();
        settle();
        assertThat(outbox.take(Message.JoinReply.class))
                .as("a member that asks again is told again")
                .extracting(Message.JoinReply::verdict)
                .containsExactly(JoinVerdict.ACCEPTED);
    }

    @Test
    void answersNotYetWithoutAQuorum() {
        join(JOIN);
        log.fail();
        settle();
        Message.JoinReply reply = onlyReply();
        assertThat(reply.verdict()).isEqualTo(JoinVerdict.NOT_YET);
        assertThat(reply.clusterId()).isEmpty();
        assertThat(reply.detail()).contains("no quorum");
        log.takeProposed();
        join(JOIN);
        assertThat(log.takeProposed()).as("and proposes again when asked again").hasSize(1);
    }

    @Test
    void explainsThatTheNameIsTaken() {
        join(new Message.Join(D, "b", address(D)));
        log.commit();
        settle();
        Message.JoinReply reply = onlyReply();
        assertThat(reply.verdict()).isEqualTo(JoinVerdict.REFUSED);
        assertThat(reply.detail()).contains("'b'", "--node-name");
        assertThat(reply.clusterId()).isEmpty();
        assertThat(reply.voters()).isEmpty();
    }

    @Test
    void explainsThatTheNodeWasRemoved() {
        log.append(new Command.AddMember(D, "d", address(D)));
        log.append(new Command.StartRemoval(D), new Command.DropMember(D));
        join(JOIN);
        log.commit();
        settle();
        Message.JoinReply reply = onlyReply();
        assertThat(reply.verdict()).isEqualTo(JoinVerdict.REFUSED);
        assertThat(reply.detail()).contains("removed", "data directory");
    }

    @Test
    void sendsTheVotersToARemovedNode() {
        join(JOIN);
        log.refuse(RefusalCause.MEMBER_REMOVED);
        settle();
        assertThat(outbox.take(Message.Beacon.class)).containsExactly(new Message.Beacon(CLUSTER, voters(3, A, B, C)));
    }

    @ParameterizedTest
    @EnumSource(RefusalCause.class)
    void explainsEveryRefusal(RefusalCause cause) {
        join(JOIN);
        log.refuse(cause);
        settle();
        Message.JoinReply reply = onlyReply();
        assertThat(reply.verdict()).isEqualTo(JoinVerdict.REFUSED);
        assertThat(reply.detail()).isNotBlank();
    }

    @Test
    void asksAJoiningNodeForItsFeatureLevel() {
        bench.run(() -> handler.handle(JOIN));
        assertThat(log.takeProposed()).isEmpty();
        assertThat(outbox.take())
                .containsExactly(new Outgoing.Sent(address(D), new Message.AskLevel(CLUSTER, FeatureLevel.NEWEST)));
        bench.run(() -> handler.levelAnswered(D, FeatureLevel.NEWEST));
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.AddMember(D, "d", address(D)));
    }

    @Test
    void refusesAnAgentOfThePreviousRelease() {
        bench.run(() -> handler.handle(JOIN));
        bench.run(() -> handler.levelAnswered(D, FeatureLevel.BASE));
        assertThat(log.takeProposed()).isEmpty();
        Message.JoinReply reply = onlyReply();
        assertThat(reply.verdict()).isEqualTo(JoinVerdict.REFUSED);
        assertThat(reply.detail()).contains("feature level " + FeatureLevel.NEWEST, "supports only level 5", "Install");
    }

    @Test
    void requestsThatCameTogetherGetOneQuestion() {
        for (int i = 0; i < 20; i++) {
            bench.run(() -> handler.handle(JOIN));
        }
        assertThat(outbox.take())
                .containsExactly(new Outgoing.Sent(address(D), new Message.AskLevel(CLUSTER, FeatureLevel.NEWEST)));
    }

    @Test
    void aFullClusterRefusesNewNodesButNotMembersAndTheirSuccessors() {
        fillTo(JoinHandler.MOST_MEMBERS);
        join(JOIN);
        assertThat(log.takeProposed()).isEmpty();
        Message.JoinReply reply = onlyReply();
        assertThat(reply.verdict()).isEqualTo(JoinVerdict.REFUSED);
        assertThat(reply.detail()).contains("the limit is 200", "agent.nodeSelector");

        join(new Message.Join(B, "b", address(B)));
        join(new Message.Join(D, "c", address(C)));
        join(new Message.Join(new NodeId(77), "a", address(D), Optional.of(A)));
        assertThat(log.takeProposed()).hasSize(3);
    }

    @Test
    void theLastPlaceIsGivenOnce() {
        fillTo(JoinHandler.MOST_MEMBERS - 1);
        join(JOIN);
        join(new Message.Join(new NodeId(77), "e", ClusterAddress.parse("10.9.1.1:8800")));
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.AddMember(D, "d", address(D)));
        assertThat(onlyReply().verdict()).isEqualTo(JoinVerdict.NOT_YET);
    }

    private void fillTo(int members) {
        for (int i = log.state().members().size(); i < members; i++) {
            log.append(new Command.AddMember(
                    new NodeId(1_000 + i), "m" + i, ClusterAddress.parse("10.9.0." + i + ":8800")));
        }
    }

    private void join(Message.Join join) {
        bench.run(() -> handler.handle(join));
        outbox.take(Message.AskLevel.class);
        bench.run(() -> handler.levelAnswered(join.node(), FeatureLevel.NEWEST));
    }

    private void settle() {
        bench.run(() -> {});
    }

    private Message.JoinReply onlyReply() {
        List<Message.JoinReply> replies = outbox.take(Message.JoinReply.class);
        assertThat(replies).hasSize(1);
        return replies.getFirst();
    }
}
