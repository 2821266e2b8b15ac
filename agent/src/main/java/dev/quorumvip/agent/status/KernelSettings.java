package dev.quorumvip.agent.status;
import dev.quorumvip.agent.status.catalogue.Names;

import static dev.quorumvip.api.Severity.INFO;
import static dev.quorumvip.api.Severity.WARNING;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds sysctls that let this machine answer for a VIP that it does not hold, or keep it from serving one that it holds. The
 * rules are those of the kernel's Documentation/networking/ip-sysctl.rst.
 *
 * @param root {@code /}, or a directory of a test that looks like it
 * @param ownAddresses by interface, the machine's IPv4 addresses that have a subnet
 */
public record KernelSettings(Path root, Supplier<Map<String, List<InetAddress>>> ownAddresses) {
    /** The code of a setting with which clients get no answer from a holder. */
    static final String BLOCKS_VIP = "SYSCTL_BLOCKS_VIP";

    private static final String ANSWERS = "SYSCTL_ANSWERS_FOR_VIP";
    private static final String LIMITS = "SYSCTL_LIMITS_VIP";
    private static final String IPV4 = "ipv4";
    private static final String IPV6 = "ipv6";

    private static final Rule IGNORES_ANNOUNCEMENTS = new Rule(
            INFO,
            LIMITS,
            0,
            "this node ignores announcements (gratuitous ARP or unsolicited neighbor advertisements), so it is slow "
                    + "to reach %s after a move");
    private static final Rule IGNORES_PING =
            new Rule(INFO, LIMITS, 0, "this node does not answer ping while it holds %s");

    // Values of arp_ignore and rp_filter.
    private static final int SAME_SUBNET_ONLY = 2;
    private static final int NEVER = 8;
    private static final int STRICT = 1;

    /** Default routes come first in /proc/net/route, which is huge on a router. */
    private static final int ROUTES_READ = 20;

    /**
     * An address of a VIP that is advertised on an interface.
     *
     * @param inSubnet whether another address is in its subnet
     * @param mayHold whether the VIP's definition selects this machine
     * @param hasGateway whether its replies have a route of their own
     */
    public record Use(String vip, boolean ipv6, Predicate<InetAddress> inSubnet, boolean mayHold, boolean hasGateway) {
        /** Stands for any IPv4 VIP, where the real ones are not known. */
        public static final Use ANY = new Use("a virtual IP", false, ip -> true, true, false);

        public static Use of(String vip, VipAddress address, boolean mayHold, boolean hasGateway) {
            boolean ipv6 = !(address.ip() instanceof Inet4Address);
            return new Use(
                    vip,
                    ipv6,
                    ip -> !ipv6
                            && new VipAddress(ip, address.prefixLength())
                                    .subnet()
                                    .equals(address.subnet()),
                    mayHold,
                    hasGateway);
        }
    }

    /** A sysctl with its value. */
    private record Setting(List<String> path, int value) {
        /** As sysctl(8) writes it, which has a slash for a dot in the name of an interface. */
        String name() {
            return "net."
                    + String.join(
                            ".",
                            path.stream().map(part -> part.replace('.', '/')).toList());
        }
    }

    /**
     * What a harmful value of a sysctl causes.
     *
     * @param better the value to recommend
     * @param effect with {@code %s} for the VIPs
     */
    private record Rule(Severity severity, String code, int better, String effect) {
        /** Adds a finding for each of these settings, if any VIP is affected. */
        void report(List<Setting> harmful, List<Use> affected, List<Finding> to) {
            if (affected.isEmpty()) {
                return;
            }
            List<String> vips = names(affected);
            for (Setting setting : harmful) {
                String cause = setting.name() + " is " + setting.value + ": " + effect.replace("%s", Names.vips(vips));
                String remedy = "run 'sysctl -w " + setting.name() + "=" + better
                        + "', and update the setting in /etc/sysctl.d";
                to.add(Finding.of(severity, code, cause, remedy).forVips(vips));
            }
        }
    }

