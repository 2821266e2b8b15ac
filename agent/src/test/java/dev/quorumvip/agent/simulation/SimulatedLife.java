package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.app.member.AgentParts;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.member.DefinitionsQuery;
import dev.quorumvip.agent.app.member.Fence;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.LeaseWork;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.fence.NoKernelFence;
import dev.quorumvip.agent.serving.fence.PortFilter;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.hook.HookWatch;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.RouterRole;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One life of an agent: the real desks on simulated ports. */
sealed class SimulatedLife implements RunningMember.Owner permits SimulatedNode {
    /** So short that the feature level rises in the midst of trouble. */
    private static final Duration DOWNGRADE_WINDOW = Duration.ofSeconds(1);

    private static final FrameListener NOBODY = new FrameListener() {
        @Override
        public void onFailure(FramePortException failure) {}
    };

    final SingleHolderSimulation world;
    final SimulatedMachine machine;
    final NodeId self;
    private final AgentLoop loop;
    private final SimulatedReplica replica;
    private final DefinitionsQuery definitions = new DefinitionsQuery();

    @Nullable
    ClusterMember inside;

    SimulatedLife(SingleHolderSimulation world, SimulatedMachine machine) {
        this.world = world;
        this.machine = machine;
        this.self = machine.node;
        this.loop = new AgentLoop("never started", () -> machine.readClock(Happening.HELD_UP_ELSEWHERE), e -> {
            throw new AssertionError(e);
        });
        this.replica =
                world.raft.join(self, work -> machine.run(this, work), () -> loop.unlessWaiting(this::consensusMoved));
    }

    void begin(VoterSet known) {
        AgentParts parts = parts(replica, new SimulatedDisk(machine.disk, machine, this, world));
        ClusterMember begun = new ClusterMember(SingleHolderSimulation.CLUSTER, known, parts, this);
        inside = begun;
        begun.start();
    }

    /** A frame has left the interface. Nobody answers it. */
    void sent(byte[] frame) {}

    /** The process is no more. */
    void end() {
        replica.close();
    }

    AgentParts parts(Consensus consensus, SimulatedDisk disk) {
        FramePort frames = new FramePort() {
            @Override
            public void send(byte[] frame) {
                sent(frame);
            }

            @Override
            public void close() {}
        };
        LeaseVoter voter = new LeaseVoter(
                new VoterTable(remembered(), machine.clock()),
                disk,
                () -> machine.readClock(Happening.HELD_UP_AS_VOTER),
                r -> {});
        Announcer announcer =
                new Announcer((name, listener) -> frames, machine::clock, RouterRole.HOST, NOBODY, kind -> {});
        return new AgentParts(
                self,
                machine.address,
                loop,
                () -> machine.readClock(Happening.HELD_UP_AS_HOLDER),
                () -> Instant.ofEpochMilli(world.time.now() / 1_000_000),
                this::send,
                consensus,
                disk,
                voter,
                machine.kernel,
                machine.kernel.links(),
                new SimulatedRouteTable(SimulatedKernel.INDEX),
                announcer,
                Map.of(
                        Advertise.PROVIDER,
                        world.cloud.advertiser(
                                machine, this, loop, () -> inside == null ? FeatureLevel.FIRST : inside.level())),
                fence(),
                PortFilter.NONE,
                SourceNat.NONE,
                timing(),
                DefaultInterface.named(SimulatedKernel.INTERFACE),
                machine.labels(),
                // All of a small cluster, so that the voters change as often as they can.
                new VoterRules(VoterRules.MOST_VOTERS, VoterRules.DEFAULT_ZONE_LABEL, world.drainOnStop),
                DOWNGRADE_WINDOW,
                new SimulatedChecks(world, machine, this),
                HookWatch.none(),
                new FindingBoard(),
                world.metrics);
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
        if (!machine.plan.fenced()) {
            Fence fence = Fence.byAddressLifetime(timing, "this machine has none");
            return world.sabotage == Sabotage.LIFETIMES_END_IN_TIME
                    ? new Fence(fence.gates(), asIfNeverSlewed(fence.plan()), fence.gap())
                    : fence;
        }
        KernelFence gates =
                world.sabotage == Sabotage.NO_FENCE ? new NoKernelFence() : machine.kernel.fence(machine.fenceClock());
        return Fence.byKernelFence(gates, timing);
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

    /** Work that overtakes timers that are due. */
    interface Urgent extends LeaseWork {}

    void turn(Runnable work) {
        if (work instanceof Urgent urgent) {
            loop.offerUrgent(urgent);
            loop.turn(null);
        } else {
            loop.turn(work);
        }
        // What it has just asked for and had answered at once.
        loop.turn(null);
    }

    /** Work arrives while the loop waits for the kernel. The stand-in does what it may of it. */
    void turnWhileWaiting(Runnable work, Duration waited) {
        loop.deliver(work);
        if (loop.waited().isEmpty()) {
            loop.turnWhileWaiting(waited);
        }
    }

    void received(NodeId sender, ClusterAddress from, Message message) {
        if (inside != null) {
            inside.received(sender, from, (Message.InCluster) message);
        }
    }

    void observe(NetworkEvent event) {
        if (inside != null) {
            inside.observe(event);
        }
    }

    void healthChanged(VipChange change) {
        if (inside != null) {
            inside.healthChanged(change);
        }
    }

    /** Answers a spare's query, as the leader. */
    byte[] answer(byte[] question) {
        return answer(question, replica);
    }

    byte[] answer(byte[] question, Consensus log) {
        byte[] answer = DefinitionsQuery.is(question)
                ? definitions.answer(log.applied().index(), () -> view(log))
                : Json.bytes(view(log));
        machine.load.answerBytes += answer.length;
        return answer;
    }

    private ClusterStatusReport.View view(Consensus log) {
        return report(log).view(Objects.requireNonNull(inside), machine.clock());
    }

    ClusterStatusReport report(Consensus log) {
        return new ClusterStatusReport(self, log, timing().leaseDuration());
    }

    /** How many VIPs it holds on to without a lease. */
    int kept() {
        return inside == null ? 0 : inside.kept().size();
    }

    Optional<FailureTolerance> failureTolerance() {
        return inside == null ? Optional.empty() : inside.failureTolerance();
    }

    CompletableFuture<Void> stop() {
        return inside == null ? CompletableFuture.completedFuture(null) : inside.stop();
    }

    SimulatedReplica replica() {
        return replica;
    }

    private void consensusMoved() {
        if (inside != null) {
            inside.consensusMoved();
        }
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
    public void notThisNode(String why) {
        if (world.sabotage != Sabotage.SESSION_IS_RESUMED) {
            throw new AssertionError(why);
        }
    }

    @Override
    public void fault(String what, Throwable cause) {
        throw new AssertionError(what, cause);
    }
}
