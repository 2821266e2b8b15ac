package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.finding.FenceFault;

/** Why the kernel fence ignores commands, and what to do about it. Findings and errors share these texts. */
public final class FenceText {
    private FenceText() {}

    public static String cause(FenceFault fault) {
        return switch (fault) {
            case LOOPBACK_DOWN -> "the interface lo is down";
            case LOOPBACK_WITHOUT_ARP -> "the interface lo has the flag NOARP";
            case IPV6_DISABLED -> "no interface has IPv6 (net.ipv6.conf.all.disable_ipv6)";
            case FILTERED -> "packets on the interface lo are dropped or delayed";
        };
    }

    public static String remedy(FenceFault fault) {
        return switch (fault) {
            case LOOPBACK_DOWN -> "run 'ip link set lo up'";
            case LOOPBACK_WITHOUT_ARP ->
                "run 'ip link set lo arp on', and remove '-arp' from the configuration of lo. Direct server return "
                        + "needs only the sysctls arp_ignore=1 and arp_announce=2";
            case IPV6_DISABLED ->
                "run 'sysctl -w net.ipv6.conf.all.disable_ipv6=0', and update the setting in /etc/sysctl.d";
            case FILTERED ->
                "let IP protocol 253 and ARP pass on lo. Check the nftables rules, the tc qdiscs and filters, and the MTU of lo";
        };
    }
}
