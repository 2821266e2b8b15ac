package dev.quorumvip.agent.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.DefinitionNumber;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.VipConflict;
import dev.quorumvip.agent.quorum.nodes.ReportKind;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ConflictBookTest {
    private static final NodeId A = new NodeId(1);
    private static final NodeId B = new NodeId(2);
    private static final InetAddress IP = InetAddress.ofLiteral("192.0.2.50");
    private static final MacAddress STRANGER = MacAddress.parse("02:00:00:00:00:99");
    private static final MacAddress OTHER = MacAddress.parse("02:00:00:00:00:98");

    private boolean served = true;
    private final ConflictBook book = new ConflictBook(vip -> served);
    private ClusterState state = ClusterState.unfounded();
    private long now = Long.MAX_VALUE - 5;

    ConflictBookTest() {
        commit(new Command.Found(new UUID(1, 1), A, "a", ClusterAddress.parse("192.0.2.1:8800")));
        commit(new Command.AddMember(B, "b", ClusterAddress.parse("192.0.2.2:8800")));
        commit(new Command.OpenSession(new SessionId(A, 1)));
        commit(new Command.OpenSession(new SessionId(B, 1)));
        commit(new Command.SetVip("web", VipDefinition.of(VipAddress.parse("192.0.2.50/24"))));
        commit(new Command.Assign("web", new SessionId(B, 1), TransitionReason.FIRST_ASSIGNMENT, 1));
        book.begin(now);
    }

    @Test
    void tellsTheLogOnceOfAConflict() {
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        assertThat(commands()).containsExactly(report(conflict(STRANGER, ConflictKind.WHILE_HELD, B)));
        commitAll();
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        assertThat(commands()).isEmpty();
    }

    @Test
    void theHoldersWordComesFirst() {
        hear(A, OTHER, ConflictKind.SEEN_BY_WITNESS);
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        assertThat(commands()).containsExactly(report(conflict(STRANGER, ConflictKind.WHILE_HELD, B)));
    }

    @Test
    void whoDoesNotKnowOfTheLastMoveDoesNotAccuseTheHolder() {
        commit(new Command.DescribeMember(B, new TreeMap<>(), List.of(OTHER)));
        hear(A, OTHER, ConflictKind.SEEN_BY_WITNESS);
        assertThat(commands()).isEmpty();
        hear(B, OTHER, ConflictKind.WHILE_HELD);
        assertThat(commands()).as("it knows best").containsExactly(report(conflict(OTHER, ConflictKind.WHILE_HELD, B)));
    }

    @Test
    void whatIsKnownIsNoNewsFromAnother() {
        hear(B, OTHER, ConflictKind.SEEN_BY_WITNESS);
        commitAll();
        hear(A, OTHER, ConflictKind.SEEN_BY_WITNESS);
        pass(ConflictBook.CHANGE_INTERVAL);
        hear(A, OTHER, ConflictKind.SEEN_BY_WITNESS);
        book.heard(B, "web", Optional.empty(), now);
        assertThat(commands()).isEmpty();
        book.heard(A, "web", Optional.empty(), now);
        assertThat(commands()).containsExactly(over());
    }

    @Test
    void itIsOverWhenNobodyTellsOfItAnyMore() {
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        commitAll();
        pass(ReportKind.LIFETIME.plusNanos(1));
        assertThat(commands()).containsExactly(over());
        commitAll();
        assertThat(commands()).isEmpty();
    }

    @Test
    void itIsOverAtOnceWhenWhoToldOfItSaysSoHoweverNewTheLeader() {
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        commitAll();
        book.begin(now);
        book.heard(A, "web", Optional.empty(), now);
        assertThat(commands()).as("another than who told of it").isEmpty();
        book.heard(B, "web", Optional.empty(), now);
        assertThat(commands()).containsExactly(over());
    }

    @Test
    void anotherIsNewsAtOnceWhereTheFormerIsOver() {
        hear(B, STRANGER, ConflictKind.SEEN_BY_WITNESS);
        commitAll();
        hear(A, OTHER, ConflictKind.SEEN_BY_WITNESS);
        assertThat(commands()).isEmpty();
        book.heard(B, "web", Optional.empty(), now);
        assertThat(commands()).containsExactly(report(conflict(OTHER, ConflictKind.SEEN_BY_WITNESS, A)));
    }

    @Test
    void aNewLeaderWaitsForWhatItIsTold() {
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        commitAll();
        book.begin(now);
        assertThat(commands()).isEmpty();
        pass(ReportKind.LIFETIME);
        assertThat(commands()).isEmpty();
        pass(Duration.ofNanos(1));
        assertThat(commands()).containsExactly(over());
    }

    @Test
    void aStrangerThatChangesItsFaceIsLoggedOnceEachInterval() {
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        commitAll();
        hear(B, OTHER, ConflictKind.WHILE_HELD);
        assertThat(commands()).isEmpty();
        pass(ConflictBook.CHANGE_INTERVAL);
        hear(B, OTHER, ConflictKind.WHILE_HELD);
        assertThat(commands()).containsExactly(report(conflict(OTHER, ConflictKind.WHILE_HELD, B)));
    }

    @Test
    void whatWasBeforeAClaimIsOverWhenTheVipIsBound() {
        hear(B, STRANGER, ConflictKind.BEFORE_CLAIM);
        commitAll();
        assertThat(state.vip("web").orElseThrow().conflict()).isPresent();
        pass(ReportKind.LIFETIME.multipliedBy(2));
        assertThat(commands()).as("nobody has to repeat it").isEmpty();
        commit(new Command.RecordClaim("web", new GrantNumber(1)));
        assertThat(state.vip("web").orElseThrow().conflict()).isEmpty();
        hear(B, STRANGER, ConflictKind.BEFORE_CLAIM);
        assertThat(commands()).as("late").isEmpty();
    }

    @Test
    void afterARestartOfTheWholeClusterAnAnsweredProbeCountsUntilTheVipIsSeenInService() {
        commit(new Command.RecordClaim("web", new GrantNumber(1)));
        served = false;
        hear(B, STRANGER, ConflictKind.BEFORE_CLAIM);
        assertThat(commands()).containsExactly(report(conflict(STRANGER, ConflictKind.BEFORE_CLAIM, B)));
        commitAll();
        assertThat(commands()).isEmpty();
        served = true;
        assertThat(commands()).containsExactly(over());
    }

    @Test
    void claimedAllTheSameItIsTheHoldersConflictFromThenOn() {
        hear(B, STRANGER, ConflictKind.BEFORE_CLAIM);
        commitAll();
        hear(B, STRANGER, ConflictKind.WHILE_HELD);
        assertThat(commands()).containsExactly(report(conflict(STRANGER, ConflictKind.WHILE_HELD, B)));
    }

    @Test
    void whatIsNotTheVipsIsNoConflictOfIt() {
        book.heard(
                B,
                "web",
                Optional.of(new Claimant(InetAddress.ofLiteral("192.0.2.51"), 1, ConflictKind.WHILE_HELD)),
                now);
        book.heard(B, "no-such", Optional.of(new Claimant(IP, 1, ConflictKind.WHILE_HELD)), now);
        assertThat(commands()).isEmpty();
    }

    private void hear(NodeId node, MacAddress mac, ConflictKind kind) {
        book.heard(node, "web", Optional.of(new Claimant(IP, mac.bits(), kind)), now);
    }

    private void pass(Duration span) {
        now += span.toNanos();
    }

    private List<Command> commands() {
        return book.commands(state, now, 77);
    }

    private void commitAll() {
        commands().forEach(this::commit);
    }

    private void commit(Command command) {
        ClusterState.Applied applied = state.apply(command);
        assertThat(applied.outcome().accepted()).as("%s", command).isTrue();
        state = applied.state();
    }

    private static VipConflict conflict(MacAddress mac, ConflictKind kind, NodeId reporter) {
        return new VipConflict(IP, mac, kind, reporter, 77);
    }

    private static Command report(VipConflict conflict) {
        return new Command.ReportConflict("web", new DefinitionNumber(1), Optional.of(conflict));
    }

    private static Command over() {
        return new Command.ReportConflict("web", new DefinitionNumber(1), Optional.empty());
    }
}
