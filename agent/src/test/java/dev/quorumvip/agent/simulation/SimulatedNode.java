package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.node.Node;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.net.rest.ControlPlane;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lifecycle.LifecycleMachine;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeHost;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.quorum.recovery.Generations;
import dev.quorumvip.agent.quorum.recovery.RecoveryRecord;
import dev.quorumvip.agent.quorum.recovery.RollbackRecord;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.quorum.recovery.SurveyProbes;
import dev.quorumvip.agent.quorum.secret.SecretHost;
import dev.quorumvip.agent.raft.SwitchedConsensus;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourProbe;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.api.MemberStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One life of an agent that runs the real {@link LifecycleMachine}: it founds, joins, stops, recovers and rejoins by itself. */
final class SimulatedNode extends SimulatedLife implements NodeHost {
    private static final MacAddress STRANGER = MacAddress.parse("02:00:00:00:00:99");

    private final AdministeredCluster cluster;
    private final SimulatedDisk.Contents contents;
    private final SimulatedDisk disk;
    private final SwitchedConsensus consensus = new SwitchedConsensus();
    private @Nullable Node node;
    private @Nullable ControlPlane plane;
    private @Nullable SimulatedPeer peer;
    private int peerRequests;
    private CompletableFuture<Void> lastSave = CompletableFuture.completedFuture(null);

    SimulatedNode(AdministeredCluster cluster, SimulatedMachine machine) {
        super(cluster.world, machine);
        this.cluster = cluster;
        this.contents = machine.disk;
        this.disk = new SimulatedDisk(contents, machine, this, world);
    }

    void begin(NodeSettings settings) {
        Node begun = new Node(
                assemble(consensus, disk), settings, cluster.setups.apply(machine), world.chance.random(), this);
        node = begun;
        plane = begun.newControlPlane(Path.of("/var/lib/quorumvip"), new VirtualWaiter());
        begun.lifecycle().resume();
        begun.begin();
    }

    boolean hasBegun() {
        return node != null;
    }

    LifecycleMachine<ClusterMember> lifecycle() {
        return Objects.requireNonNull(node).lifecycle();
    }

    /** The real one behind REST. Virtual time passes while a call waits, so do not call it on an agent's loop. */
    ControlPlane controlPlane() {
        return Objects.requireNonNull(plane);
    }

    @Override
    boolean listens() {
        return peer != null;
    }

    void run(Runnable work) {
        machine.run(this, work);
    }

    /** As a request to the agent. The answer never comes if the process ends. */
    <T> CompletableFuture<T> ask(Supplier<CompletableFuture<T>> request) {
        CompletableFuture<CompletableFuture<T>> asked = new CompletableFuture<>();
        run(() -> asked.complete(request.get()));
        return asked.thenCompose(answer -> answer);
    }

    CompletableFuture<Boolean> propose(Command command) {
        return ask(() -> consensus.propose(List.of(command)))
                .handle((outcomes, failure) ->
                        failure == null && outcomes.getFirst().accepted());
    }

    boolean hasLeftRaftGroup() {
        return consensus.hasLeftGroup();
    }

    Applied applied() {
        return consensus.applied();
    }

    /** The members in this node's status; empty if it would ask the leader, or cannot answer now. */
    Optional<List<MemberStatus>> ownMembers() {
        ClusterStatusReport report = report(consensus);
        return lifecycle()
                .cluster()
                .filter(member -> !machine.isPaused() && report.canAnswer(member))
                .map(member -> report.members(member, machine.clock()));
    }

    Optional<byte[]> answerAsLeader(byte[] question) {
        return lifecycle().cluster().map(member -> answer(question));
    }

    @Override
    CompletableFuture<Void> stop() {
        return lifecycle().stop().whenComplete((done, failure) -> disk.close());
    }

    @Override
    void end() {
        super.end();
        stopPeer();
    }

