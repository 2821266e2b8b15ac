package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds this node's address in the IP family that its cluster address does not have. A node may have several, and kube-proxy
 * listens only on the one that the kubelet chose, so a check tries each.
 */
final class OtherFamilyAddress {
    /** Listing the interfaces is slow on a node with hundreds of Pods, and each Service has a check. */
    private static final Duration REFRESH = Duration.ofSeconds(10);

    /** A node may have thousands of addresses, for example in kube-proxy's ipvs mode. */
    private static final int MOST_CANDIDATES = 8;

    private final InetAddress node;
    private final MonotonicClock clock;
    private List<InetAddress> candidates = List.of();
    private long listedAtNanos;

    OtherFamilyAddress(InetAddress node, MonotonicClock clock) {
        this.node = node;
        this.clock = clock;
        this.listedAtNanos = clock.nanos() - REFRESH.toNanos();
    }

    /** The most likely address comes first. */
    List<InetAddress> all() throws IOException {
        List<InetAddress> all = candidates();
        if (all.isEmpty()) {
            throw new UnknownHostException(
                    "this node has no " + (node instanceof Inet4Address ? "IPv6" : "IPv4") + " address");
        }
        return all;
    }

    /** Those on the cluster address's interface come first. On each interface, VIPs come last, by their long prefix. */
    private synchronized List<InetAddress> candidates() throws SocketException {
        if (clock.nanos() - listedAtNanos >= REFRESH.toNanos()) {
            candidates = NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparing(link -> link.inetAddresses().noneMatch(node::equals)))
                    .flatMap(OtherFamilyAddress::addresses)
                    .filter(address -> address instanceof Inet4Address != node instanceof Inet4Address)
                    .filter(address ->
                            !address.isLinkLocalAddress() && address.isLoopbackAddress() == node.isLoopbackAddress())
                    .limit(MOST_CANDIDATES)
                    .toList();
            listedAtNanos = clock.nanos();
        }
        return candidates;
    }

    private static Stream<InetAddress> addresses(NetworkInterface link) {
        return link.getInterfaceAddresses().stream()
                .sorted(Comparator.comparing(InterfaceAddress::getNetworkPrefixLength))
                .map(InterfaceAddress::getAddress);
    }
}
