package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Inbox;
import dev.quorumvip.agent.runtime.LeaseWork;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects the agent's components to a {@link Host}, and queues the host's events on the event loop. Used by the agent, the
 * simulation and the transcripts.
 */
public final class Assembly {
    /** Handles a datagram on the agent's loop. */
    @FunctionalInterface
    public interface Receiver {
        void received(NodeId sender, ClusterAddress from, Message message);
    }

    private final Host host;
    private final AgentLoop loop;
    private final AgentParts parts;
    private final Inbox<NetworkEvent> networkEvents;
    private final DiskRehearsal disk;
    private volatile Receiver receiver = this::passToMember;
    private volatile @Nullable ClusterMember member;

    public Assembly(Host host, MemberSettings settings) {
        this.host = host;
        this.loop = host.loop();
        this.networkEvents = new Inbox<>(new NetworkEvent.Resync(), loop.signal(this::deliverNetworkEvents)::raise);
        AgentMetrics metrics = host.metrics();
        Host.Kernel kernel = host.kernel();
        Host.Programs programs = host.programs();
        LeaseVoter voter = new LeaseVoter(
                host.voterTable(),
                host.journal(),
                loop::now,
                reason -> metrics.voterRefused(reason.name().toLowerCase(Locale.ROOT)));
        Announcer announcer = new Announcer(
                kernel.frames(),
                host.clock(),
                kernel.routerRole(),
                new SegmentListener(),
                metrics::announcementSent,
                settings.frameLimit());
        this.disk = new DiskRehearsal(loop, host.journal(), programs.findings());
        this.parts = new AgentParts(
                host.self(),
                host.address(),
                loop,
                host.clock(),
                host.wallClock(),
                host.outbox(),
                host.consensus(),
                host.journal(),
                voter,
                kernel.addresses(),
                kernel.links(),
                kernel.routes(),
                announcer,
                programs.advertisers(),
                kernel.fence(),
                kernel.ports(),
                kernel.sourceNat(),
                settings.timing(),
                settings.nodeDefault(),
                settings.labels(),
                settings.voterRules(),
                settings.downgradeWindow(),
                programs.checks(),
                programs.hooks(),
                programs.units(),
                programs.findings(),
                metrics);
    }

    public AgentParts parts() {
        return parts;
    }

    /** This node as a member of its cluster; empty before it has joined. Thread-safe. */
    public Optional<ClusterMember> member() {
        return Optional.ofNullable(member);
    }

    /** Starts the work that needs no cluster. Must be called on the loop, once. */
    public void begin() {
        disk.start();
    }

    /** Routes subsequent datagrams to {@code next} instead of the member. */
    public void receiveWith(Receiver next) {
        receiver = next;
    }

    /** Creates the member without starting it. */
    public ClusterMember newMember(UUID clusterId, VoterSet voters, RunningMember.Owner owner) {
        ClusterMember made = new ClusterMember(clusterId, voters, parts, disk, owner);
        member = made;
        return made;
    }

    /** Starts port tests and connection resets. Must be called on the loop, after the member has started. */
    public void watchTcp(BooleanSupplier raftRuns) {
        host.tcp().ifPresent(tcp -> member().orElseThrow().watch(tcp, raftRuns));
    }

    /** Starts the member of a cluster that the host has founded itself. Must be called on the loop. */
    public void startMember(UUID clusterId, VoterSet voters, RunningMember.Owner owner) {
        begin();
        newMember(clusterId, voters, owner).start();
        watchTcp(() -> true);
    }

    /** Queues a datagram. Renewals and acks have priority, and voting never waits for the kernel. Thread-safe. */
    public void received(NodeId sender, ClusterAddress from, Message message) {
        boolean taken;
        // Until this node has a cluster, priority work could run before the lifecycle has started.
        if (message.isVoting() && member != null) {
            LeaseWork vote = () -> receiver.received(sender, from, message);
            taken = message.keepsLease() ? loop.offerUrgent(vote) : loop.offer(vote);
        } else {
            taken = loop.offer(() -> receiver.received(sender, from, message));
        }
        if (!taken) {
            host.metrics().eventDropped();
        }
    }

    /** Queues a change of an interface or address. Thread-safe. */
    public void observe(NetworkEvent event) {
        networkEvents.add(event);
    }

    private void deliverNetworkEvents() {
        networkEvents
                .take()
                .forEach(event ->
                        loop.deliver(() -> member().ifPresent(in -> in.holder().observe(event))));
    }

    /** Queues a change of a VIP's health on this node. Thread-safe. */
    public void healthChanged(VipChange change) {
        loop.deliver(() -> member().ifPresent(in -> in.holder().healthChanged(change)));
    }

    private void passToMember(NodeId sender, ClusterAddress from, Message message) {
        if (message instanceof Message.InCluster inside) {
            member().ifPresent(in -> in.received(sender, from, inside));
        }
    }

    /** Queues the ARP and neighbour discovery messages about addresses that concern this node. */
    private final class SegmentListener implements FrameListener {
        @Override
        public void onFrame(int interfaceIndex, byte[] frame) {
            ClusterMember in = member;
            if (in == null) {
                return;
            }
            try {
                NeighbourMessage message = NeighbourMessage.read(frame);
                if (in.segment().listensFor(message.address())) {
                    loop.offer(() -> in.segment().heard(interfaceIndex, message));
                }
            } catch (PacketFormatException e) {
                // Other programs may send packets that this agent cannot parse.
            }
        }

        @Override
        public void onFailure(FramePortException failure) {
            loop.offer(() -> parts.announcer().failed(failure));
        }
    }
}
