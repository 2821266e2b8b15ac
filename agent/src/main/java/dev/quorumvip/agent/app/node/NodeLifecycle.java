package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.config.LiveConfig;
import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.recovery.NewestDefinitions;
import dev.quorumvip.agent.linux.connection.LinuxConnectionTable;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.net.SocketConnector;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.founding.InstructionHandler;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeHost;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.raft.SwitchedConsensus;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.FaultHandler;
import dev.quorumvip.agent.runtime.MemberNames;
import dev.quorumvip.agent.runtime.MemberNames.Named;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.runtime.log.Consensus.Leadership;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.PortReport;
import dev.quorumvip.agent.storage.BoundRecord;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.FoundingPromise;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.agent.storage.VoterPromises;
import dev.quorumvip.agent.storage.WaitingWrite;
import dev.quorumvip.api.HealthReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Runs this node's {@link LifecycleMachine} on the real data directory and Raft peer. Use it on the agent's loop. */
final class NodeLifecycle implements NodeHost<ClusterMember> {
    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

    /** Lets the answer to the request that causes a restart reach its client. */
    private static final Duration BEFORE_RESTART = Duration.ofMillis(250);

    private final AgentParts parts;
    private final LiveConfig live;
    private final AgentConfig config;
    private final DataDirectory data;
    private final ClusterPort port;
    private final FaultHandler faults;
    private final AgentLoop loop;
    private final EventLog events = new EventLog(EventLog.CAPACITY);
    private final Executor writer = singleThread("recovery");
    private final NewestDefinitions newest;
    private final LifecycleMachine<ClusterMember> machine;
    private final NodeStatusReport status;
    private final RaftPeerSupervisor raft;
    private final CompletableFuture<Void> restart = new CompletableFuture<>();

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
        this.port = port;
        this.faults = faults;
        this.loop = parts.loop();
        this.newest = new NewestDefinitions(
                parts.self(),
                parts.labels(),
                data.raftDirectory(),
                data::savedDefinitions,
                singleThread("definitions"));
        NodeSettings settings = new NodeSettings(
                config.nodeName(), config.awaitFounding(), config.initialPeers(), config.join(), config.foundingVips());
        this.machine = new LifecycleMachine<>(parts, settings, random, this);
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
                machine::leftRaftGroup);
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

    LifecycleMachine<ClusterMember> machine() {
        return machine;
    }

    /** See {@link LifecycleMachine#resume}. */
    void resume() {
        machine.resume();
    }

    void begin() {
        machine.begin();
    }

    void received(NodeId sender, ClusterAddress from, Message message) {
        machine.received(sender, from, message);
    }

    CompletableFuture<Void> stop() {
        return machine.stop();
    }

    CompletableFuture<Optional<InstructionHandler.Refusal>> instruct(Instruction instruction) {
        return machine.instruct(instruction);
    }

    /** Any thread may call it. */
    Optional<ClusterMember> cluster() {
        return machine.cluster();
    }

    /** Runs {@code work} once, when this node is ready or soon after. */
    void whenReady(Runnable work) {
        if (status.readiness().ready()) {
            work.run();
        } else {
            loop.after(LOOK_AGAIN, () -> whenReady(work));
        }
    }

    /** @param health the results of this node's health checks */
    ControlPlane controlPlane(Supplier<HealthReport> health) {
        return new LoopControlPlane(parts, status, health, events, this);
    }

    LoopRecoveryPlane recoveryPlane() {
        return new LoopRecoveryPlane(
                parts, machine.recovery(), data.path(), config.iface().isNone());
    }

    /** Completes when the agent has to be closed and started again, as a new node. */
    CompletableFuture<Void> restartWanted() {
        return restart;
    }

    LiveConfig live() {
        return live;
    }

    List<String> portWarnings() {
        return port.warnings();
    }

    private void consensusMoved() {
        learnNames(parts.consensus().applied().state());
        machine.consensusMoved();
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
    public Optional<Membership> membership() {
        return data.membership().value();
    }

    @Override
    public Optional<RecoveryRecord> recovery() {
        return data.recovery().value();
    }

    @Override
    public Optional<NodeId> former() {
        return data.former();
    }

    @Override
    public Optional<Instruction> instruction() {
        return NodeDirectory.told(data);
    }

    @Override
    public FoundingRecord foundingPromise() {
        return FoundingRecord.parse(
                data.foundingPromise().value().map(FoundingPromise::text).orElse(""));
    }

    @Override
    public long longestPromiseNanos() {
        return data.voterPromises().value().orElse(VoterPromises.NONE).maxPromiseNanos();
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
                    fault("the data directory cannot be written", e);
                }
            }
        });
    }

    @Override
    public void saveDefinitions(UUID clusterId, Applied applied) {
        newest.save(clusterId, applied);
    }

    @Override
    public CompletableFuture<Optional<SavedDefinitions>> readDefinitions(Membership membership) {
        return newest.read(membership);
    }

    @Override
    public void startPeer(Membership membership, boolean founds, Runnable started) {
        raft.start(membership, founds, started);
    }

    @Override
    public void stopPeer() {
        raft.stop();
    }

    @Override
    public void useVoters(VoterSet voters) {
        raft.useVoters(voters);
    }

    @Override
    public boolean raftPortsAreOpen() {
        return cluster().map(member -> PortReport.of(member, List.of())).orElse(List.of()).stream()
                .noneMatch(blocked -> blocked.protocol().equals(PortWatch.Protocol.TCP.name()));
    }

    @Override
    public ClusterMember newMember(UUID clusterId, VoterSet voters, RunningMember.Owner owner) {
        ClusterMember member = new ClusterMember(clusterId, voters, parts, owner);
        member.onLeaderView(view -> newest.save(clusterId, view));
        return member;
    }

    @Override
    public void admitted(ClusterMember member) {
        member.onLeaderView(NodeLifecycle::learnNames);
        member.watchConnections(new LinuxConnectionTable(), data.bound().value().orElse(BoundRecord.NONE));
        member.watchPorts(new SocketConnector(parts.address().ip()), machine::raftRuns);
    }

    @Override
    public void stoppedOutside() {
        parts.hooks().stop();
    }

    @Override
    public void leadershipSeen(Leadership leadership) {
        parts.metrics().leadership(leadership.leading(), leadership.term());
    }

    @Override
    public void otherClusterSeen() {
        parts.metrics().datagramDropped("other_cluster");
    }

    @Override
    public void levelSeen(FeatureLevel level) {
        port.levelSeen(level);
    }

    @Override
    public UUID newClusterId() {
        return UUID.randomUUID();
    }

    @Override
    public void restart() {
        raft.afterStop(() ->
                writer.execute(() -> loop.deliver(() -> loop.after(BEFORE_RESTART, () -> restart.complete(null)))));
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
