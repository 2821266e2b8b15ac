package dev.quorumvip.cli.setup;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import dev.quorumvip.cli.command.CommandFailedException;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Chooses this machine's cluster address. */
final class OwnAddresses {
    private OwnAddresses() {}

    /** Refuses a virtual IP that this machine has already. */
    static void requireForeign(VipAddress vip) {
        if (all().stream().anyMatch(own -> own.getAddress().equals(vip.ip()))) {
            throw new CommandFailedException(IpText.of(vip.ip())
                    + " is already in use by this machine: a virtual IP needs a free address. Nothing was changed.");
        }
    }

    /** The one in the virtual IP's subnet. */
    static InetAddress beside(VipAddress vip) {
        List<InterfaceAddress> all = all();
        return all.stream()
                .filter(own -> !own.getAddress().equals(vip.ip()))
                .filter(own -> new Cidr(own.getAddress(), own.getNetworkPrefixLength()).hasInSubnet(vip.ip()))
                .map(InterfaceAddress::getAddress)
                .findFirst()
                .orElseThrow(
                        () -> new CommandFailedException("no interface of this machine has an address in the subnet of "
                                + vip + ". This machine has " + text(all)
                                + ". Check the virtual IP, or set the cluster address with --bind-cluster IP:PORT"));
    }

    /** The only one that is there, apart from loopback. */
    static InetAddress only() {
        List<InterfaceAddress> all = all().stream()
                .filter(own -> !own.getAddress().isLinkLocalAddress())
                .toList();
        if (all.size() != 1) {
            throw new CommandFailedException("cannot choose a cluster address, because this machine has " + text(all)
                    + ". Specify one with --bind-cluster IP:PORT");
        }
        return all.getFirst().getAddress();
    }

    /** The one that this machine would speak to that other one with. */
    static InetAddress towards(ClusterAddress other) {
        // Connecting a datagram socket sends nothing: it asks the kernel for the way.
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(other.toSocketAddress());
            InetAddress own = socket.getLocalAddress();
            if (own.equals(other.ip())) {
                throw new CommandFailedException(
                        other + " is this machine itself: give the address of a cluster member");
            }
            return own;
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailedException("there is no route to " + other + ": " + e.getMessage());
        }
    }

    private static List<InterfaceAddress> all() {
        List<InterfaceAddress> all = new ArrayList<>();
        try {
            for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
                if (each.isUp() && !each.isLoopback()) {
                    all.addAll(each.getInterfaceAddresses());
                }
            }
        } catch (SocketException e) {
            throw new CommandFailedException("the interfaces of this machine cannot be read: " + e.getMessage());
        }
        return all;
    }

    private static String text(List<InterfaceAddress> addresses) {
        return addresses.isEmpty()
                ? "no address"
                : addresses.stream()
                        .map(each -> IpText.of(each.getAddress()) + "/" + each.getNetworkPrefixLength())
                        .collect(Collectors.joining(", "));
    }
}
