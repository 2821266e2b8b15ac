package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.SubnetList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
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
public final class ForeignSubnets {
    private ForeignSubnets() {}

    /**
     * Returns a finding for each such subnet.
     *
     * @param vips the addresses by the VIP's name; single addresses (/32, /128) have no subnet and are skipped
     * @param own this machine's addresses, which are read only if the members' addresses do not suffice
     */
    static List<Diagnostic> of(Map<String, List<VipAddress>> vips, Collection<MemberStatus> members, AddressTable own) {
        SortedMap<String, SortedSet<String>> strange = new TreeMap<>();
        vips.forEach((name, addresses) -> addresses.stream()
                .filter(vip -> vip.prefixLength() < Cidr.bits(vip.ip()))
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
                .<Diagnostic>map(
                        subnet -> new MachineDiagnostic.ForeignSubnet(subnet.getKey(), List.copyOf(subnet.getValue())))
                .toList();
    }

    /** The subnets of this machine's interfaces, in which a virtual IP is not foreign. */
    public static SubnetList local(LinkTable links, AddressTable addresses) {
        try {
            List<BoundAddress> own = withSubnet(addresses);
            Map<String, List<String>> subnets = new HashMap<>();
            for (Link link : links.list()) {
                subnets.put(
                        link.name(),
                        own.stream()
                                .filter(address ->
                                        address.interfaceIndex() == link.index() && address.prefixLength() > 0)
                                .map(address -> subnet(new VipAddress(address.ip(), address.prefixLength())))
                                .distinct()
                                .toList());
            }
            return new SubnetList(subnets);
        } catch (IOException e) {
            throw new UncheckedIOException("the interfaces cannot be listed", e);
        }
    }

    private static String subnet(VipAddress vip) {
        return IpText.of(vip.subnet()) + "/" + vip.prefixLength();
    }

    private static boolean isBeside(VipAddress vip, InetAddress node) {
        return vip.ip().getAddress().length == node.getAddress().length
                && new VipAddress(node, vip.prefixLength()).subnet().equals(vip.subnet());
    }

    /** This machine's addresses, without virtual IPs, which agents bind as single addresses. */
    private static List<BoundAddress> withSubnet(AddressTable own) throws IOException {
        return own.list(BoundAddress::hasSubnet);
    }

    private static List<BoundAddress> listed(AddressTable own) {
        try {
            return withSubnet(own);
        } catch (IOException e) {
            return List.of();
        }
    }
}
