package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.PromisedRecord;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.SimulatedAddressTable;
import dev.quorumvip.agent.serving.address.SimulatedLinkTable;
import dev.quorumvip.agent.serving.address.SimulatedRouteTable;
import dev.quorumvip.agent.serving.fence.SimulatedKernelFence;
import dev.quorumvip.agent.serving.layer2.announcement.SimulatedFramePorts;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Outgoing;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import dev.quorumvip.agent.testkit.ScriptedJournal;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Node A as a member of the cluster of A, B and C: its real inside, with a scripted log and disk and simulated
 * interfaces.
 */
final class MemberBench implements AutoCloseable {
    static final LeaseTiming TIMING = FailoverProfile.BALANCED.timing();
    static final int ETH0 = 3;

    final LoopBench loop = new LoopBench();
    final ScriptedConsensus log = new ScriptedConsensus();
    final Outgoing outbox = new Outgoing();
    final SimulatedFramePorts ports = new SimulatedFramePorts();
    final SimulatedAddressTable addresses = new SimulatedAddressTable(loop.clock, ETH0);

    final SimulatedLinkTable links = new SimulatedLinkTable();

    final PrometheusMeterRegistry metrics = AgentMetrics.newRegistry();
    /** What its surroundings were told. */
    final List<String> told = new ArrayList<>();

    private final ScriptedJournal journal = new ScriptedJournal();
    private final ClusterMember cluster;
    private long toldIndex;

    MemberBench() {
        this(TIMING, false);
    }

    MemberBench(LeaseTiming timing, boolean kernelFence) {
        Fence fence = kernelFence
                ? Fence.byKernelFence(new SimulatedKernelFence(loop.clock), timing)
                : Fence.byAddressLifetime(timing, "a test");
        Sample.found(log);
        log.commitAtOnce();
        journal.writeAtOnce();
        links.put(SimulatedLinkTable.up(ETH0, "eth0"));
        Host.Kernel kernel = new Host.Kernel(addresses, links, new SimulatedRouteTable(ETH0), ports, fence);
        Host host = new Host(
                A,
                address(A),
                loop.loop,
                loop.clock,
                InstantSource.fixed(Instant.EPOCH),
                outbox,
                log,
                journal,
                new VoterTable(PromisedRecord.blank(), loop.clock.nanos()),
                kernel,
                Host.Programs.none(),
                Optional.empty(),
                new AgentMetrics(metrics, "test"));
        cluster = new Assembly(host, new MemberSettings(timing, DefaultInterface.named("eth0")))
                .newMember(CLUSTER, log.state().voters().orElseThrow(), new Surroundings());
    }

    ClusterMember cluster() {
        return cluster;
    }

    /** Opens session 1. */
    void start() {
        loop.run(cluster::start);
        moved();
    }

    /** B acknowledges the newest renewal; with A's own vote that is a majority. */
    void confirm() {
        confirm(B);
    }

    void confirm(NodeId voter) {
        confirm(voter, MemberState.MEMBER);
    }

    /** @param member what the voter's replica says of this node */
    void confirm(NodeId voter, MemberState member) {
        loop.run(cluster.session()::renew);
        loop.run(() -> acknowledge(voter, member));
    }

    /** B acknowledges a renewal after a pause, before any timer has run. */
    void confirmAfter(Duration pause) {
        loop.run(() -> {
            loop.clock.advance(pause);
            cluster.session().renew();
            acknowledge(B, MemberState.MEMBER);
        });
    }

    private void acknowledge(NodeId voter, MemberState member) {
        acknowledge(voter, member, outbox.take(Message.Renew.class).getLast());
    }

    /** These voters acknowledge a renewal. */
    void acknowledge(Message.Renew renew, NodeId... voters) {
        loop.run(() -> List.of(voters).forEach(voter -> acknowledge(voter, MemberState.MEMBER, renew)));
    }

    private void acknowledge(NodeId voter, MemberState member, Message.Renew renew) {
        Knowledge known = new Knowledge(
                A,
                Math.max(toldIndex, log.applied().index()),
                Optional.empty(),
                log.state().voters().orElseThrow(),
                member,
                cluster.session().epoch(),
                List.of());
        cluster.received(
                voter,
                address(voter),
                new Message.Ack(CLUSTER, renew.session(), renew.round(), renew.version(), known));
    }

    /** Lets time pass in which the lease is renewed in time. */
    void confirmedFor(Duration span) {
        Duration left = span;
        Duration step = TIMING.renewInterval();
        while (left.isPositive()) {
            loop.advance(left.compareTo(step) < 0 ? left : step);
            left = left.minus(step);
            confirm();
        }
    }

    /** From now on voters tell of entries that this node's own replica does not have. */
    void behind() {
        toldIndex = 1_000_000;
        confirm();
    }

    /** The log has moved on. */
    void moved() {
        loop.run(cluster::consensusMoved);
    }

    /** A node's renewal arrives. */
    void hear(NodeId node, Holding... holding) {
        hear(node, 1, holding);
    }

    void hear(NodeId node, long round, Holding... holding) {
        Message.Renew renew = new Message.Renew(
                CLUSTER, session(node, 1), round, VoterSetVersion.FIRST, Sample.PROMISE, true, 1, 1, List.of(holding));
        loop.run(() -> cluster.received(node, address(node), renew));
    }

    @Override
    public void close() {
        loop.close();
    }

    private final class Surroundings implements RunningMember.Owner {
        @Override
        public long raftIncarnation() {
            return 1;
        }

        @Override
        public void voterSetLearned(VoterSet voters) {
            told.add("voters " + voters.version());
        }

        @Override
        public void removed() {
            told.add("removed");
        }

        @Override
        public void rolledBack(ClusterAddress witness) {
            throw new AssertionError("taken for rolled back");
        }

        @Override
        public void notThisNode(String why) {
            told.add("not this node: " + why);
        }

        @Override
        public void fault(String what, Throwable cause) {
            told.add("fault: " + what);
        }
    }
}
