package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.app.member.Assembly;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.member.Host;
import dev.quorumvip.agent.app.member.MemberSettings;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.fence.NoKernelFence;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.RouterRole;
import dev.quorumvip.agent.serving.local.ClientConnections;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.LeaderAnswers;
import dev.quorumvip.api.FailureTolerance;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One run of an agent's process: the real {@link Assembly} on simulated ports. */
sealed class SimulatedLife implements RunningMember.Owner permits SimulatedNode {
    ;

    final SingleHolderSimulation world;
    final SimulatedMachine machine;
    final NodeId self;
    final SimulatedPortFilter ports;
    private final AgentLoop loop;
    private final SimulatedReplica replica;
    private final AgentLoop connectionsLoop;
    private @Nullable FrameListener frameListener;
    private @Nullable Assembly assembly;
    private @Nullable LeaderAnswers answers;

    SimulatedLife(SingleHolderSimulation world, SimulatedMachine machine) {
        this.world = world;
        this.machine = machine;
        this.self = machine.node;
        this.ports = new SimulatedPortFilter(world.time, work -> machine.run(this, work));
        this.loop = new AgentLoop("never started", () -> machine.readClock(Happening.HELD_UP_ELSEWHERE), e -> {
            throw new AssertionError(e);
        });
        this.connectionsLoop = new AgentLoop("never started", machine::clock, e -> {
            throw new AssertionError(e);
        });
        this.replica = world.raft.join(self, work -> machine.run(this, work), this::replicaMoved);
    }

    void begin(VoterSet known) {
        assemble(replica, new SimulatedDisk(machine.disk, machine, this, world))
                .startMember(SingleHolderSimulation.CLUSTER, known, this);
    }

    /** A frame has left the interface. */
    void sent(byte[] frame) {}

    void frameArrived(byte[] frame) {
        if (frameListener != null) {
            frameListener.onFrame(frame);
        }
    }

    /** Ends the process. */
    void end() {
        replica.close();
    }

    Assembly assemble(Consensus consensus, SimulatedDisk disk) {
        FramePort frames = new FramePort() {
            @Override
            public void send(byte[] frame) throws FramePortException {
                Duration queued = machine.kernel.faults.send(frame);
                if (KernelFaults.isRehearsal(frame)) {
                    return;
                }
                sent(frame);
                if (queued.isZero()) {
                    world.segment.broadcast(machine, frame);
                } else {
                    world.time.after(queued, () -> world.segment.broadcast(machine, frame));
                }
            }

            @Override
            public void close() {}
        };
        machine.routes = new SimulatedRouteTable(SimulatedKernel.INDEX);
        ports.error = machine.nftablesError;
        Host.Kernel kernel = new Host.Kernel(
                machine.kernel,
                machine.kernel.links(),
                machine.routes,
                (name, listener) -> {
                    frameListener = listener;
                    return frames;
                },
                fence(),
                RouterRole.HOST,
                ports,
                new Egress(machine.nftablesError));
        FindingBoard findings = new FindingBoard();
        Advertiser.Factory provider = world.cloud.advertiser(machine, this, loop, findings);
        Host.Programs programs = new Host.Programs(
                Map.of(Advertise.PROVIDER, provider),
                new SimulatedChecks(world, machine, this),
                machine.hooks.apply(findings),
                machine.units,
                findings);
        Host.Tcp tcp = new Host.Tcp(
                world.network.connector(machine),
                new ClientConnections.Ports(machine.connections, List.of(), connectionsLoop, () -> {}));
        Host host = new Host(
                self,
                machine.address,
                loop,
                machine.agentClock(),
                () -> Instant.ofEpochMilli(world.time.now() / 1_000_000),
                outbox(),
                consensus,
                disk,
                new VoterTable(remembered(), machine.clock()),
                kernel,
                programs,
                Optional.of(tcp),
                world.metrics);
        // All members of a small cluster may vote, so that the voters change as often as possible.
        VoterRules voters = new VoterRules(VoterRules.MOST_VOTERS, VoterRules.DEFAULT_ZONE_LABEL, world.drainOnStop);
        Assembly made = new Assembly(
                host,
                new MemberSettings(
                        timing(),
                        DefaultInterface.named(SimulatedKernel.INTERFACE),
                        machine.labels(),
                        voters,
                        world.downgradeWindow(),
                        world.segment.rateLimit));
        assembly = made;
        answers = new LeaderAnswers(
                consensus, machine::clock, () -> report(consensus).view(member().orElseThrow(), machine.clock()));
        return made;
    }

    /** The nftables tables for the field {@code egress}. They translate nothing. */
    private record Egress(Optional<String> problem) implements SourceNat {
        @Override
        public void translate(Sources sources) {}

        @Override
        public void close() {}
    }

    Assembly assembly() {
        return Objects.requireNonNull(assembly);
    }

    /** Empty before this node is a member. */
    Optional<ClusterMember> member() {
        return Optional.ofNullable(assembly).flatMap(Assembly::member);
    }

    /** Whether it accepts connections on its cluster port. */
    boolean listens() {
        return true;
    }

    private Outbox outbox() {
        return new Outbox() {
            @Override
            public void send(ClusterAddress to, Message message) {
                SimulatedLife.this.send(to, message);
            }

            @Override
            public void sendUnsolicited(ClusterAddress to, Message message) {
                if (!world.network.isFirewalled(machine, to, PortWatch.Protocol.UDP)) {
                    send(to, message);
                }
            }
        };
    }

