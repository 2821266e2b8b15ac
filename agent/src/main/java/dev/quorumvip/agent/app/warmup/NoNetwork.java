package dev.quorumvip.agent.app.warmup;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.NextHop;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.address.VipRoute;
import dev.quorumvip.agent.serving.layer2.announcement.FramePort;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Ports to an interface that does not exist. Nothing that is done to it reaches the kernel. */
final class NoNetwork {
    static final Link LINK = new Link(Integer.MAX_VALUE, "nowhere", MacAddress.ZERO, true, true);

    private NoNetwork() {}

    /** Reports removed addresses, as the kernel does. */
    record Addresses(Consumer<NetworkEvent> events) implements AddressTable {
        @Override
        public void bind(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime) {}

        @Override
        public void extend(int interfaceIndex, InetAddress ip, int prefixLength, Duration validLifetime) {}

        @Override
        public boolean unbind(int interfaceIndex, InetAddress ip, int prefixLength) {
            events.accept(new NetworkEvent.AddressRemoved(interfaceIndex, ip, prefixLength));
            return true;
        }

        @Override
        public boolean keepBehindOwn(Collection<AddressOnLink> all, Duration validLifetime) {
            return false;
        }

        @Override
        public List<BoundAddress> list() {
            return List.of();
        }
    }

    static final class Links implements LinkTable {
        @Override
        public Optional<Link> byName(String name) {
            return Optional.of(LINK);
        }

        @Override
        public List<Link> list() {
            return List.of(LINK);
        }
    }

    /** A routing table in which every subnet has a route already. */
    static final class Routes implements RouteTable {
        @Override
        public Map<VipRoute, IOException> addAll(Collection<VipRoute> routes) {
            return Map.of();
        }

        @Override
        public Map<VipRoute, IOException> removeAll(Collection<VipRoute> routes) {
            return Map.of();
        }

        @Override
        public void removeOurs() {}

        @Override
        public Optional<NextHop> nextHop(InetAddress vip, InetAddress client) {
            return Optional.of(new NextHop(LINK.index(), Optional.empty(), false));
        }
    }

    static final class Frames implements FramePort {
        @Override
        public void send(byte[] frame) {}

        @Override
        public void close() {}
    }
}
