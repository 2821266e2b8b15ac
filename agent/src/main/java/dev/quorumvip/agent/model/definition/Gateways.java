package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.VipAddressException;
import dev.quorumvip.api.VipAddressSyntax;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The routers by which a virtual IP answers clients beyond its subnet.
 *
 * @param ips none, or one for each family at most
 */
public record Gateways(List<InetAddress> ips) {
    /** The node's own routes are enough. */
    public static final Gateways NONE = new Gateways(List.of());

    public Gateways {
        ips = List.copyOf(ips);
        if (ips.stream().map(InetAddress::getClass).distinct().count() < ips.size()) {
            throw new IllegalArgumentException("only one gateway per address family is allowed");
        }
    }

    /**
     * Reads an address, or an IPv4 and an IPv6 one with a comma between them.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    static Gateways parse(String text) {
        return new Gateways(Arrays.stream(text.split(",", -1))
                .map(ScalarText::trim)
                .map(IpText::withoutBrackets)
                .map(Gateways::address)
                .toList());
    }

    private static InetAddress address(String text) {
        try {
            return VipAddress.parse(VipAddressSyntax.single(text)).ip();
        } catch (VipAddressException e) {
            throw new IllegalArgumentException(
                    "'" + ObjectFields.shown(text)
                            + "' is not a router address. Write for example 192.0.2.1, or 192.0.2.1,fe80::1 for both address families");
        }
    }

    /** Whether one of them should be on the same segment as these addresses, and does not look like it. */
    boolean looksForeignTo(List<VipAddress> addresses) {
        return ips.stream()
                .filter(gateway -> !gateway.isLinkLocalAddress())
                .anyMatch(gateway -> addresses.stream().noneMatch(vip -> isNear(gateway, vip)));
    }

    /** A single address says nothing of its subnet. */
    private static boolean isNear(InetAddress gateway, VipAddress vip) {
        int bits = Cidr.bits(gateway);
        return gateway.getClass() == vip.ip().getClass()
                && (vip.prefixLength() == bits || new Cidr(vip.ip(), vip.prefixLength()).hasInSubnet(gateway));
    }

    /** As it is read; the IPv4 one first. */
    @Override
    public String toString() {
        return ips.stream()
                .sorted((a, b) -> Boolean.compare(b instanceof Inet4Address, a instanceof Inet4Address))
                .map(IpText::of)
                .collect(Collectors.joining(","));
    }
}
