package dev.quorumvip.agent.app.node;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.MemberStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds virtual IPs in subnets in which no node is known to have an address; they may be mistyped. Known are the
 * members' cluster addresses and all addresses of this machine.
 */
final class ForeignSubnets {
    private ForeignSubnets() {}

    /**
     * Returns a warning for each such subnet.
     *
     * @param vips the addresses by the VIP's name; single addresses (/32, /128) have no subnet and are skipped
     * @param own this machine's addresses, which are read only if the members' addresses do not suffice
     */
    static List<String> warnings(
            Map<String, List<VipAddress>> vips, Collection<MemberStatus> members, AddressTable own) {
        SortedMap<String, SortedSet<String>> strange = new TreeMap<>();
        vips.forEach((name, addresses) -> addresses.stream()
                .filter(vip -> vip.prefixLength() < vip.ip().getAddress().length * Byte.SIZE)
                .filter(vip -> members.stream()
                        .noneMatch(member -> isBeside(
                                vip, ClusterAddress.parse(member.address()).ip())))
                .forEach(vip -> strange.computeIfAbsent(subnet(vip), subnet -> new TreeSet<>())
                        .add(name)));
        if (!strange.isEmpty()) {
            List<BoundAddress> here = listed(own);
            strange.keySet()
                    .removeIf(subnet ->
                            here.stream().anyMatch(address -> isBeside(VipAddress.parse(subnet), address.ip())));
        }
        return strange.entrySet().stream()
                .map(subnet -> "no node is known to have an address in " + subnet.getKey() + ", the subnet of "
                        + String.join(", ", subnet.getValue())
                        + ": if that is right, clients in other subnets need a route to it")
                .toList();
    }

    private static String subnet(VipAddress vip) {
        return IpText.of(vip.subnet()) + "/" + vip.prefixLength();
    }

    private static boolean isBeside(VipAddress vip, InetAddress node) {
        return vip.ip().getAddress().length == node.getAddress().length
                && new VipAddress(node, vip.prefixLength()).subnet().equals(vip.subnet());
    }

    /** This machine's addresses, without virtual IPs, which agents bind as single addresses. */
    private static List<BoundAddress> listed(AddressTable own) {
        try {
            return own.list().stream()
                    .filter(address -> address.prefixLength() < address.ip().getAddress().length * Byte.SIZE)
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
