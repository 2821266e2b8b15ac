package dev.quorumvip.agent.linux.connection;

import dev.quorumvip.agent.linux.netlink.NeighborTable;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import dev.quorumvip.agent.serving.route.RedirectProbe;
import dev.quorumvip.api.Cidr;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * Acts as a client in this machine's subnet: it sends a TCP reset from the machine's own address to a held VIP, but to the
 * router's MAC address. The router sends the packet back, and perhaps a redirect. The kernel ignores both.
 *
 * @param thread runs the probe, which blocks it for a quarter of a second
 */
public record PacketRedirectProbe(AddressTable addresses, Executor thread) implements RedirectProbe {
    private static final Duration WAIT = Duration.ofMillis(250);

    /** RFC 863. */
    private static final int DISCARD_PORT = 9;

    private record Probe(NeighborEntry router, Connection connection) {}

    @Override
    public CompletableFuture<Set<InetAddress>> redirecting(Set<InetAddress> routers, List<InetAddress> vips) {
        CompletableFuture<Set<InetAddress>> result = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                List<Probe> probes = probes(routers, vips);
                result.complete(probes.isEmpty() ? Set.of() : send(probes));
            } catch (IOException | PacketFormatException | InterruptedException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Creates one probe per router and per subnet on the router's interface in which this machine has another neighbor. */
    private List<Probe> probes(Set<InetAddress> routerIps, List<InetAddress> vips) throws IOException {
        List<NeighborEntry> routers = NeighborTable.resolved(each -> routerIps.contains(each.ip()), Integer.MAX_VALUE);
        Set<MacAddress> routerMacs = routers.stream().map(NeighborEntry::mac).collect(Collectors.toSet());
        List<Probe> probes = new ArrayList<>();
        for (BoundAddress own : addresses.list(each -> !each.ours()
                && !each.ip().isLinkLocalAddress()
                && routers.stream().anyMatch(router -> router.interfaceIndex() == each.interfaceIndex()))) {
            Cidr subnet = new Cidr(own.ip(), own.prefixLength());
            if (NeighborTable.resolved(each -> subnet.hasInSubnet(each.ip()) && !routerMacs.contains(each.mac()), 1)
                    .isEmpty()) {
                continue;
            }
            vips.stream()
                    .filter(vip -> vip.getClass() == own.ip().getClass() && !subnet.hasInSubnet(vip))
                    .findFirst()
                    .map(vip -> new Connection(own.ip(), DISCARD_PORT, vip, DISCARD_PORT))
                    .ifPresent(connection -> routers.stream()
                            .filter(router -> router.interfaceIndex() == own.interfaceIndex())
                            .forEach(router -> probes.add(new Probe(router, connection))));
        }
        return probes;
    }

    private static Set<InetAddress> send(List<Probe> probes)
            throws IOException, PacketFormatException, InterruptedException {
        Set<InetAddress> asked =
                probes.stream().map(probe -> probe.connection.remote()).collect(Collectors.toSet());
        Set<InetAddress> redirecting = new HashSet<>();
        try (RawSocket socket = RawSocket.tappingRedirects()) {
            for (Probe probe : probes) {
                TcpSegment reset = new TcpSegment(probe.connection, TcpSegment.RST, 0, 0);
                socket.sendTo(reset, probe.router.interfaceIndex(), probe.router.mac());
            }
            Thread.sleep(WAIT);
            for (Optional<byte[]> packet = socket.receive(false); packet.isPresent(); packet = socket.receive(false)) {
                Redirect redirect = Redirect.parse(packet.get());
                if (asked.contains(redirect.destination)) {
                    redirecting.add(redirect.router);
                }
            }
        }
        return redirecting;
    }

    /** An ICMP redirect: RFC 792, without IP options, or RFC 4861 §4.5. */
    private record Redirect(InetAddress router, InetAddress destination) {
        static Redirect parse(byte[] packet) throws PacketFormatException {
            PacketReader in = new PacketReader(packet, ByteOrder.BIG_ENDIAN);
            boolean four = in.u8("version") >> 4 == 4;
            int length = four ? 4 : 16;
            in.bytes(four ? 11 : 7, "IP header");
            InetAddress router = in.ip(length, "source address");
            in.bytes(length + 8, "destination address and ICMP header");
            in.bytes(16, four ? "the original header up to its destination" : "target address");
            return new Redirect(router, in.ip(length, "redirected destination"));
        }
    }
}
