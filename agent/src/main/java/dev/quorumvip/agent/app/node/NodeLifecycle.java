package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.LiveConfig;
import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.member.ClusterStatusReport.View;
import dev.quorumvip.agent.app.recovery.RetirementNotices;
import dev.quorumvip.agent.linux.connection.LinuxConnectionTable;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.net.SocketConnector;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.quorum.founding.ClusterBootstrap;
import dev.quorumvip.agent.quorum.founding.FoundingMachine;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.founding.InstructionHandler;
import dev.quorumvip.agent.quorum.founding.InstructionHandler.Standing;
import dev.quorumvip.agent.raft.SwitchedConsensus;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.FaultHandler;
import dev.quorumvip.agent.runtime.MemberNames;
import dev.quorumvip.agent.runtime.MemberNames.Named;
import dev.quorumvip.agent.storage.BoundRecord;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.FoundingPromise;
import dev.quorumvip.agent.storage.Membership;
import dev.quorumvip.agent.storage.RecoveryRecord;
import dev.quorumvip.agent.storage.RecoveryRecord.NextNode;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.MembershipState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings this node into its cluster, and knows whether it is in none yet, in one, or removed from it.
 *
 * <ol>
 *   <li>Without a record of a cluster, {@link ClusterBootstrap} looks for one or founds one.
 *   <li>When the cluster is known, that is recorded on disk and the Raft peer starts.
 *   <li>When the voters are known too, {@link ClusterMember} takes over.
 *   <li>When the cluster removes this node, it gives up all VIPs and records that it was removed.
 *   <li>When a recovery replaces the cluster, it does the same; {@link NodeRecovery} keeps the record.
 * </ol>
 *
 * <p>All methods but {@link #resume} run on the agent's loop.
 */
final class NodeLifecycle implements ClusterBootstrap.Owner, ClusterMember.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

    /** How often to try to change the name: another node may give it up, or the feature level may rise. */
    private static final Duration NAME_AGAIN = Duration.ofSeconds(10);

    /** Lets the answer to the request that causes a restart reach its client. */
    private static final Duration BEFORE_RESTART = Duration.ofMillis(250);

    private final AgentParts parts;
    private final LiveConfig live;
    private final AgentConfig config;
    private final DataDirectory data;
    private final RandomGenerator random;
    private final ClusterAddress address;
    private final EventLog events = new EventLog(EventLog.CAPACITY);
    private final RaftPeerSupervisor raft;
    private final ClusterPort port;
    private final FaultHandler faults;
    private final NodeStatusReport status;
    private final AgentLoop loop;
    private final ClusterBootstrap joining;
    private final InstructionHandler instructions;
    private final NodeRecovery recovery;
    private final CompletableFuture<Void> restart = new CompletableFuture<>();
    private @Nullable Membership membership;
    private volatile @Nullable ClusterMember cluster;
    private Optional<VoterSet> votersHeard = Optional.empty();
    private boolean removed;
    private boolean stopping;
    private boolean warnedOfOtherCluster;

    NodeLifecycle(
            AgentParts parts,
            SwitchedConsensus consensus,
            LiveConfig live,
            DataDirectory data,
            RandomGenerator random,
            ClusterPort port,
            FaultHandler faults,
            Instant startedAt) {
        this.parts = parts;
        this.live = live;
        this.config = live.started();
        this.data = data;
        this.random = random;
        this.address = parts.address();
        this.port = port;
        this.faults = faults;
        this.loop = parts.loop();
        this.recovery = new NodeRecovery(parts, config, data, this);
        this.status = new NodeStatusReport(parts, config, startedAt, this);
        this.raft = new RaftPeerSupervisor(
                parts,
                config,
                data.raftDirectory(),
                port,
                consensus,
                faults,
                events,
                status::view,
                this::consensusMoved,
                this::becomeNewRaftPeer);
        this.joining = new ClusterBootstrap(
                parts.self(),
                config.nodeName(),
                address,
                data.former(),
                config.awaitFounding(),
                loop,
                parts.outbox(),
                parts.journal(),
                this);
        this.instructions = new InstructionHandler(
                address,
                config.awaitFounding(),
                NodeDirectory.told(data),
                parts.journal(),
                new InstructionHandler.Way() {
                    @Override
                    public void found(List<ClusterAddress> peers) {
                        if (!stopping) {
                            joining.foundWithPeers(founding(peers));
                        }
                    }

                    @Override
                    public void join(List<ClusterAddress> members) {
                        if (!stopping) {
                            joining.join(members);
                        }
                    }
                });
    }

    /**
     * Starts the Raft peer if this node is a member already. That takes longest, so it overlaps with the rest of the agent's
     * start. Call it before the loop starts.
     */
    void resume() {
        data.membership().value().ifPresent(known -> {
            membership = known;
            removed = recovery.protocol().retires(known.clusterId());
            if (!removed && foundingDelay().isEmpty()) {
                startRaft(known);
            }
        });
    }

    /** The founder of a recovered cluster waits until no lease of the lost one can be valid. */
    private Optional<Duration> foundingDelay() {
        return recovery.pending().filter(NextNode::founds).map(next -> Duration.ofNanos(next.waitNanos()));
    }

    private void startRaft(Membership now) {
        if (!removed) {
            // A recovered cluster starts with the VIPs of the lost one, and not with those of the configuration.
            raft.start(
                    now,
                    recovery.isRecovered(now.clusterId()) ? new TreeMap<>() : config.foundingVips(),
                    recovery.numberFloor());
        }
    }

    /** Looks for this node's cluster, or gets it into one as its configuration says. Call it first on the loop. */
    void begin() {
        Membership known = membership;
        recovery.protocol().start();
        if (removed) {
            recovery.advice().ifPresent(LOG::error);
        } else if (known != null) {
            foundingDelay().ifPresent(delay -> loop.after(delay, () -> startRaft(Objects.requireNonNull(membership))));
            lookForVoters(contacts(known));
        } else if (recovery.pending().isPresent()) {
            joining.join(List.of(
                    recovery.protocol().record().orElseThrow().successor().founder()));
        } else if (config.awaitFounding()) {
            instructions.resume();
        } else if (!config.initialPeers().isEmpty()) {
            joining.foundWithPeers(founding(config.initialPeers()));
        } else if (!config.join().isEmpty()) {
            joining.join(config.join());
        } else {
            joining.foundAlone(UUID.randomUUID());
        }
    }

    /** What this node needs to found a cluster with these peers, including its earlier promises. */
    private FoundingMachine founding(List<ClusterAddress> peers) {
        String text = data.foundingPromise().value().map(FoundingPromise::text).orElse("");
        return new FoundingMachine(parts.self(), address, peers, FoundingRecord.parse(text), random);
    }

    /** Runs {@code work} once, when this node is ready or soon after. */
    void whenReady(Runnable work) {
        if (status.readiness().ready()) {
            work.run();
        } else {
            loop.after(LOOK_AGAIN, () -> whenReady(work));
        }
    }

    /** See {@link InstructionHandler#instruct}. */
    CompletableFuture<Optional<InstructionHandler.Refusal>> instruct(Instruction instruction) {
        return instructions.instruct(instruction, standing());
    }

    private Standing standing() {
        Membership known = membership;
        if (removed) {
            return new Standing.Removed();
        }
        if (known != null) {
            return new Standing.Member(known.clusterId());
        }
        return new Standing.InNoCluster();
    }

    void received(NodeId sender, ClusterAddress from, Message message) {
        if (sender.equals(parts.self()) || recovery.protocol().received(sender, from, message) || removed) {
            return;
        }
        Membership known = membership;
        if (message instanceof Message.AskLevel ask
                && (known == null || known.clusterId().equals(ask.clusterId()))) {
            port.levelSeen(ask.level());
        }
        if (known == null) {
            joining.received(sender, from, message);
            return;
        }
        ClusterMember member = cluster;
        switch (message) {
            case Message.InCluster other
            when !other.clusterId().equals(known.clusterId()) -> strangeCluster(sender, from);
            case Message.InCluster inside when member != null -> member.received(sender, from, inside);
            case Message.InCluster inside -> beforeVotersAreKnown(sender, from, inside);
            case Message.Join join when member != null -> member.knock(join);
            case Message.JoinReply reply -> joining.received(sender, from, reply);
            case Message.Founding founding
            when member != null ->
                parts.outbox()
                        .send(
                                from,
                                new Message.Beacon(
                                        known.clusterId(), member.session().voters()));
            case Message.Join early -> {}
            case Message.Founding early -> {}
            case Message.Recovery handled -> {}
        }
    }

    /** Removes all VIPs from this node and gives them back to the cluster. Completes when that is in the log. */
    CompletableFuture<Void> stop() {
        stopping = true;
        joining.stop();
        if (cluster == null) {
            parts.hooks().stop();
            return CompletableFuture.completedFuture(null);
        }
        return cluster.stop().whenComplete((done, failure) -> {
            Membership known = membership;
            if (known != null && parts.consensus().hasLeftGroup()) {
                // Otherwise the next process would start the peer that has left, and find that out only after seconds.
                parts.journal().membership(withNewRaftPeer(known), () -> {});
            }
        });
    }

    private static Membership withNewRaftPeer(Membership known) {
        return new Membership(known.clusterId(), known.contacts(), known.raftIncarnation() + 1, known.removed());
    }

    /** @param health the results of this node's health checks */
    ControlPlane controlPlane(Supplier<HealthReport> health) {
        return new LoopControlPlane(parts, status, health, events, this);
    }

    LoopRecoveryPlane recoveryPlane() {
        return new LoopRecoveryPlane(parts, recovery, config.iface().isNone());
    }

    /** Why this node holds nothing and what to do, if a recovery has replaced its cluster. */
    Optional<String> recoveryAdvice() {
        return recovery.advice();
    }

    /** Completes when the agent has to be closed and started again, as a new node. */
    CompletableFuture<Void> restartWanted() {
        return restart;
    }

    /** Asks for a restart, once all writes to the data directory have ended. This node must have retired. */
    void restart() {
        raft.afterStop(() -> recovery.afterWrites(
                () -> loop.deliver(() -> loop.after(BEFORE_RESTART, () -> restart.complete(null)))));
    }

    /** A recovery has replaced this node's cluster: removes all VIPs, and stops voting. */
    void retire() {
        ClusterMember member = cluster;
        Membership known = membership;
        if (member != null && known != null) {
            member.received(parts.self(), address, RetirementNotices.removal(known.clusterId(), parts.self(), address));
        }
        removed = true;
        joining.stop();
        raft.stop();
        if (!config.awaitFounding()
                && recovery.protocol().record().flatMap(RecoveryRecord::next).isEmpty()) {
            recovery.advice().ifPresent(LOG::error);
        }
    }

    LiveConfig live() {
        return live;
    }

    boolean isRemoved() {
        return removed;
    }

    Optional<Membership> membership() {
        return Optional.ofNullable(membership);
    }

    MembershipState state() {
        if (removed) {
            return MembershipState.REMOVED;
        }
        if (cluster != null) {
            return MembershipState.MEMBER;
        }
        if (foundingDelay().isPresent()) {
            return MembershipState.FORMING;
        }
        // A founder that is alone in its cluster has no other node to ask and reads its own log.
        return membership != null && joining.state() == MembershipState.UNFORMED
                ? MembershipState.JOINING
                : joining.state();
    }

    /** Why this node is not in a cluster yet, as a text for users. */
    String waitingFor() {
        return foundingDelay().isPresent()
                ? "is completing 'quorumvip recover', and creates the new cluster when all leases of the old cluster "
                        + "have expired"
                : joining.waitingFor();
    }

    /** Whether this node only waits for time to pass before it creates a recovered cluster. */
    boolean awaitsOldLeases() {
        return foundingDelay().isPresent();
    }

    Optional<ClusterMember> cluster() {
        return Optional.ofNullable(cluster);
    }

    List<String> portWarnings() {
        return port.warnings();
    }

    /** Whether this node's Raft peer runs. */
    boolean raftRuns() {
        return raft.running();
    }

    Optional<UUID> clusterId() {
        return Optional.ofNullable(membership).map(Membership::clusterId);
    }

    @Override
    public void found(UUID clusterId) {
        belong(new Membership(clusterId, List.of(address.toString()), 1, false));
    }

    @Override
    public boolean joined(UUID clusterId, VoterSet voters) {
        if (recovery.protocol().retires(clusterId)
                || (membership != null && !membership.clusterId().equals(clusterId))) {
            return false;
        }
        votersHeard = Optional.of(voters);
        if (membership == null) {
            belong(new Membership(clusterId, contacts(voters), 1, false));
        } else {
            settleIn(voters);
        }
        return true;
    }

    private void belong(Membership now) {
        membership = now;
        parts.journal().membership(now, () -> {
            LOG.atInfo().addKeyValue("cluster", now.clusterId()).log("this node belongs to a cluster");
            startRaft(now);
            votersHeard.ifPresentOrElse(this::settleIn, () -> lookForVoters(List.of()));
        });
    }

    /** Looks for the cluster's voters, in this node's own log and by asking the given members. */
    private void lookForVoters(List<ClusterAddress> members) {
        if (members.stream().anyMatch(m -> !m.equals(address))) {
            joining.join(members);
        }
        pollOwnLog();
    }

    private void pollOwnLog() {
        if (cluster == null && !stopping && !removed) {
            parts.consensus()
                    .applied()
                    .state()
                    .voters()
                    .ifPresentOrElse(this::settleIn, () -> loop.after(LOOK_AGAIN, this::pollOwnLog));
        }
    }

    private void settleIn(VoterSet voters) {
        Membership known = membership;
        if (cluster != null || known == null || stopping || removed) {
            return;
        }
        joining.stop();
        ClusterMember inside = new ClusterMember(known.clusterId(), voters, parts, this);
        cluster = inside;
        voterSetLearned(voters);
        recovery.joined(known.clusterId(), inside);
        inside.onLeaderView(NodeLifecycle::learnNames);
        inside.start();
        inside.watchConnections(new LinuxConnectionTable(), data.bound().value().orElse(BoundRecord.NONE));
        inside.watchPorts(new SocketConnector(address.ip()), raft::running);
        consensusMoved();
        watchOwnName();
    }

    /**
     * Changes this node's name in the cluster if its configuration has a new one. A node without a replica of the log
     * sends its name after each start, when it asks for the voters.
     */
    private void watchOwnName() {
        ClusterState state = parts.consensus().applied().state();
        String name = config.nodeName();
        if (state.member(parts.self()).filter(me -> me.canBeCalled(name, state)).isPresent()) {
            var unused = parts.consensus().propose(List.of(new Command.AddMember(parts.self(), name, address)));
        }
        loop.after(NAME_AGAIN, this::watchOwnName);
    }

    /**
     * Answers lease messages before this node knows the cluster's voters: it may be one, has to keep its promises, and
     * can give new ones.
     */
    private void beforeVotersAreKnown(NodeId sender, ClusterAddress from, Message.InCluster message) {
        switch (message) {
            case Message.AskLevel ask -> joining.received(sender, from, ask);
            case Message.Beacon beacon -> settleIn(beacon.voters());
            case Message.Close close ->
                parts.leaseVoter()
                        .close(
                                close,
                                (reply, due) ->
                                        loop.at(due, () -> parts.outbox().send(from, reply)));
            case Message.Settle settle ->
                parts.leaseVoter().settle(settle, reply -> parts.outbox().send(from, reply));
            default -> {}
        }
    }

    private void strangeCluster(NodeId sender, ClusterAddress from) {
        parts.metrics().datagramDropped("other_cluster");
        if (!warnedOfOtherCluster) {
            warnedOfOtherCluster = true;
            LOG.atWarn()
                    .addKeyValue("node", sender)
                    .addKeyValue("address", from)
                    .log("an agent of another cluster with the same secret sends datagrams to this node. They "
                            + "are dropped. Give each cluster its own secret");
        }
    }

    private void consensusMoved() {
        parts.metrics()
                .leadership(
                        parts.consensus().leadership().leading(),
                        parts.consensus().leadership().term());
        learnNames(parts.consensus().applied().state());
        if (cluster != null) {
            cluster.consensusMoved();
        }
    }

    /** Keeps the names in log lines current. */
    private static void learnNames(ClusterState state) {
        if (state.founded()) {
            MemberNames.update(state.members().values().stream()
                    .map(member -> new Named(
                            member.id(), member.name(), member.address().toString()))
                    .toList());
        }
    }

    private static void learnNames(View view) {
        MemberNames.update(view.members().stream()
                .map(member -> new Named(new NodeId(member.id()), member.name(), member.address()))
                .toList());
    }

    @Override
    public void voterSetLearned(VoterSet voters) {
        raft.useVoters(voters);
        Membership known = membership;
        if (known != null && !known.contacts().equals(contacts(voters))) {
            write(new Membership(known.clusterId(), contacts(voters), known.raftIncarnation(), known.removed()));
        }
        raft.watchOwnVote(voters);
    }

    /** Starts a new Raft peer with an empty log. A peer that has left the Raft group can return to it only so. */
    private void becomeNewRaftPeer() {
        Membership known = membership;
        if (known == null || removed || stopping) {
            return;
        }
        Membership next = withNewRaftPeer(known);
        LOG.atInfo().addKeyValue("incarnation", next.raftIncarnation()).log("restarting this node's Raft peer");
        recovery.newest().save(known.clusterId(), parts.consensus().applied());
        membership = next;
        parts.journal().membership(next, () -> startRaft(next));
    }

    private void write(Membership next) {
        membership = next;
        parts.journal().membership(next, () -> {});
    }

    private static List<String> contacts(VoterSet voters) {
        return voters.members().values().stream().map(ClusterAddress::toString).toList();
    }

    private static List<ClusterAddress> contacts(Membership known) {
        return known.contacts().stream().map(ClusterAddress::parse).toList();
    }

    // What happens to this node in its cluster.

    @Override
    public long raftIncarnation() {
        Membership known = membership;
        return known == null ? 1 : known.raftIncarnation();
    }

    @Override
    public void removed() {
        Membership known = membership;
        if (removed || known == null || recovery.protocol().retires(known.clusterId())) {
            return;
        }
        removed = true;
        LOG.error(
                "this node was removed from the cluster: it holds no VIPs. To join again, stop the agent and run 'quorumvip reset'");
        parts.journal()
                .membership(
                        new Membership(known.clusterId(), known.contacts(), known.raftIncarnation(), true), raft::stop);
    }

    @Override
    public void notThisNode(String why) {
        faults.fault(
                "this agent must not use the node identity that is stored in the data directory",
                AgentStartException.notThisNode(why, config.dataDir()));
    }

    @Override
    public void fault(String what, Throwable cause) {
        faults.fault(what, cause);
    }
}
