package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.cluster.RecoveredCluster;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.founding.ClusterBootstrap;
import dev.quorumvip.agent.quorum.founding.FirstEntries;
import dev.quorumvip.agent.quorum.founding.FoundingMachine;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.founding.InstructionHandler;
import dev.quorumvip.agent.quorum.founding.InstructionHandler.Standing;
import dev.quorumvip.agent.quorum.reach.PeerStates;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord.NextNode;
import dev.quorumvip.agent.quorum.recovery.RetirementNotices;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.api.MembershipState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this node's membership: not yet in a cluster, a member, or removed.
 *
 * <ol>
 *   <li>Without a record of a cluster, {@link ClusterBootstrap} looks for one or founds one.
 *   <li>When the cluster is known, that is recorded on disk and the Raft peer starts, after the {@link UpgradeGate}.
 *   <li>When the voters are known too, the {@link RunningMember} takes over.
 *   <li>When the cluster removes this node, it releases all VIPs and records the removal.
 *   <li>When a recovery replaces the cluster, it does the same; {@link NodeRecovery} keeps the record.
 *   <li>When its disk proves to be rolled back ({@link RollbackWatch}), it releases all VIPs and restarts as a new node.
 * </ol>
 *
 * <p>All methods but {@link #resume} run on the agent's loop.
 */
public final class LifecycleMachine<M extends RunningMember> implements ClusterBootstrap.Owner, RunningMember.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(LifecycleMachine.class);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

    /** How often to retry a rename: another node may free the name. */
    private static final Duration NAME_AGAIN = Duration.ofSeconds(10);

    /** How long the leader has to remove the peer of a former voter before that peer restarts by itself. */
    private static final Duration LEAVE_WITHIN = Duration.ofSeconds(3);

    private static final Duration REPORT_AGAIN = Duration.ofMillis(500);

    private final NodeParts parts;
    private final NodeSettings config;
    private final NodeHost host;
    private final NodeWiring<M> wiring;
    private final RandomGenerator random;
    private final ClusterAddress address;
    private final AgentLoop loop;
    private final ClusterBootstrap joining;
    private final InstructionHandler instructions;
    private final NodeRecovery recovery;
    private final UpgradeGate gate;
    private final NodeSecret secret;
    private final PeerStates peers = new PeerStates();
    private final StartGate startGate;
    private final RollbackRecovery rollbackRecovery;

    private @Nullable RollbackWatch rollbacks;
    private @Nullable Membership membership;
    private volatile @Nullable M cluster;
    private Optional<VoterSet> votersHeard = Optional.empty();
    private List<ClusterAddress> initialPeers;
    private boolean removed;
    private boolean stopping;
    private boolean raftRuns;
    private boolean watchesOwnVote;

    public LifecycleMachine(
            NodeParts parts, NodeSettings config, RandomGenerator random, NodeHost host, NodeWiring<M> wiring) {
        this.parts = parts;
        this.config = config;
        this.host = host;
        this.wiring = wiring;
        this.random = random;
        this.address = parts.address();
        this.loop = parts.loop();
        this.recovery = new NodeRecovery(parts, config, host, this);
        this.gate = new UpgradeGate(parts, recovery, () -> !stopping && !removed, this::gateOpened);
        this.startGate = new StartGate(loop);
        this.rollbackRecovery = new RollbackRecovery(parts, host, recovery);
        this.joining = new ClusterBootstrap(
                parts.self(),
                config.name(),
                address,
                host.former(),
                config.awaitFounding(),
                loop,
                parts.outbox(),
                parts.journal(),
                this);
        this.secret = new NodeSecret(parts, host.secrets(), this::isNew, at -> joining.heardCluster(List.of(at)));
        this.initialPeers = host.instruction()
                .filter(Instruction.Found.class::isInstance)
                .map(Instruction::addresses)
                .orElse(config.initialPeers());
        this.instructions = new InstructionHandler(
                address, config.awaitFounding(), host.instruction(), parts.journal(), new InstructionHandler.Way() {
                    @Override
                    public void found(List<ClusterAddress> peers) {
                        if (!stopping) {
                            foundWith(peers);
                        }
                    }

                    @Override
                    public void join(List<ClusterAddress> members) {
                        if (!stopping) {
                            LifecycleMachine.this.join(members);
                        }
                    }
                });
    }

    /**
     * Starts the Raft peer if this node is a member already. This is the slowest step, so it overlaps with the rest of startup.
     * Call before the loop starts.
     */
    public void resume() {
        host.membership().ifPresent(known -> {
            membership = known;
            startGate.close();
            removed = recovery.protocol().retires(known.clusterId());
            if (host.hasPassedUpgradeGate() || foundingDelay().isPresent()) {
                gate.skip();
            }
            if (!removed && foundingDelay().isEmpty()) {
                startRaft(known);
            }
        });
    }

    /** The founder of a recovered cluster waits until no lease of the lost one can be valid. */
    private Optional<Duration> foundingDelay() {
        return recovery.pending().filter(NextNode::founds).map(next -> Duration.ofNanos(next.waitNanos()));
    }

    private void gateOpened() {
        startRaft(Objects.requireNonNull(membership));
        votersHeard.ifPresent(this::settleIn);
    }

    private void startRaft(Membership now) {
        if (removed || !gate.isOpen()) {
            return;
        }
        // Only the first peer of the founder initializes a log. Its record names no other members until there are other
        // voters.
        boolean founds = now.raftIncarnation() == 1 && now.contacts().equals(List.of(address.toString()));
        if (founds && secret.mustGenerate() && !host.hasLog() && !recovery.isRecovered(now.clusterId())) {
            // Only now, because a founder without its membership record must still understand the initial peers.
            secret.generate(() -> startRaft(now));
            return;
        }
        raftRuns = false;
        host.startPeer(now, founds, () -> {
            raftRuns = true;
            if (founds) {
                proposeFirstEntries(now);
            }
            startGate.whenOpen(recovery.protocol()::watchOutages);
            consensusMoved();
        });
    }

    private void proposeFirstEntries(Membership now) {
        // A recovered cluster gets the level and the VIPs of the lost cluster, not the VIPs in the configuration.
        boolean recovered = recovery.isRecovered(now.clusterId());
        Command.Found found = new Command.Found(
                now.clusterId(),
                parts.self(),
                config.name(),
                address,
                recovery.numberFloor(),
                recovered ? Optional.empty() : Optional.of(FeatureLevel.NEWEST),
                recovered ? Optional.empty() : secret.handsOutTo(initialPeers));
        new FirstEntries(loop, parts.consensus(), found, recovered ? new TreeMap<>() : config.foundingVips()).propose();
    }

    private void stopRaft() {
        raftRuns = false;
        host.stopPeer();
    }

    /** Looks for this node's cluster, or founds or joins one as configured. Must be the first call on the loop. */
    public void begin() {
        Membership known = membership;
        recovery.protocol().start();
        if (removed) {
            logReplacement();
        } else if (known != null) {
            foundingDelay().ifPresent(delay -> loop.after(delay, () -> startRaft(Objects.requireNonNull(membership))));
            gate.await(known.clusterId(), contacts(known));
            watchRollbacks(known).resume(contacts(known));
            lookForVoters(contacts(known));
            secret.seek(contacts(known));
        } else if (recovery.pending().isPresent()) {
            join(List.of(recovery.protocol().record().orElseThrow().successor().founder()));
        } else if (predecessorsRollback().isPresent()) {
            RollbackRecord rollback = predecessorsRollback().get();
            join(rollback.contacts());
            reportUntilAdmitted(rollback);
        } else if (config.awaitFounding()) {
            instructions.resume();
        } else if (!config.initialPeers().isEmpty()) {
            foundWith(config.initialPeers());
        } else if (!config.join().isEmpty()) {
            join(config.join());
        } else {
            secret.seek(List.of());
            joining.foundAlone(host.newClusterId());
        }
    }

    private void join(List<ClusterAddress> members) {
        secret.seek(members);
        joining.join(members);
    }

    /** Restores this node's earlier promises. */
    private void foundWith(List<ClusterAddress> peers) {
        initialPeers = peers;
        secret.seek(peers);
        joining.foundWithPeers(new FoundingMachine(parts.self(), address, peers, host.foundingPromise(), random));
    }

    @Override
    public boolean mayFound() {
        return !secret.forbidsFounding();
    }

    /** Whether this node is in no cluster, and did not leave one by a recovery or a rollback. */
    private boolean isNew() {
        return membership == null
                && !stopping
                && recovery.pending().isEmpty()
                && predecessorsRollback().isEmpty();
    }

    public NodeSecret secret() {
        return secret;
    }

    private RollbackWatch watchRollbacks(Membership known) {
        RollbackWatch watch = new RollbackWatch(known.clusterId(), random.nextLong(), parts, host, this, startGate);
        rollbacks = watch;
        return watch;
    }

    private Optional<RollbackRecord> predecessorsRollback() {
        return host.rollback().filter(known -> host.former().equals(Optional.of(new NodeId(known.node()))));
    }

    /** Only one member is told, so that only one recovers the cluster if that is necessary. */
    private void reportUntilAdmitted(RollbackRecord rollback) {
        if (membership == null && !stopping) {
            parts.outbox().send(rollback.contacts().getFirst(), new Message.Recovery.RolledBack(rollback.clusterId()));
            loop.after(REPORT_AGAIN, () -> reportUntilAdmitted(rollback));
        }
    }

    /** See {@link InstructionHandler#instruct}. */
    public CompletableFuture<Optional<Denial>> instruct(Instruction instruction) {
        if (instruction instanceof Instruction.Join(List<ClusterAddress> members) && membership != null && !removed) {
            // The voters that this node knows may all be gone. Members answer with the current ones.
            members.forEach(member -> parts.outbox().send(member, new Message.Founding.Hello(parts.self(), address)));
        }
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

    public void received(NodeId sender, ClusterAddress from, Message message) {
        if (membership == null && secret.awaitsRedemption()) {
            return;
        }
        if (rollbacks != null && !removed && !sender.equals(parts.self())) {
            rollbacks.received(sender, from, message);
        }
        if (message instanceof Message.AskState(UUID asking)) {
            parts.outbox().send(from, new Message.StateReply(stateFor(asking)));
            return;
        } else if (message instanceof Message.StateReply(PeerState state)) {
            peers.answered(from, sender, state, loop.now());
            return;
        } else if (sender.equals(parts.self()) || recovery.protocol().received(sender, from, message) || removed) {
            return;
        }
        if (!gate.isOpen() && message instanceof Message.InCluster inside) {
            gate.received(from, inside);
        }
        Membership known = membership;
        if (known == null) {
            joining.received(sender, from, message);
            return;
        }
        M member = cluster;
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
            case Message.Recovery.RolledBack(UUID clusterId)
            when clusterId.equals(known.clusterId()) -> rollbackRecovery.reported(from);
            case Message.Recovery _, Message.Rotation _, Message.AskState _, Message.StateReply _ -> {}
        }
    }

    private PeerState stateFor(UUID asking) {
        Membership known = membership;
        if (removed) {
            return PeerState.REMOVED;
        } else if (known == null) {
            return state() == MembershipState.UNFORMED ? PeerState.AWAITING_FOUNDING : PeerState.NEW_NODE;
        } else if (!known.clusterId().equals(asking)) {
            return PeerState.OTHER_CLUSTER;
        } else if (stopping) {
            return PeerState.STOPPING;
        }
        return cluster == null || !raftRuns ? PeerState.STARTING : PeerState.MEMBER;
    }

    /** Asks the agent at an address for its state. Returns true if the agent has not been asked recently. */
    public boolean askState(ClusterAddress peer) {
        Membership known = membership;
        if (known == null || removed) {
            return false;
        }
        boolean first = !peers.wasAsked(peer, loop.now());
        if (peers.ask(peer, loop.now())) {
            parts.outbox().send(peer, new Message.AskState(known.clusterId()));
        }
        return first;
    }

    /** The recent answer to {@link #askState}. */
    public Optional<PeerStates.Answer> stateAt(ClusterAddress peer) {
        return peers.of(peer, loop.now());
    }

    /** Removes all VIPs from this node and releases them. Completes when the releases are committed. */
    public CompletableFuture<Void> stop() {
        stopping = true;
        joining.stop();
        M member = cluster;
        if (member == null) {
            wiring.stoppedOutside();
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        loop.whenDone(
                member.stop(),
                (done, failure) -> dropLogIfLeft(member, () -> {
                    if (failure == null) {
                        stopped.complete(null);
                    } else {
                        stopped.completeExceptionally(failure);
                    }
                }));
        RollbackWatch watch = Objects.requireNonNull(rollbacks);
        return stopped.thenCompose(done -> watch.stop());
    }

    /**
     * Discards the log of a peer that has left its group. Otherwise the next process would start that peer, and take seconds to
     * detect the removal. The log stays while the removal may be uncommitted, because the next leader may need this peer's vote.
     */
    private void dropLogIfLeft(M member, Runnable then) {
        Membership known = membership;
        if (known == null || !member.isDispensable() || !parts.consensus().hasLeftGroup()) {
            then.run();
            return;
        }
        // A recovery on this node needs the definitions, and the status needs the member names.
        host.saveDefinitions(known.clusterId(), parts.consensus().applied());
        loop.whenDone(host.readDefinitions(known), (saved, failure) -> {
            write(withNewRaftPeer(Objects.requireNonNull(membership)));
            then.run();
        });
    }

    private static Membership withNewRaftPeer(Membership known) {
        return new Membership(known.clusterId(), known.contacts(), known.raftIncarnation() + 1, known.removed());
    }

    public NodeRecovery recovery() {
        return recovery;
    }

    /** Why this member cannot commit changes; empty if it can, or if it has not surveyed the other members yet. */
    public Optional<Outage> outage() {
        return recovery.protocol().outage().filter(any -> gate.obstacle().isEmpty());
    }

    private void logReplacement() {
        recovery.protocol()
                .replacedBy()
                .ifPresent(by -> LOG.error(
                        "this node's cluster was replaced by 'quorumvip recover' on {}, so this node holds no VIPs: run 'quorumvip recover --rejoin' here to join the new cluster",
                        by.founder()));
    }

    /** Removes all VIPs and stops voting, after a recovery has replaced this node's cluster. */
    void retire() {
        stopActing();
        if (!config.awaitFounding()
                && recovery.protocol().record().flatMap(RecoveryRecord::next).isEmpty()) {
            logReplacement();
        }
    }

    /** Gives up this node at once. The agent restarts as a new node, which asks {@code witness} and the voters for admission. */
    void rolledBack(ClusterAddress witness, RollbackWatch.Evidence evidence) {
        Membership known = Objects.requireNonNull(membership);
        if (removed) {
            return;
        }
        stopActing();
        LOG.atWarn()
                .addKeyValue("reason", evidence)
                .addKeyValue("address", witness)
                .log("this node's data directory was rolled back to an earlier state: rejoining as a new member");
        List<ClusterAddress> contacts = Stream.concat(Stream.of(witness), contacts(known).stream())
                .distinct()
                .toList();
        host.write(new RollbackRecord(parts.self().value(), known.clusterId(), contacts), host::restart);
    }

    private void stopActing() {
        // First, so that the member's callback does not record a removal.
        removed = true;
        M member = cluster;
        Membership known = membership;
        if (member != null && known != null) {
            member.received(parts.self(), address, RetirementNotices.removal(known.clusterId(), parts.self(), address));
        }
        joining.stop();
        stopRaft();
    }

    boolean isRemoved() {
        return removed;
    }

    Optional<Membership> membership() {
        return Optional.ofNullable(membership);
    }

    public MembershipState state() {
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

    /** Why this node does not act as a member; empty if it does. */
    public Optional<Diagnostic> whyOutside() {
        Optional<RecoveredCluster> successor = recovery.protocol().replacedBy();
        if (successor.isPresent()) {
            return Optional.of(new Diagnostic.ClusterReplaced(successor.get().founder()));
        } else if (removed) {
            return Optional.of(new Diagnostic.Removed());
        } else if (cluster != null) {
            return Optional.empty();
        } else if (gate.obstacle().isPresent()) {
            return gate.obstacle();
        } else if (startGate.heldFor().isPresent()) {
            return startGate.heldFor().map(Diagnostic.SecretMayBeOutdated::new);
        } else if (!startGate.awaited().isEmpty()) {
            return Optional.of(Diagnostic.Awaits.MEMBERS);
        }
        return foundingDelay().isPresent()
                ? Optional.of(Diagnostic.Awaits.OLD_LEASES)
                : secret.obstacle().or(() -> Optional.of(joining.waitingFor()));
    }

    public Optional<M> cluster() {
        return Optional.ofNullable(cluster);
    }

    /** Whether this node's Raft peer is running. */
    public boolean raftRuns() {
        return raftRuns;
    }

    public Optional<UUID> clusterId() {
        return Optional.ofNullable(membership).map(Membership::clusterId);
    }

    @Override
    public void found(UUID clusterId) {
        gate.skip();
        belong(new Membership(clusterId, List.of(address.toString()), 1, false));
    }

    @Override
    public boolean joined(UUID clusterId, VoterSet voters) {
        if (recovery.protocol().retires(clusterId)
                || (membership != null && !membership.clusterId().equals(clusterId))) {
            return false;
        }
        votersHeard = Optional.of(voters);
        gate.learn(voters);
        if (membership == null) {
            belong(new Membership(clusterId, contacts(voters), 1, false));
        } else {
            settleIn(voters);
        }
        return true;
    }

    private void belong(Membership now) {
        membership = now;
        watchRollbacks(now).start();
        parts.journal().membership(now, () -> {
            LOG.atInfo().addKeyValue("cluster", now.clusterId()).log("this node belongs to a cluster");
            gate.await(now.clusterId(), contacts(now));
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
        if (cluster != null || known == null || stopping || removed || !gate.isOpen()) {
            return;
        }
        joining.stop();
        if (!startGate.isOpen()) {
            startGate.whenOpen(() -> settleIn(voters));
            return;
        }
        M inside = wiring.newMember(known.clusterId(), voters, this);
        cluster = inside;
        voterSetLearned(voters);
        recovery.joined();

        inside.start();
        wiring.admitted();
        secret.admitted(inside);
        consensusMoved();
        watchOwnName();
    }

    /**
     * Changes this node's name in the cluster if its configuration has a new one. A node without a replica of the log
     * sends its name after each start, when it asks for the voters.
     */
    private void watchOwnName() {
        ClusterState state = parts.consensus().applied().state();
        String name = config.name();
        if (state.member(parts.self()).filter(me -> me.canBeCalled(name, state)).isPresent()) {
            var unused = parts.consensus().propose(List.of(new Command.AddMember(parts.self(), name, address)));
        }
        loop.after(NAME_AGAIN, this::watchOwnName);
    }

    /**
     * Answers lease messages before this node knows the cluster's voters: this node may be a voter, so it must keep its promises
     * and can grant new ones.
     */
    private void beforeVotersAreKnown(NodeId sender, ClusterAddress from, Message.InCluster message) {
        switch (message) {
            case Message.AskLevel ask -> joining.received(sender, from, ask);
            case Message.Beacon beacon -> settleIn(beacon.voters());
            // Without an answer, the sender would blame a firewall.
            case Message.Probe probe ->
                parts.outbox().send(probe.replyTo(), new Message.ProbeReply(probe.clusterId(), raftRuns));
            case Message.Close _, Message.Settle _ when !startGate.isOpen() -> {}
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
        wiring.otherClusterSeen();
        LOG.atWarn()
                .addKeyValue("node", sender)
                .addKeyValue("address", from)
                .log("an agent of another cluster with the same secret sends datagrams to this node. They "
                        + "are dropped. Give each cluster its own secret");
    }

    /** Called when log entries have been applied or the leader has changed. */
    public void consensusMoved() {
        wiring.leadershipSeen(parts.consensus().leadership());
        if (cluster != null) {
            cluster.consensusMoved();
        }
    }

    @Override
    public void voterSetLearned(VoterSet voters) {
        host.useVoters(voters);
        Membership known = membership;
        if (known != null && !known.contacts().equals(contacts(voters))) {
            write(new Membership(known.clusterId(), contacts(voters), known.raftIncarnation(), known.removed()));
        }
        watchOwnVote(voters);
    }

    /**
     * Detects that this peer was removed while it was unreachable. No other peer sends it that change, so its own log still lists
     * it as a voter. If that persists for a few seconds after the cluster has reported other voters, the peer counts as removed.
     */
    private void watchOwnVote(VoterSet known) {
        if (known.contains(parts.self()) || watchesOwnVote || !believesToVote(known)) {
            return;
        }
        watchesOwnVote = true;
        loop.after(LEAVE_WITHIN, () -> {
            watchesOwnVote = false;
            if (believesToVote(known)) {
                leftRaftGroup();
            }
        });
    }

    private boolean believesToVote(VoterSet known) {
        ClusterState state = parts.consensus().applied().state();
        return state.isVoter(parts.self())
                && state.voters()
                        .filter(v -> v.version().compareTo(known.version()) < 0)
                        .isPresent();
    }

    /** Starts a new Raft peer with an empty log. This is the only way to rejoin the Raft group after leaving it. */
    public void leftRaftGroup() {
        Membership known = membership;
        if (known == null || removed || stopping) {
            return;
        }
        Membership next = withNewRaftPeer(known);
        LOG.atInfo().addKeyValue("incarnation", next.raftIncarnation()).log("restarting this node's Raft peer");
        host.saveDefinitions(known.clusterId(), parts.consensus().applied());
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

    // Callbacks from the running member.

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
        // Its controller decides whether the new node joins.
        boolean startsAgain = config.awaitFounding();
        if (!startsAgain) {
            LOG.error(
                    "this node was removed from the cluster: it holds no VIPs. To join again, stop the agent and run 'quorumvip reset'");
        }
        parts.journal()
                .membership(new Membership(known.clusterId(), known.contacts(), known.raftIncarnation(), true), () -> {
                    stopRaft();
                    if (startsAgain) {
                        host.restart();
                    }
                });
    }

    @Override
    public void rolledBack(ClusterAddress witness) {
        rolledBack(witness, RollbackWatch.Evidence.LATER_SESSION);
    }

    @Override
    public void notThisNode(String why) {
        host.notThisNode(why);
    }

    @Override
    public void fault(String what, Throwable cause) {
        host.fault(what, cause);
    }
}
