package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lease.ClockRate;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.recovery.DefinitionRestorer;
import dev.quorumvip.agent.quorum.recovery.MemberSurvey;
import dev.quorumvip.agent.quorum.recovery.NumberFloor;
import dev.quorumvip.agent.quorum.recovery.RecoveryProtocol;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import dev.quorumvip.agent.runtime.AgentLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Connects {@link RecoveryProtocol} to this node's lifecycle and disk. Use it on the agent's loop. */
public final class NodeRecovery implements RecoveryProtocol.Host {
    /** Clients poll the status, and reading the log may take 100 ms. */
    private static final Duration READ_AGAIN = Duration.ofSeconds(1);

    private static final Duration STALE = Duration.ofSeconds(10);

    private final NodeParts parts;
    private final AgentLoop loop;
    private final NodeSettings config;
    private final NodeHost host;
    private final LifecycleMachine<?> node;
    private final RecoveryProtocol protocol;

    private final long startedAt;

    private @Nullable CompletableFuture<Optional<SavedDefinitions>> reading;
    private long readAt;
    private long readIndex;
    private Optional<SavedDefinitions> lastRead = Optional.empty();

    NodeRecovery(NodeParts parts, NodeSettings config, NodeHost host, LifecycleMachine<?> node) {
        this.parts = parts;
        this.loop = parts.loop();
        this.config = config;
        this.host = host;
        this.node = node;
        this.startedAt = loop.now();
        this.protocol =
                new RecoveryProtocol(parts.self(), parts.address(), loop, parts.outbox(), host.recovery(), this);
    }

    public RecoveryProtocol protocol() {
        return protocol;
    }

    /** What this node still has to do as the successor of one that has recovered or rejoined. */
    public Optional<NextNode> pending() {
        return protocol.record()
                .flatMap(RecoveryRecord::next)
                .filter(next -> next.former() != parts.self().value());
    }

    /** See {@link NumberFloor}. */
    Optional<Long> numberFloor() {
        return protocol.record().flatMap(NumberFloor::of);
    }

    /** Whether that cluster was founded by a recovery. */
    public boolean isRecovered(UUID clusterId) {
        return protocol.record()
                .filter(known -> known.successor().id().equals(clusterId))
                .isPresent();
    }

    /** This node has become a member. */
    void joined() {
        pending()
                .ifPresent(next -> new DefinitionRestorer(
                                parts.self(),
                                loop,
                                parts.consensus(),
                                next,
                                () -> protocol.replacedBy().isEmpty() && !node.isRemoved(),
                                protocol::finished)
                        .start());
    }

    /** The newest definitions on disk, as they were a second ago at most. */
    public CompletableFuture<Optional<SavedDefinitions>> readDefinitions() {
        Optional<Membership> membership = node.membership();
        if (membership.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<SavedDefinitions>> read = reading;
        if (read == null || (read.isDone() && loop.now() - readAt > READ_AGAIN.toNanos())) {
            read = host.readDefinitions(membership.get());
            reading = read;
            readAt = loop.now();
            readIndex = parts.consensus().applied().index();
            loop.whenDone(read, (saved, failure) -> lastRead = failure == null ? saved : lastRead);
        }
        return read;
    }

    @Override
    public Optional<SavedDefinitions> definitions() {
        // Members ask all the time while there is no quorum, and then the log hardly changes.
        if (reading == null
                || parts.consensus().applied().index() != readIndex
                || loop.now() - readAt > STALE.toNanos()) {
            var unused = readDefinitions();
        }
        return lastRead;
    }

    @Override
    public Optional<UUID> clusterId() {
        return node.clusterId();
    }

    @Override
    public boolean wasRemoved() {
        return node.isRemoved();
    }

    @Override
    public boolean hasQuorum() {
        return lease().filter(lease -> lease.validAt(loop.now())).isPresent();
    }

    @Override
    public boolean lacksLeader() {
        return voters().filter(known -> known.contains(parts.self())).isPresent()
                && parts.consensus().leadership().leader() == null;
    }

    @Override
    public Duration slowestSync() {
        return parts.consensus().slowestSync();
    }

    @Override
    public boolean raftPortsAreOpen() {
        return host.raftPortsAreOpen();
    }

    @Override
    public SurveyProbes probes() {
        return host.probes();
    }

    @Override
    public void askState(ClusterAddress member) {
        var unused = node.askState(member);
    }

    @Override
    public boolean isLost(ClusterAddress member) {
        return node.stateAt(member).filter(answer -> answer.state().isLost()).isPresent();
    }

    /** Whether this is the new node of a machine whose cluster was replaced, and it waits for an instruction. */
    public boolean awaitsRejoin() {
        return node.clusterId().isEmpty()
                && protocol.record().isPresent()
                && pending().isEmpty();
    }

    /** Instructs a node that {@link #awaitsRejoin} to join the surveyed successor. Completes with the reason for a refusal. */
    public CompletableFuture<Optional<Denial>> joinSuccessor(MemberSurvey survey) {
        Optional<Denial> refusal = protocol.refusalToRejoin(survey);
        return refusal.isPresent()
                ? CompletableFuture.completedFuture(refusal)
                : node.instruct(new Instruction.Join(
                        List.of(protocol.record().orElseThrow().successor().founder())));
    }

    /** Whether no majority has answered for that long, nor does now. */
    public boolean lacksQuorumFor(Duration span) {
        long now = loop.now();
        long since = lease().map(lease -> lease.sinceConfirmedSend(now)).orElse(Long.MAX_VALUE);
        return !hasQuorum() && Math.min(since, now - startedAt) >= span.toNanos();
    }

    private Optional<SessionLease> lease() {
        return node.cluster().map(member -> member.session().lease());
    }

    @Override
    public Optional<VoterSet> voters() {
        return node.cluster().map(member -> member.session().voters());
    }

    @Override
    public List<ClusterAddress> contacts() {
        return node.membership().map(Membership::contacts).orElse(List.of()).stream()
                .map(ClusterAddress::parse)
                .toList();
    }

    @Override
    public Duration longestLease() {
        long given = host.longestPromiseNanos();
        return Duration.ofNanos(
                ClockRate.stretch(Math.max(given, parts.promise().toNanos())));
    }

    @Override
    public void retire() {
        node.retire();
        if (config.awaitFounding()) {
            restartOnceWritten();
        }
    }

    /** The agent starts again as a new node. */
    public void restartOnceWritten() {
        var unused = protocol.onDisk().thenRun(host::restart);
    }

    @Override
    public void write(RecoveryRecord record, Runnable then) {
        host.write(record, then);
    }
}
