package dev.quorumvip.cli.doctor;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks an interface for VIPs by what /proc and /sys say.
 *
 * @param iface its name
 */
record InterfaceChecks(HostFiles host, String iface) {
    // linux/if.h
    private static final int IFF_UP = 0x1;
    private static final int IFF_LOOPBACK = 0x8;
    private static final int IFF_NOARP = 0x80;

    /** Whether it exists, is up, has carrier, and speaks ARP. */
    CheckOutcome state() {
        String what = "interface " + iface;
        // /proc/net is that of the process' network namespace, whatever /sys was mounted for.
        if (!names().contains(iface)) {
            return CheckOutcome.fail(what, "does not exist", "set --iface to one of: " + String.join(", ", names()));
        }
        Optional<Integer> flags = flags(iface);
        if (flags.isEmpty()) {
            return CheckOutcome.warn(
                    what,
                    "exists, but cannot be checked, because /sys was mounted in another network namespace",
                    "mount /sys in this namespace");
        }
        if ((flags.get() & IFF_UP) == 0) {
            return CheckOutcome.fail(what, "is down", "ip link set " + iface + " up");
        }
        // Reading it fails with EINVAL while the interface is down, and some drivers do not have it.
        if (host.read("/sys/class/net/" + iface + "/carrier")
                .filter("0"::equals)
                .isPresent()) {
            return CheckOutcome.fail(
                    what, "has no carrier, so it cannot hold a VIP", "plug in the cable, or check the switch port");
        }
        if ((flags.get() & (IFF_LOOPBACK | IFF_NOARP)) != 0) {
            return CheckOutcome.warn(
                    what,
                    "does not use ARP: other machines will not find the VIP",
                    "set --iface to an Ethernet interface");
        }
        return CheckOutcome.ok(what, "is up with carrier");
    }

    /** Whether another interface would answer ARP for a VIP on this one: Linux does, unless arp_ignore says otherwise. */
    CheckOutcome arpIgnore() {
        List<String> talkative = othersUp().stream()
                .filter(other -> effective(other, "arp_ignore") == 0)
                .toList();
        if (talkative.isEmpty()) {
            if (!names().contains(iface)) {
                return CheckOutcome.notChecked("arp_ignore", "interface " + iface + " was not found", "");
            }
            if (others().anyMatch(other -> flags(other).isEmpty())) {
                return CheckOutcome.notChecked(
                        "arp_ignore", "/sys does not show the other interfaces", "mount /sys in this namespace");
            }
            return CheckOutcome.ok("arp_ignore", "no other interface answers ARP for the VIPs on " + iface);
        }
        return CheckOutcome.warn(
                "arp_ignore",
                String.join(", ", talkative) + " would answer ARP for a VIP on " + iface
                        + ". This matters if the interfaces share a network segment",
                "sysctl -w net.ipv4.conf.all.arp_ignore=1");
    }

    /** All in this network namespace: proc_pid_net(5), dev, which has two lines of headings. */
    private List<String> names() {
        return host.lines("/proc/self/net/dev").stream()
                .skip(2)
                .map(line -> line.substring(0, Math.max(0, line.indexOf(':'))).strip())
                .filter(name -> !name.isEmpty())
                .toList();
    }

    /** An interface's IFF_ flags; empty if /sys does not have it. */
    private Optional<Integer> flags(String name) {
        return host.read("/sys/class/net/" + name + "/flags")
                .filter(text -> text.matches("0x[0-9a-f]{1,7}"))
                .map(Integer::decode);
    }

    /** Those that are up and could be on the same segment. */
    private List<String> othersUp() {
        return others().filter(name -> (flags(name).orElse(0) & IFF_UP) != 0).toList();
    }

    private Stream<String> others() {
        return names().stream().filter(name -> !name.equals(iface) && !name.equals("lo"));
    }

    /** A sysctl of IPv4 as it acts on an interface: the larger of its own and that for all (ip-sysctl.rst). */
    private int effective(String name, String sysctl) {
        int all = host.number("/proc/sys/net/ipv4/conf/all/" + sysctl).orElse(0);
        int own = host.number("/proc/sys/net/ipv4/conf/" + name + "/" + sysctl).orElse(0);
        return Math.max(all, own);
    }
}