    /** A machine that serves an address answers a probe for it. */
    @Override
    void sent(byte[] frame) {
        try {
            if (NeighbourMessage.read(frame) instanceof NeighbourProbe probe
                    && cluster.sabotage != AdministratorSabotage.NO_PROBE_AFTER_RESTART
                    && (cluster.strangers.contains(probe.address())
                            || world.machines().stream()
                                    .anyMatch(other -> other != machine
                                            && !world.segment.isSeparate() // there, the member answers
                                            && cluster.isCutOff(other) == cluster.isCutOff(machine)
                                            && other.kernel.serves(probe.address())))) {
                world.time.after(
                        Duration.ofMillis(1),
                        () -> run(() -> lifecycle()
                                .cluster()
                                .ifPresent(member -> member.segment()
                                        .heard(
                                                SimulatedKernel.INDEX,
                                                new NeighbourClaim(
                                                        probe.address(), STRANGER, NeighbourClaim.Kind.ANSWER)))));
            }
        } catch (PacketFormatException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public Optional<Membership> membership() {
        return contents.membership;
    }

    @Override
    public Optional<RecoveryRecord> recovery() {
        return contents.recovery;
    }

    @Override
    public Generations generations() {
        return contents.generations;
    }

    @Override
    public Optional<RollbackRecord> rollback() {
        return contents.rollback;
    }

    @Override
    public Optional<NodeId> former() {
        return contents.former;
    }

    @Override
    public Optional<Instruction> instruction() {
        return contents.instruction;
    }

    @Override
    public FoundingRecord foundingPromise() {
        return contents.founding;
    }

    @Override
    public SecretHost secrets() {
        return cluster.secrets.hostOf(this, disk);
    }

    @Override
    public boolean hasLog() {
        return contents.log.isPresent();
    }

    @Override
    public boolean hasPassedUpgradeGate() {
        return contents.log.isPresent() && !cluster.withOlderData.contains(machine);
    }

    @Override
    public long longestPromiseNanos() {
        return contents.promised.longestPromiseNanos();
    }

    @Override
    public void write(RecoveryRecord record, Runnable then) {
        disk.write(() -> contents.recovery = Optional.of(record), then);
    }

    @Override
    public void write(Generations record, Runnable then) {
        if (cluster.rollbackRules == RollbackRules.ALL) {
            disk.write(() -> contents.generations = record, then);
        }
    }

    @Override
    public void write(RollbackRecord record, Runnable then) {
        if (!contents.restored) {
            throw new AssertionError(cluster.describe(machine + " takes a restart for a rollback"));
        }
        disk.write(() -> contents.rollback = Optional.of(record), then);
    }

    @Override
    public void saveDefinitions(UUID clusterId, Applied applied) {
        if (applied.state().founded()) {
            save(SavedDefinitions.of(clusterId, self, applied));
        }
    }

    private void save(SavedDefinitions definitions) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        lastSave = written;
        disk.write(() -> contents.copy = Optional.of(definitions), () -> written.complete(null));
    }

    @Override
    public CompletableFuture<Optional<SavedDefinitions>> readDefinitions(Membership membership) {
        if (cluster.rollbackRules == RollbackRules.SESSION_NUMBER_ONLY
                && lifecycle().cluster().isEmpty()) {
            // An only voter then knows no member to ask.
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return lastSave.thenApply(saved -> cluster.definitionsOn(machine));
    }

    @Override
    public void startPeer(Membership membership, boolean founds, Runnable started) {
        stopPeer();
        int request = peerRequests;
        world.time.after(
                Duration.ofMillis(100 + world.chance.below(600)),
                () -> run(() -> {
                    if (request != peerRequests || !(founds || cluster.groups.containsKey(membership.clusterId()))) {
                        return;
                    }
                    SimulatedPeer.Stored log = contents.log
                            .filter(stored -> stored.incarnation == membership.raftIncarnation())
                            .orElseGet(() ->
                                    new SimulatedPeer.Stored(membership.clusterId(), membership.raftIncarnation()));
                    contents.log = Optional.of(log);
                    cluster.withOlderData.remove(machine);
                    peer = new SimulatedPeer(cluster, this, log);
                    consensus.use(peer);
                    started.run();
                }));
    }

    @Override
    public void stopPeer() {
        peerRequests++;
        consensus.use(null);
        if (peer != null) {
            peer.close();
            peer = null;
        }
    }

    @Override
    public void useVoters(VoterSet voters) {}

    @Override
    public boolean raftPortsAreOpen() {
        return cluster.sabotage != AdministratorSabotage.ANSWERS_COUNT_AS_QUORUM
                && Objects.requireNonNull(node).raftPortsAreOpen();
    }

    @Override
    public SurveyProbes probes() {
        return new SimulatedProbes(cluster, machine);
    }

    @Override
    public UUID newClusterId() {
        return new UUID(world.chance.random().nextLong(), world.chance.random().nextLong());
    }

    @Override
    public void restart() {
        world.time.after(Duration.ofMillis(250), () -> {
            if (machine.life() == this) {
                machine.kill();
                cluster.start(machine);
            }
        });
    }

    private final class VirtualWaiter implements Waiter {
        @Override
        public <T> T get(CompletableFuture<T> answer, Duration limit)
                throws InterruptedException, ExecutionException, TimeoutException {
            run(() -> {});
            if (!cluster.await(answer::isDone, Duration.ofMillis(1), limit)) {
                throw new TimeoutException();
            }
            return answer.get();
        }

        @Override
        public void pause(Duration span) {
            world.time.pass(span);
        }
    }
}
