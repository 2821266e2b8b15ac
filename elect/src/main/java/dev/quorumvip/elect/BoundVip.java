package dev.quorumvip.elect;

import dev.quorumvip.agent.app.config.KernelFenceMode;
import dev.quorumvip.agent.linux.frames.PcapFramePorts;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.ProcRouterRole;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.RtnlNetworkEvents;
import dev.quorumvip.agent.linux.netlink.RtnlRouteTable;
import dev.quorumvip.agent.linux.nftables.AgentTables;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.linux.nftables.OwnerSocket;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.runtime.CloseStack;
import dev.quorumvip.agent.runtime.Inbox;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.fence.FenceMemory;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.fence.NoKernelFence;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePortException;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.IpText;
import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.hold.HoldTiming;
import dev.quorumvip.elect.hold.OwnAddressCheck;
import dev.quorumvip.elect.hold.VipHold;
import java.io.IOException;
import java.net.Inet4Address;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prepares this machine for {@code --bind}, and connects {@link VipHold} with the kernel. */
final class BoundVip implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BoundVip.class);

    private final CloseStack resources = new CloseStack();
    private final ElectConfig.Bind bind;
    private final RtnlAddressTable addresses;
    private final RtnlLinkTable links;
    private final HoldTiming timing;
    private final VipHold hold;
    private final Inbox<NetworkEvent> inbox = new Inbox<>(new NetworkEvent.Resync(), this::observeSoon);
    private volatile Consumer<Runnable> loop = work -> {};

    /** Removes what an earlier run has left, and sets up the kernel fence. */
    BoundVip(ElectConfig config, ElectConfig.Bind bind, MonotonicClock clock, VipHold.Listener listener)
            throws ElectStartException {
        this.bind = bind;
        try {
            addresses = resources.add(RtnlAddressTable.open());
            links = resources.add(RtnlLinkTable.open());
            RtnlRouteTable routes = resources.add(RtnlRouteTable.open());
            Link link = links.byName(bind.interfaceName())
                    .orElseThrow(() -> new ElectStartException("there is no interface '" + bind.interfaceName()
                            + "' on this machine. Correct 'interface' in vip-manager's file"));
            refuseOwnAddress();
            clearLeftover();
            routes.removeOurs();
            Optional<KernelFence> fence = fence(config, clock);
            this.timing = timing(config, fence.isPresent());
            PcapFramePorts frames = new PcapFramePorts();
            frames.warmUp();
            FrameFailures failures = new FrameFailures();
            Announcer announcer =
                    resources.add(new Announcer(frames, clock, new ProcRouterRole(), failures, kind -> {}));
            failures.handler = failure -> loop.accept(() -> announcer.failed(failure));
            prepare(announcer, link);
            this.hold = new VipHold(
                    addresses,
                    links,
                    routes,
                    announcer,
                    clock,
                    InstantSource.system(),
                    fence.orElseGet(NoKernelFence::new),
                    timing,
                    bind.vip(),
                    bind.interfaceName(),
                    listener);
            LOG.atInfo()
                    .addKeyValue("address", bind.vip())
                    .addKeyValue("interface", bind.interfaceName())
                    .addKeyValue("kernel_fence", fence.isPresent())
                    .addKeyValue("lease_ms", timing.lease().leaseDuration().toMillis())
                    .log("--bind is set: this process will hold the VIP whenever this node is the leader");
        } catch (IOException e) {
            close();
            throw new ElectStartException("this machine cannot hold the VIP: " + e.getMessage(), e);
        } catch (ElectStartException e) {
            close();
            throw e;
        }
    }

    VipHold hold() {
        return hold;
    }

    HoldTiming timing() {
        return timing;
    }

    /** Begins to watch interfaces and addresses. {@code electorsLoop} runs work on the elector's thread. */
    void listen(Consumer<Runnable> electorsLoop) throws ElectStartException {
        loop = electorsLoop;
        try {
            RtnlNetworkEvents events = resources.add(new RtnlNetworkEvents());
            events.start(event -> {
                if (concerns(event)) {
                    inbox.add(event);
                }
            });
            // There were no events for earlier changes.
            loop.accept(() -> hold.observe(new NetworkEvent.Resync()));
        } catch (IOException e) {
            throw new ElectStartException("cannot watch the interfaces of this machine: " + e.getMessage(), e);
        }
    }

    private void observeSoon() {
        loop.accept(() -> inbox.take().forEach(hold::observe));
    }

    private boolean concerns(NetworkEvent event) {
        return !(event instanceof NetworkEvent.AddressAdded(BoundAddress address))
                || !address.ours()
                || address.ip().equals(bind.vip().ip());
    }

    private Optional<KernelFence> fence(ElectConfig config, MonotonicClock clock)
            throws ElectStartException, NetlinkException {
        // Each VIP has a table of its own, which the next run finds by its name.
        String table =
                AgentTables.ELECTOR_PREFIX + AgentTables.nameOf(bind.vip().ip());
        OwnerSocket copies = resources.add(OwnerSocket.open(table));
        if (bind.kernelFence() == KernelFenceMode.OFF) {
            NftFence.removeLeftover(table, copies);
            return Optional.empty();
        }
        Duration lease = HoldTiming.byKernelFence(config.lockDelay(), config.ttl())
                .lease()
                .leaseDuration();
        try {
            KernelFence fence =
                    resources.add(NftFence.watched(table, Optional.empty(), copies, FenceMemory.NONE, lease, clock));
            fence.cover(new KernelFence.Coverage(Set.of(bind.vip().ip()), Set.of()));
            return Optional.of(fence);
        } catch (NetlinkException e) {
            // An elector has no vote to keep, so 'auto' leaves the retries to the service manager.
            throw new ElectStartException(
                    "--bind requires " + VipHold.FENCE + ", but the fence cannot be armed: " + e.getMessage()
                            + ". The fence needs " + NftFence.NEEDS + ". To run without it, set --kernel-fence=off",
                    e);
        }
    }

    private static HoldTiming timing(ElectConfig config, boolean kernelFence) throws ElectStartException {
        if (kernelFence) {
            return HoldTiming.byKernelFence(config.lockDelay(), config.ttl());
        }
        return HoldTiming.byAddressLifetime(config.lockDelay(), config.ttl())
                .orElseThrow(() -> new ElectStartException("a lock delay of " + DurationText.of(config.lockDelay())
                        + " is too short without " + VipHold.FENCE
                        + ". The kernel may keep an expired address for more than a second, so two machines "
                        + "could hold the VIP. Set --lock-delay=3s or more on every machine"));
    }

    /** If the VIP is the machine's own address, removing it would make the machine unreachable. */
    private void refuseOwnAddress() throws IOException, ElectStartException {
        Optional<BoundAddress> own = OwnAddressCheck.among(addresses.list(), bind.vip());
        if (own.isPresent()) {
            String name = links.list().stream()
                    .filter(link -> link.index() == own.get().interfaceIndex())
                    .map(Link::name)
                    .findFirst()
                    .orElse(bind.interfaceName());
            String ip = IpText.of(own.get().ip());
            String version = own.get().ip() instanceof Inet4Address ? "IPv4" : "IPv6";
            throw new ElectStartException("the virtual IP " + ip + " (setting 'ip') seems to be this machine's own "
                    + "address, because interface " + name + " has no other " + version
                    + " address. Choose a virtual IP that does not belong to any "
                    + "machine. If vip-manager left the address behind, remove it: ip address del " + ip + "/"
                    + own.get().prefixLength() + " dev " + name);
        }
    }

    private void clearLeftover() throws IOException {
        List<AddressOnLink> left = VipHold.clearLeftover(addresses, bind.vip());
        if (!left.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("address", CommaList.of(left))
                    .log("the VIP was already on this machine, and was removed. When you use --bind, "
                            + "vip-manager must not be running");
        }
    }

    private static void prepare(Announcer announcer, Link link) throws FramePortException {
        try {
            announcer.prepare(link);
        } catch (FramePortException e) {
            if (e.reason() != FramePortException.Reason.LINK_DOWN) {
                throw e;
            }
            LOG.atWarn()
                    .addKeyValue("interface", link.name())
                    .log("the interface is down: this machine cannot hold the VIP until the interface is up");
        }
    }

    /** Removes the address before the process ends because of a fault. Any thread may call this. */
    void abandon() {
        try {
            var unused = VipHold.clearLeftover(addresses, bind.vip());
        } catch (IOException | RuntimeException e) {
            LOG.atError()
                    .setCause(e)
                    .log("cannot remove the VIP: the kernel will remove the address when its lifetime ends");
        }
    }

    @Override
    public void close() {
        resources.close();
    }

    /** Ignores frames from other machines. It only has to know when announcements can no longer be sent. */
    private static final class FrameFailures implements FrameListener {
        private volatile Consumer<FramePortException> handler = failure -> {};

        @Override
        public void onFailure(FramePortException failure) {
            handler.accept(failure);
        }
    }
}