    private PromisedRecord remembered() {
        PromisedRecord onDisk = machine.disk.promised;
        return world.sabotage == Sabotage.NO_QUARANTINE
                ? new PromisedRecord(onDisk.closedThrough(), onDisk.lowestVersion(), 0)
                : onDisk;
    }

    private LeaseTiming timing() {
        LeaseTiming timing = machine.plan.timing();
        return world.sabotage == Sabotage.LEASE_OUTLASTS_THE_PROMISE
                ? new LeaseTiming(timing.leaseDuration().plusMillis(200), timing.renewInterval())
                : timing;
    }

    private Fence fence() {
        LeaseTiming timing = machine.plan.timing();
        if (machine.fenceError.isPresent()) {
            return Fence.byKernelFence(new UnavailableFence(machine.fenceError), timing);
        }
        if (!machine.plan.fenced() || machine.nftablesError.isPresent()) {
            Fence fence = Fence.byAddressLifetime(timing, machine.nftablesError.orElse("this machine has none"));
            return world.sabotage == Sabotage.LIFETIMES_END_IN_TIME
                    ? new Fence(fence.gates(), asIfNeverSlewed(fence.plan()), fence.gap())
                    : fence;
        }
        KernelFence gates =
                world.sabotage == Sabotage.NO_FENCE ? new NoKernelFence() : machine.kernel.fence(machine.fenceClock());
        return Fence.byKernelFence(machine.kernel.faults.sabotaged(gates), timing);
    }

    private static FencePlan asIfNeverSlewed(FencePlan plan) {
        Duration off = plan.setWindow().plus(plan.lifetime()).plus(FencePlan.LATENESS);
        return new FencePlan(plan.setWindow(), plan.lifetime(), off);
    }

    private void send(ClusterAddress to, Message message) {

        machine.heldUp(
                switch (message) {
                    case Message.Renew r -> Happening.HELD_UP_BETWEEN_RENEWALS;
                    case Message.Ack a -> Happening.HELD_UP_AS_VOTER;
                    case Message.CloseReply c -> Happening.HELD_UP_AS_VOTER;
                    case Message.SettleReply s -> Happening.HELD_UP_AS_VOTER;
                    default -> Happening.HELD_UP_ELSEWHERE;
                });
        world.network.send(machine, self, to, message);
    }

    /** The work of the thread that receives datagrams. It only queues work for the loop. */
    interface Arrival extends Runnable {}

    /** A turn for the timers alone. It is never queued: the stand-in reads the whole queue at each of its turns. */
    static final Runnable NO_WORK = () -> {};

    void turn(Runnable work) {
        if (work instanceof Arrival) {
            work.run();
            loop.turnQueued();
        } else {
            loop.turn(work);
        }
        // Runs the tasks that this turn has queued.
        loop.turnQueued();
    }

    /** Work arrives while the loop waits for the kernel. The stand-in runs the part that it is allowed to. */
    void turnWhileWaiting(Runnable work, Duration waited) {
        if (work instanceof Arrival) {
            work.run();
        } else if (!work.equals(NO_WORK)) {
            loop.deliver(work);
        }
        if (loop.waited().isEmpty()) {
            loop.turnWhileWaiting(waited);
        }
    }

    /** The stand-in runs the simulated Raft threads' work too, but the agent hears of it only on the loop. */
    private void replicaMoved() {
        if (loop.waited().isPresent()) {
            loop.deliver(this::consensusMoved);
        } else {
            consensusMoved();
        }
    }

    /** Runs the thread that resets connections. */
    void turnConnections() {
        connectionsLoop.turnQueued();
    }

    void received(NodeId sender, ClusterAddress from, Message message) {
        if (assembly != null) {
            assembly.received(sender, from, message);
        }
    }

    void observe(NetworkEvent event) {
        if (assembly != null) {
            assembly.observe(event);
        }
    }

    void healthChanged(VipChange change) {
        if (assembly != null) {
            assembly.healthChanged(change);
        }
    }

    /** Answers a spare's query, as the leader. */
    byte[] answer(byte[] question) {
        byte[] answer = Objects.requireNonNull(answers).answer(question);
        machine.load.answerBytes += answer.length;
        return answer;
    }

    ClusterStatusReport report(Consensus log) {
        return new ClusterStatusReport(self, log, timing().leaseDuration());
    }

    /** The number of VIPs that it keeps without a lease. */
    int kept() {
        return member().map(in -> in.holder().keeper().kept().size()).orElse(0);
    }

    Optional<FailureTolerance> failureTolerance() {
        return member().flatMap(ClusterMember::failureTolerance);
    }

    CompletableFuture<Void> stop() {
        return member().map(ClusterMember::stop).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    SimulatedReplica replica() {
        return replica;
    }

    private void consensusMoved() {
        member().ifPresent(ClusterMember::consensusMoved);
    }

    @Override
    public long raftIncarnation() {
        return 1;
    }

    @Override
    public void voterSetLearned(VoterSet voters) {}

    @Override
    public void removed() {
        world.removed(machine);
    }

    @Override
    public void rolledBack(ClusterAddress witness) {
        notThisNode("the log knows a later session");
    }

    @Override
    public void notThisNode(String why) {
        if (world.sabotage != Sabotage.SESSION_IS_RESUMED) {
            throw new AssertionError(why + "\n" + String.join("\n", world.story()));
        }
    }

    @Override
    public void fault(String what, Throwable cause) {
        throw new AssertionError(what, cause);
    }
}