    /** The settings of the machine on which this runs. */
    public static KernelSettings ofThisMachine() {
        return new KernelSettings(Path.of("/"), KernelSettings::addressesOfThisMachine);
    }

    /** The findings for these addresses on an interface. It reads files, so do not call it on the agent's loop. */
    public List<Finding> examine(String iface, List<Use> uses) {
        List<Finding> findings = new ArrayList<>();
        if (Files.isDirectory(root.resolve("proc/sys/net/ipv4/conf").resolve(iface))) {
            List<Use> ipv4 = uses.stream().filter(use -> !use.ipv6).toList();
            List<Use> ipv6 = uses.stream().filter(Use::ipv6).toList();
            if (!ipv4.isEmpty()) {
                asNeighbour(iface, ipv4, findings);
                asHolder(iface, only(ipv4, Use::mayHold), findings);
            }
            if (!ipv6.isEmpty()) {
                ofIpv6(iface, ipv6, findings);
            }
        }
        return findings;
    }

    private void asNeighbour(String iface, List<Use> uses, List<Finding> to) {
        String answers = "this node may answer ARP requests for %s even when it is not the holder. "
                + "This happens if the node forwards traffic for that address";
        new Rule(WARNING, ANSWERS, 0, answers).report(on(IPV4, iface, "proxy_arp_pvlan"), uses, to);
        new Rule(WARNING, ANSWERS, 0, answers + " through another interface")
                .report(on(IPV4, iface, "proxy_arp"), uses, to);
        IGNORES_ANNOUNCEMENTS.report(on(IPV4, iface, "drop_gratuitous_arp"), uses, to);
    }

    private void asHolder(String iface, List<Use> uses, List<Finding> to) {
        String silent = "this node does not answer ARP requests while it holds %s";
        new Rule(WARNING, BLOCKS_VIP, 1, silent).report(inEffect(iface, "arp_ignore", NEVER), uses, to);

        List<Setting> sameSubnetOnly = inEffect(iface, "arp_ignore", SAME_SUBNET_ONLY);
        if (!sameSubnetOnly.isEmpty()) {
            // A VIP is bound as a /32, so only another address can match the sender's subnet.
            List<InetAddress> own = ownAddresses.get().getOrDefault(iface, List.of());
            new Rule(
                            WARNING,
                            BLOCKS_VIP,
                            1,
                            silent + ", because " + iface + " has no other address in the VIP's subnet")
                    .report(sameSubnetOnly, only(uses, use -> own.stream().noneMatch(use.inSubnet)), to);
        }

        List<Setting> filters = on(IPV4, iface, "arp_filter");
        if (!filters.isEmpty()) {
            Map<String, List<InetAddress>> others = new HashMap<>(ownAddresses.get());
            others.remove(iface);
            List<InetAddress> elsewhere =
                    others.values().stream().flatMap(List::stream).toList();
            String effect = "this node has a second interface in the subnet of %s. If the route to a client uses "
                    + "the second interface, " + iface + " does not answer that client's ARP requests";
            new Rule(WARNING, LIMITS, 0, effect)
                    .report(filters, only(uses, use -> elsewhere.stream().anyMatch(use.inSubnet)), to);
        }

        List<Setting> strict = inEffect(iface, "rp_filter", STRICT);
        if (!strict.isEmpty() && defaultRouteAvoids(iface)) {
            String effect =
                    "the default route does not use " + iface + ", so packets to %s from other subnets are dropped";
            new Rule(WARNING, LIMITS, 2, effect).report(strict, only(uses, use -> !use.hasGateway), to);
        }
        IGNORES_PING.report(nonZero(IPV4, "icmp_echo_ignore_all"), uses, to);
    }

