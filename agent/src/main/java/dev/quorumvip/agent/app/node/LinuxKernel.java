package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.app.config.AgentConfig;
import dev.quorumvip.agent.app.member.Host;
import dev.quorumvip.agent.linux.connection.PacketRedirectProbe;
import dev.quorumvip.agent.linux.frames.PcapFramePorts;
import dev.quorumvip.agent.linux.netlink.DiagBgpSessions;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.ProcRouterRole;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.RtnlRouteTable;
import dev.quorumvip.agent.linux.nftables.NftPortFilter;
import dev.quorumvip.agent.linux.nftables.NftSourceNat;
import dev.quorumvip.agent.linux.nftables.OtherAgents;
import dev.quorumvip.agent.linux.nftables.OwnerSocket;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.AgentStartException;
import dev.quorumvip.agent.runtime.CloseStack;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.fence.PortFilter;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.holder.StaleAddresses;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.agent.serving.local.Fence;
import dev.quorumvip.agent.serving.route.RouteAdvertiser;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the agent's kernel adapters, and removes the kernel state that a previous run left behind. */
final class LinuxKernel {
    private static final Logger LOG = LoggerFactory.getLogger(LinuxKernel.class);

    private final AgentConfig config;
    private final MonotonicClock clock;
    private final PcapFramePorts frames;
    private final CloseStack resources;
    private final RtnlLinkTable links;
    private final RtnlAddressTable addresses;
    private final RtnlRouteTable routes;
    private final DiagBgpSessions bgp;
    private Optional<Link> link = Optional.empty();
    private OwnerSocket copies = OwnerSocket.NONE;
    private Optional<Fence> fence = Optional.empty();

    /** Does not modify the machine. Call before the loop is added to {@code resources}, so that the fence outlives the loop. */
    LinuxKernel(AgentConfig config, MonotonicClock clock, PcapFramePorts frames, CloseStack resources)
            throws IOException {
        this.config = config;
        this.clock = clock;
        this.frames = frames;
        this.resources = resources;
        this.links = resources.add(RtnlLinkTable.open());
        this.addresses = resources.add(RtnlAddressTable.open());
        this.routes = resources.add(RtnlRouteTable.open());
        this.bgp = resources.add(new DiagBgpSessions(config.bgpPeers()));
        resources.add(() -> copies.close());
        resources.add(() -> fence.ifPresent(Fence::close));
    }

    /** Removes all of the agent's addresses, and reports each failure. */
    void unbindAll(Consumer<Exception> failures) {
        addresses.unbindOurs(failures);
    }

    /**
     * Removes the addresses, routes and tables of an earlier run, and arms the fence.
     *
     * @param recorded the addresses that were still bound when that run ended
     */
    Host.Kernel takeOver(List<StaleAddresses.Recorded> recorded, FenceMemory memory)
            throws IOException, AgentStartException {
        link = removeAddresses(recorded);
        removeRoutes();
        if (!config.iface().isNone()) {
            copies = OwnerSocket.open(FenceSetup.tableOf(config));
        }
        Fence armed = FenceSetup.arm(config, copies, memory, clock);
        fence = Optional.of(armed);
        return new Host.Kernel(
                addresses,
                links,
                routes,
                frames,
                armed,
                new ProcRouterRole(),
                resources.add(inKernel(table -> NftPortFilter.open(table, copies), PortFilter.NONE)),
                resources.add(inKernel(NftSourceNat::open, SourceNat.NONE)));
    }

    Advertiser.Factory routeAdvertiser(AgentLoop loop, FindingBoard findings) {
        RouteAdvertiser.Parts parts = new RouteAdvertiser.Parts(
                routes, addresses, links, bgp, new PacketRedirectProbe(addresses, bgp.thread()), findings);
        return (listener, layer2) -> new RouteAdvertiser(loop, parts, config.bgpPeers(), layer2, listener);
    }

    /** Opens the interface for announcements, which takes tens of milliseconds. */
    void prepare(Announcer announcer) throws FramePortException {
        if (link.isEmpty()) {
            return;
        }
        try {
            announcer.prepare(link.get());
        } catch (FramePortException e) {
            if (e.reason() != FramePortException.Reason.LINK_DOWN) {
                throw e;
            }
            LOG.atWarn()
                    .addKeyValue("interface", link.get().name())
                    .log("the interface is down: this node cannot hold VIPs until the interface is up");
        }
    }

    /** @return the interface that carries the VIPs; a witness has none */
    private Optional<Link> removeAddresses(List<StaleAddresses.Recorded> recorded) throws IOException {
        List<InetAddress> own =
                recorded.stream().map(StaleAddresses.Recorded::ip).toList();
        StaleAddresses.clear(
                addresses, links, recorded, OtherAgents.addresses(addresses, FenceSetup.tableOf(config), own));
        if (config.iface().isNone()) {
            return Optional.empty();
        }
        Optional<Link> link = links.byName(config.iface().name());
        if (link.isEmpty()) {
            throw new IOException("there is no interface '" + config.iface().name()
                    + "' on this machine (--iface); the available interfaces are "
                    + links.list().stream().map(Link::name).collect(Collectors.joining(", ")));
        }
        return link;
    }

    /**
     * Removes the routes of a previous run. A leftover route is harmless without its address, so a failure does not prevent
     * startup.
     */
    private void removeRoutes() {
        try {
            routes.removeOurs();
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot remove the routes left by an earlier run of this agent");
        }
    }

    /** Opens a component that has its own nftables tables. */
    private interface Opening<T> {
        T open(String fence) throws NetlinkException;
    }

    /** @param none the fallback for a node without VIPs, or if the tables of a previous run cannot be removed */
    private <T> T inKernel(Opening<T> opening, T none) {
        if (config.iface().isNone()) {
            return none;
        }
        try {
            return opening.open(FenceSetup.tableOf(config));
        } catch (NetlinkException e) {
            LOG.atWarn().setCause(e).log("cannot remove the nftables tables left by an earlier run of this agent");
            return none;
        }
    }
}
