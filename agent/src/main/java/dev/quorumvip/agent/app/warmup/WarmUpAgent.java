package dev.quorumvip.agent.app.warmup;

import dev.quorumvip.agent.app.member.Assembly;
import dev.quorumvip.agent.app.member.ClusterMember;
import dev.quorumvip.agent.app.member.Host;
import dev.quorumvip.agent.app.member.MemberSettings;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.quorum.founding.FoundingRecord;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.fence.NoKernelFence;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.serving.local.Journal;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.api.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** An agent of a {@link WarmUpCluster}. It decides with the real code, but its network and disk are simulated. */
final class WarmUpAgent implements RunningMember.Owner {
    private static final LeaseTiming TIMING = FailoverProfile.BALANCED.timing();

    private final WarmUpCluster cluster;
    private final NodeId self;
    private final ClusterAddress address;
    private final Disk disk = new Disk();
    private @Nullable Life life;

    /** What exists from the start of the simulated process to its end. */
    private record Life(AgentLoop loop, Assembly assembly, Consensus replica) {}

    WarmUpAgent(WarmUpCluster cluster, NodeId self, ClusterAddress address) {
        this.cluster = cluster;
        this.self = self;
        this.address = address;
    }

    NodeId self() {
        return self;
    }

    ClusterAddress address() {
        return address;
    }

    void start() {
        AgentLoop loop = new AgentLoop("never started", cluster::now, failure -> fault("rehearsing", failure));
        disk.loop = loop;
        AgentLoop.Signal moved = loop.signal(() -> inside().ifPresent(ClusterMember::consensusMoved));
        Consensus replica = cluster.log().openedBy(self, moved::raise);
        Host.Kernel kernel = new Host.Kernel(
                new NoNetwork.Addresses(event -> assembly().ifPresent(in -> in.observe(event))),
                new NoNetwork.Links(),
                new NoNetwork.Routes(),
                (name, listener) -> new NoNetwork.Frames(),
                Fence.byKernelFence(new NoKernelFence(), TIMING));
        Host host = new Host(
                self,
                address,
                loop,
                cluster::now,
                () -> Instant.ofEpochSecond(0, cluster.now()),
                (to, message) -> cluster.send(this, to, message),
                replica,
                disk,
                new VoterTable(disk.promised, cluster.now()),
                kernel,
                Host.Programs.none(),
                Optional.empty(),
                cluster.metrics());
        Assembly assembly =
                new Assembly(host, new MemberSettings(TIMING, DefaultInterface.named(NoNetwork.LINK.name())));
        VoterSet voters = cluster.log().state().voters().orElseThrow();
        life = new Life(loop, assembly, replica);
        loop.turn(() -> assembly.startMember(WarmUpCluster.CLUSTER, voters, this));
        moved.raise();
    }

    /** Stops as after SIGTERM. Call {@link #kill} to end the agent afterwards. */
    CompletableFuture<Void> stop() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        turn(inside -> {
            var unused = inside.stop().thenRun(() -> done.complete(null));
        });
        return done;
    }

    void kill() {
        if (life != null) {
            life.replica.close();
            life = null;
        }
    }

    private Optional<Assembly> assembly() {
        return Optional.ofNullable(life).map(Life::assembly);
    }

    private Optional<ClusterMember> inside() {
        return assembly().flatMap(Assembly::member);
    }

    boolean runs() {
        return life != null;
    }

    boolean hasLease() {
        return inside().filter(in -> in.holder().mayHold()).isPresent();
    }

    /** How many virtual IPs it has on its interface. */
    int held() {
        return inside().map(in -> in.holder().keeper().held().size()).orElse(0);
    }

    /** The cluster's status, as REST clients get it. */
    byte[] status() {
        return life == null
                ? new byte[0]
                : Json.bytes(new ClusterStatusReport(self, life.replica, TIMING.leaseDuration())
                        .view(inside().orElseThrow(), cluster.now()));
    }

    /** Runs the tasks of the agent's loop that are due, and then {@code work}. */
    void turn(Consumer<ClusterMember> work) {
        Life now = life;
        if (now != null) {
            now.loop.turn(() -> inside().ifPresent(work));
            WarmUp.giveWay();
        }
    }

    void received(WarmUpAgent from, Message message) {
        Life now = life;
        if (now != null) {
            now.assembly.received(from.self, from.address, message);
            now.loop.turnQueued();
            WarmUp.giveWay();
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
        throw new IllegalStateException(self + " was removed");
    }

    @Override
    public void notThisNode(String why) {
        throw new IllegalStateException(why);
    }

    @Override
    public void fault(String what, Throwable cause) {
        throw new IllegalStateException(what, cause);
    }

    /** A simulated disk. It writes without delay, and keeps its records when the agent is killed. */
    private static final class Disk implements Journal {
        private PromisedRecord promised = PromisedRecord.blank();
        private long epoch;
        private @Nullable AgentLoop loop;

        private void then(Runnable next) {
            if (loop != null) {
                loop.deliver(next);
            }
        }

        @Override
        public void promised(PromisedRecord record, Runnable then) {
            promised = record;
            then(then);
        }

        @Override
        public void nextSessionEpoch(LongConsumer then) {
            epoch++;
            long next = epoch;
            then(() -> then.accept(next));
        }

        @Override
        public void bound(Collection<HeldVip> held) {}

        @Override
        public void rehearse(Consumer<DiskRehearsal.Result> then) {
            then(() -> then.accept(new DiskRehearsal.Result.Written(Duration.ZERO)));
        }

        @Override
        public void founding(FoundingRecord record, Runnable then) {
            then(then);
        }

        @Override
        public void instruction(Instruction instruction, Runnable then) {
            then(then);
        }

        @Override
        public void membership(Membership membership, Runnable then) {
            then(then);
        }
    }
}
