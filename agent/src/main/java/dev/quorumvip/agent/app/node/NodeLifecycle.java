package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.Assembly;
import dev.quorumvip.agent.linux.netlink.SmallSegments;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeHost;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.quorum.recovery.Generations;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import dev.quorumvip.agent.quorum.secret.SecretHost;
import dev.quorumvip.agent.raft.NewestDefinitions;
import dev.quorumvip.agent.raft.RatisConfig;
import dev.quorumvip.agent.raft.SwitchedConsensus;
import dev.quorumvip.agent.raft.peer.ClusterPort;
import dev.quorumvip.agent.raft.peer.RaftPeerSupervisor;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.FaultHandler;
import dev.quorumvip.agent.runtime.MemberNames;
import dev.quorumvip.agent.runtime.MemberNames.Named;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.status.LeaderAnswers;
import dev.quorumvip.agent.status.NodeSetup;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.storage.DurableRecord;
import dev.quorumvip.agent.storage.FoundingPromise;
import dev.quorumvip.agent.storage.StorageException;
import dev.quorumvip.agent.storage.VoterPromises;
import dev.quorumvip.agent.storage.WaitingWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Node} on the real data directory and Raft peer. Use it on the agent's loop. */
final class NodeLifecycle implements NodeHost {
    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);

    /** Lets the answer to the request that causes a restart reach its client. */
    private static final Duration BEFORE_RESTART = Duration.ofMillis(250);

    private final AgentParts parts;

    private final AgentConfig config;
    private final DataDirectory data;
    private final FaultHandler faults;
    private final AgentLoop loop;

    private final Executor writer = singleThread("recovery");
    private final NewestDefinitions newest;
    private final SurveyProbes probes;

    private final MachineSecrets secrets;
    private final AtomicBoolean tellingUnreadable = new AtomicBoolean();
    private final Node node;
    private final RaftPeerSupervisor raft;
    private final CompletableFuture<Void> restart = new CompletableFuture<>();

    NodeLifecycle(
            Assembly assembly,
            NodeSetup setup,
            AgentConfig config,
            SwitchedConsensus consensus,
            DataDirectory data,
            DiskLatency disk,
            RandomGenerator random,
            ClusterPort port,
            Keyring keyring,
            FaultHandler faults) {
        this.parts = assembly.parts();
        this.config = config;
        this.data = data;
        this.faults = faults;
        this.loop = parts.loop();
        this.newest = new NewestDefinitions(
                parts.self(), data.raftDirectory(), data::savedDefinitions, singleThread("definitions"));
        this.probes = new MachineProbes(config.bindCluster(), setup, loop);
        this.secrets = new MachineSecrets(
                config,
                parts.self(),
                keyring,
                loop,
                parts.wallClock(),
                this::write,
                () -> node().lifecycle().secret());
        port.handOutFrom(secrets);
        NodeSettings settings = new NodeSettings(
                config.nodeName(), config.awaitFounding(), config.initialPeers(), config.join(), config.foundingVips());
        this.node = new Node(assembly, settings, setup, random, this);
        this.raft = new RaftPeerSupervisor(
                parts,
                RatisConfig.Timing.forLease(config.timing().leaseDuration()),
                SmallSegments::socket,
                disk,
                port,
                consensus,
                faults,
                node.events(),
                new LeaderAnswers(consensus, parts.clock(), this::awaitView)::answer,
                this::consensusMoved,
                node.lifecycle()::leftRaftGroup);
    }

    Node node() {
        return node;
    }

    /** Its thread exists only while there is work. */
    private static Executor singleThread(String name) {
        return new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Threads.worker(name).factory());
    }

    /** Completes when the agent has to be closed and started again, as a new node. */
    CompletableFuture<Void> restartWanted() {
        return restart;
    }

    private void consensusMoved() {
        learnNames(parts.consensus().applied().state());
        node.lifecycle().consensusMoved();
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

    private View awaitView() {
        return Waiter.BLOCKING.orElse(loop.ask(node.status()::view), () -> {
            throw new IllegalStateException("the leader cannot report the cluster's state");
        });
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
    public Generations generations() {
        return data.generations().value().orElse(Generations.NONE);
    }

    @Override
    public Optional<RollbackRecord> rollback() {
        return data.rollback().value();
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
        write(data.recovery(), record, then);
    }

    @Override
    public void write(Generations record, Runnable then) {
        write(data.generations(), record, then);
    }

    @Override
    public void write(RollbackRecord record, Runnable then) {
        write(data.rollback(), record, then);
    }

    private <T> void write(DurableRecord<T> file, T record, Runnable then) {
        write(() -> file.write(record), then);
    }

    private void write(Runnable change, Runnable then) {
        writer.execute(() -> {
            try {
                WaitingWrite.run(data.path(), loop::running, change::run);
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
        learnNames(applied.state());
    }

    @Override
    public CompletableFuture<Optional<SavedDefinitions>> readDefinitions(Membership membership) {
        return newest.read(membership);
    }

    @Override
    public void startPeer(Membership membership, boolean founds, Runnable started) {
        raft.start(membership, founds, () -> {
            writer.execute(this::markGatePassed);
            started.run();
        });
    }

    @Override
    public boolean hasPassedUpgradeGate() {
        return Files.exists(gateMarker());
    }

    private void markGatePassed() {
        try {
            Files.write(gateMarker(), new byte[0]);
        } catch (IOException e) {
            LOG.atDebug()
                    .setCause(e)
                    .log("cannot write the marker, so the next start reads the feature level from the log");
        }
    }

    private Path gateMarker() {
        return data.raftDirectory().resolve("upgrade-checked");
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
        return node.raftPortsAreOpen();
    }

    @Override
    public SurveyProbes probes() {
        return probes;
    }

    @Override
    public SecretHost secrets() {
        return secrets;
    }

    @Override
    public boolean hasLog() {
        return Files.exists(data.raftDirectory());
    }

    /** Any thread may call it. One report waits for the loop at most, because anybody can send such datagrams. */
    void unreadable(ClusterAddress from) {
        if (!secrets.isGiven() && tellingUnreadable.compareAndSet(false, true)) {
            loop.deliver(() -> {
                tellingUnreadable.set(false);
                node.lifecycle().secret().unreadable(from);
            });
        }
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
