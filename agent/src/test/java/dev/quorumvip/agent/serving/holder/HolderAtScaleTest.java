package dev.quorumvip.agent.serving.holder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.frames.PcapFramePorts;
import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.netlink.RtnlLinkTable;
import dev.quorumvip.agent.linux.netlink.RtnlRouteTable;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.lease.LeaseTiming;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.agent.serving.layer2.announcement.ArpPacket;
import dev.quorumvip.agent.serving.layer2.announcement.FrameListener;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import dev.quorumvip.agent.serving.layer2.announcement.RouterRole;
import dev.quorumvip.agent.testkit.NoLogging;
import dev.quorumvip.agent.testkit.VethPair;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** A thousand VIPs on a real kernel. {@link ManyVipsTest} counts the calls that this takes, and {@code bin/bench} times it. */
@Timeout(120)
@ExtendWith(NoLogging.class)
class HolderAtScaleTest {
    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(30), Duration.ofSeconds(6));
    private static final int MANY = 1_000;

    private VethPair net;
    private RtnlAddressTable addresses;
    private RtnlLinkTable links;
    private RtnlRouteTable routes;
    private NftFence fence;
    private FramePort near;
    private FramePort far;
    private final Set<InetAddress> heard = ConcurrentHashMap.newKeySet();
    private final SessionLease lease = HolderBench.lease(1, TIMING.leaseDuration());

    @BeforeEach
    void open() throws Exception {
        net = VethPair.create();
        addresses = net.inNear(RtnlAddressTable::open);
        links = net.inNear(RtnlLinkTable::open);
        routes = net.inNear(RtnlRouteTable::open);
        fence = net.inNear(() -> NftFence.open("quorumvip_8800", TIMING.leaseDuration(), System::nanoTime));
        PcapFramePorts frames = new PcapFramePorts();
        near = net.inNear(() -> frames.open(VethPair.INTERFACE, new FrameListener() {}));
        far = net.inFar(() -> frames.open(VethPair.INTERFACE, new Ear(heard)));
    }

    @AfterEach
    void close() {
        if (net != null) {
            near.close();
            far.close();
            fence.close();
            links.close();
            routes.close();
            addresses.close();
            net.close();
        }
    }

    @Test
    void allAreBoundAnnouncedKeptAndRemoved() throws Exception {
        List<AssignedVip> vips = HolderBench.vips(MANY);
        Announcer announcer = new Announcer(
                (name, listener) -> near, System::nanoTime, RouterRole.HOST, new FrameListener() {}, kind -> {});
        AddressKeeper keeper = new AddressKeeper(
                addresses,
                links,
                routes,
                announcer,
                System::nanoTime,
                InstantSource.system(),
                fence,
                FencePlan.byKernelFence(TIMING),
                DefaultInterface.named(VethPair.INTERFACE),
                HolderRules.DEFAULTS,
                new Quiet());

        renew(keeper, vips);
        assertThat(addresses.listOurs()).hasSize(MANY);
        while (heard.size() < MANY) {
            var unused = announcer.tick();
            Thread.sleep(1);
        }
        renew(keeper, vips);
        assertThat(keeper.held()).hasSize(MANY);

        keeper.letGoAll("a test");
        assertThat(addresses.listOurs()).isEmpty();
    }

    /** The keeper asks for another renewal if its work outlasts one. */
    private void renew(AddressKeeper keeper, List<AssignedVip> vips) {
        do {
            HolderBench.confirm(lease, System.nanoTime());
        } while (keeper.keep(vips, lease));
    }

    /** Notes which addresses were announced. */
    private record Ear(Set<InetAddress> heard) implements FrameListener {
        @Override
        public void onFrame(byte[] frame) {
            try {
                heard.add(ArpPacket.parse(frame).senderIp());
            } catch (PacketFormatException e) {
                // The kernel's own neighbour discovery is heard as well.
            }
        }
    }

    private static final class Quiet implements HolderListener {
        @Override
        public void boundChanged(Collection<HeldVip> held) {}

        @Override
        public void cannotHold(AssignedVip vip, TransitionReason reason) {
            throw new AssertionError(vip + " " + reason);
        }

        @Override
        public void unbindFailed(HeldVip held, Exception cause) {
            throw new AssertionError(held.toString(), cause);
        }

        @Override
        public void fenceFailed(Exception cause) {
            throw new AssertionError(cause);
        }
    }
}
