package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.lifecycle.Journal;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.fence.PortFilter;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.hook.HookWatch;
import dev.quorumvip.agent.serving.layer2.announcement.FramePorts;
import dev.quorumvip.agent.serving.layer2.announcement.RouterRole;
import dev.quorumvip.agent.serving.local.ClientConnections;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.serving.unit.UnitSupervisor;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/**
 * The ports on which an {@link Assembly} runs. The agent provides real ones. The simulation provides simulated ones.
 *
 * @param address this node's cluster port
 * @param voterTable restored from the promises on disk at startup
 * @param tcp if empty, the member tests no ports and resets no connections
 */
public record Host(
        NodeId self,
        ClusterAddress address,
        AgentLoop loop,
        MonotonicClock clock,
        InstantSource wallClock,
        Outbox outbox,
        Consensus consensus,
        Journal journal,
        VoterTable voterTable,
        Kernel kernel,
        Programs programs,
        Optional<Tcp> tcp,
        AgentMetrics metrics) {
    /** The machine's interfaces, routes and packet filter. */
    public record Kernel(
            AddressTable addresses,
            LinkTable links,
            RouteTable routes,
            FramePorts frames,
            Fence fence,
            RouterRole routerRole,
            PortFilter ports,
            SourceNat sourceNat) {
        /** A kernel that forwards nothing and limits no ports. */
        public Kernel(AddressTable addresses, LinkTable links, RouteTable routes, FramePorts frames, Fence fence) {
            this(addresses, links, routes, frames, fence, RouterRole.HOST, PortFilter.NONE, SourceNat.NONE);
        }
    }

    /**
     * The components that run outside the event loop: advertisers other than layer 2, health checks, hooks and units. They report to
     * {@code findings}.
     */
    public record Programs(
            Map<Advertise, Advertiser.Factory> advertisers,
            EligibilityReporter.Checks checks,
            HookWatch hooks,
            UnitSupervisor units,
            FindingBoard findings) {
        public static Programs none() {
            return new Programs(Map.of(), vips -> {}, HookWatch.none(), UnitSupervisor.NONE, new FindingBoard());
        }
    }

    /** Opens TCP connections to other members, and resets client connections. */
    public record Tcp(PortWatch.Connector connector, ClientConnections.Ports connections) {}
}
