package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.recovery.DefinitionRestorer;
import dev.quorumvip.agent.app.recovery.FormerVips;
import dev.quorumvip.agent.app.recovery.NewestDefinitions;
import dev.quorumvip.agent.app.recovery.NumberFloor;
import dev.quorumvip.agent.app.recovery.RecoveryProtocol;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.quorum.lease.ClockRate;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.Membership;
import dev.quorumvip.agent.storage.RecoveryRecord;
import dev.quorumvip.agent.storage.RecoveryRecord.NextNode;
import dev.quorumvip.agent.storage.SavedDefinitions;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.agent.storage.VoterPromises;
import dev.quorumvip.agent.storage.WaitingWrite;
import dev.quorumvip.api.SavedVips;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Connects {@link RecoveryProtocol} to this node's lifecycle and data directory. Use it on the agent's loop. */
final class NodeRecovery implements RecoveryProtocol.Host {
    /** Clients poll the status, and reading the log may take 100 ms. */
    private static final Duration READ_AGAIN = Duration.ofSeconds(1);

    private final AgentParts parts;
    private final AgentLoop loop;
    private final AgentConfig config;
    private final DataDirectory data;
    private final NodeLifecycle node;
    private final RecoveryProtocol protocol;
    private final NewestDefinitions newest;
    private final long startedAt;
    private final Executor writer = singleThread("recovery");
    private @Nullable CompletableFuture<Optional<SavedDefinitions>> reading;
    private long readAt;
    private Optional<SavedDefinitions> lastRead = Optional.empty();

    NodeRecovery(AgentParts parts, AgentConfig config, DataDirectory data, NodeLifecycle node) {
        this.parts = parts;
        this.loop = parts.loop();
        this.config = config;
        this.data = data;
        this.node = node;
        this.startedAt = loop.now();
        this.protocol = new RecoveryProtocol(
                parts.self(),
                parts.address(),
                loop,
                parts.outbox(),
                data.recovery().value(),
                this);
        this.newest = new NewestDefinitions(
                parts.self(),
                parts.labels(),
                data.raftDirectory(),
                data::savedDefinitions,
                singleThread("definitions"));
    }

    /** Its thread exists only while there is work. */
    private static Executor singleThread(String name) {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name).daemon().factory());
    }

    RecoveryProtocol protocol() {
        return protocol;
    }

    NewestDefinitions newest() {
        return newest;
    }

    /** What this node still has to do as the successor of one that has recovered or rejoined. */
    Optional<NextNode> pending() {
        return protocol.record()
                .flatMap(RecoveryRecord::next)
                .filter(next -> next.former() != parts.self().value());
    }

    /** See {@link NumberFloor}. */
    Optional<Long> numberFloor() {
        return protocol.record().flatMap(NumberFloor::of);
    }

    /** Where the definitions that a rejoining node gives up are saved. Any thread may call it. */
    Optional<SavedVips> saved(NextNode next) {
        return FormerVips.describe(data.path(), new NodeId(next.former()), next.definitions());
    }

    /** Whether that cluster was founded by a recovery. */
    boolean isRecovered(UUID clusterId) {
        return protocol.record()
                .filter(known -> known.successor().id().equals(clusterId))
                .isPresent();
    }

    /** This node has become a member. */
    void joined(UUID clusterId, ClusterMember member) {
        member.onLeaderView(view -> newest.save(clusterId, view));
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

    /** Why this node holds nothing and what to do, if its cluster was replaced. */
    Optional<String> advice() {
        return protocol.replacedBy()
                .map(
                        by -> "this node's cluster was replaced by 'quorumvip recover' on " + by.founder()
                                + ", so this node holds no VIPs: run 'quorumvip recover --rejoin' here to join the new cluster");
    }

    /** The newest definitions on disk, as they were a second ago at most. */
    CompletableFuture<Optional<SavedDefinitions>> readDefinitions() {
        Optional<Membership> membership = node.membership();
        if (membership.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        CompletableFuture<Optional<SavedDefinitions>> read = reading;
        if (read == null || (read.isDone() && loop.now() - readAt > READ_AGAIN.toNanos())) {
            read = newest.read(membership.get());
            reading = read;
            readAt = loop.now();
            loop.whenDone(read, (saved, failure) -> lastRead = failure == null ? saved : lastRead);
        }
        return read;
    }

    @Override
    public Optional<SavedDefinitions> definitions() {
        var unused = readDefinitions();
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

    /** Whether no majority has answered for that long, nor does now. */
    boolean lacksQuorumFor(Duration span) {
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
        long given = data.voterPromises().value().orElse(VoterPromises.NONE).maxPromiseNanos();
        return Duration.ofNanos(
                ClockRate.stretch(Math.max(given, parts.fence().plan().promise().toNanos())));
    }

    @Override
    public void retire() {
        node.retire();
        if (config.awaitFounding()) {
            restartOnceWritten();
        }
    }

    /** The agent starts again as a new node. */
    void restartOnceWritten() {
        var unused = protocol.onDisk().thenRun(node::restart);
    }

    @Override
    public void write(RecoveryRecord record, Runnable then) {
        writer.execute(() -> {
            try {
                WaitingWrite.run(
                        data.path(), loop::running, () -> data.recovery().write(record));
                loop.deliver(then);
            } catch (StorageException e) {
                if (loop.running()) {
                    node.fault("the data directory cannot be written", e);
                }
            }
        });
    }

    /** Runs {@code then} on another thread, once all records that were passed to {@link #write} are on disk. */
    void afterWrites(Runnable then) {
        writer.execute(then);
    }
}