    private void ofIpv6(String iface, List<Use> uses, List<Finding> to) {
        List<Use> own = only(uses, Use::mayHold);
        if (read(IPV6, "conf", iface, "disable_ipv6").isEmpty() && !own.isEmpty()) {
            to.add(Finding.of(
                            WARNING,
                            BLOCKS_VIP,
                            iface + " has no IPv6: this node cannot bind the IPv6 addresses of "
                                    + Names.vips(names(own)),
                            "boot without ipv6.disable=1. Also check the interface's MTU, "
                                    + "because IPv6 needs 1280 or more")
                    .forVips(names(own)));
        }
        new Rule(WARNING, BLOCKS_VIP, 0, "this node cannot bind the IPv6 addresses of %s")
                .report(nonZero(IPV6, "conf", iface, "disable_ipv6"), own, to);
        String proxies =
                "this node may answer for %s even when it is not the holder. This happens if forwarding is on and "
                        + "'ip -6 neigh show proxy' lists the address";
        new Rule(WARNING, ANSWERS, 0, proxies).report(on(IPV6, iface, "proxy_ndp"), uses, to);
        IGNORES_ANNOUNCEMENTS.report(nonZero(IPV6, "conf", iface, "drop_unsolicited_na"), uses, to);
        IGNORES_PING.report(nonZero(IPV6, "icmp", "echo_ignore_all"), own, to);
    }

    private static List<String> names(List<Use> uses) {
        return uses.stream().map(Use::vip).distinct().toList();
    }

    private static List<Use> only(List<Use> uses, Predicate<Use> which) {
        return uses.stream().filter(which).toList();
    }

    /** A switch is on if it is on for the interface or for all. */
    private List<Setting> on(String family, String iface, String name) {
        return Stream.of(iface, "all")
                .flatMap(scope -> nonZero(family, "conf", scope, name).stream())
                .toList();
    }

    /** The setting that counts, if it has this value. Of those for the interface and for all, the higher one counts. */
    private List<Setting> inEffect(String iface, String name, int value) {
        return on(IPV4, iface, name).stream()
                .reduce((one, other) -> other.value > one.value ? other : one)
                .filter(setting -> setting.value == value)
                .stream()
                .toList();
    }

    private List<Setting> nonZero(String... path) {
        return read(path).filter(setting -> setting.value != 0).stream().toList();
    }

    private Optional<Setting> read(String... path) {
        try {
            // Files.readString begins with a read of one byte, after which a sysctl reports the end of its file.
            String text = Files.readAllLines(root.resolve("proc/sys/net").resolve(String.join("/", path)))
                    .getFirst();
            return Optional.of(new Setting(List.of(path), Integer.parseInt(text.strip())));
        } catch (IOException | NumberFormatException | NoSuchElementException e) {
            return Optional.empty();
        }
    }

    /** Whether there are default routes, and none of them uses the interface: proc_pid_net(5), route. */
    private boolean defaultRouteAvoids(String iface) {
        try (Stream<String> lines = Files.lines(root.resolve("proc/net/route"))) {
            List<String> defaults = lines.limit(ROUTES_READ)
                    .map(line -> line.split("\\s+", -1))
                    .filter(route -> route.length > 7 && route[1].equals("00000000") && route[7].equals("00000000"))
                    .map(route -> route[0])
                    .toList();
            return !defaults.isEmpty() && !defaults.contains(iface);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static Map<String, List<InetAddress>> addressesOfThisMachine() {
        Map<String, List<InetAddress>> addresses = new HashMap<>();
        try {
            NetworkInterface.networkInterfaces()
                    .filter(iface -> !iface.getName().equals("lo"))
                    .forEach(iface -> addresses.put(
                            iface.getName(),
                            iface.getInterfaceAddresses().stream()
                                    .filter(own -> own.getAddress() instanceof Inet4Address
                                            && own.getNetworkPrefixLength() < Integer.SIZE)
                                    .map(InterfaceAddress::getAddress)
                                    .toList()));
        } catch (SocketException e) {
            // No interface has an address.
        }
        return addresses;
    }
}
