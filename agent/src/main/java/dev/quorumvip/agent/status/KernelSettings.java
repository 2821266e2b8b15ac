package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic.Harm;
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
    private static final String IPV4 = "ipv4";
    private static final String IPV6 = "ipv6";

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
        public static final Use ANY = new Use("", false, ip -> true, true, false);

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

    /** The settings of the machine on which this runs. */
    public static KernelSettings ofThisMachine() {
        return new KernelSettings(Path.of("/"), KernelSettings::addressesOfThisMachine);
    }

    /** The findings for these addresses on an interface. It reads files, so do not call it on the agent's loop. */
    public List<Diagnostic> examine(String iface, List<Use> uses) {
        Report report = new Report(iface, new ArrayList<>());
        if (Files.isDirectory(root.resolve("proc/sys/net/ipv4/conf").resolve(iface))) {
            List<Use> ipv4 = only(uses, use -> !use.ipv6);
            List<Use> ipv6 = only(uses, Use::ipv6);
            if (!ipv4.isEmpty()) {
                asNeighbour(iface, ipv4, report);
                asHolder(iface, only(ipv4, Use::mayHold), report);
            }
            if (!ipv6.isEmpty()) {
                ofIpv6(iface, ipv6, report);
            }
        }
        return report.found;
    }

    private record Report(String iface, List<Diagnostic> found) {
        /** Adds a finding for each of these settings, if any VIP is affected. */
        void add(Harm harm, List<Setting> harmful, List<Use> affected) {
            if (!affected.isEmpty()) {
                harmful.forEach(setting -> found.add(new MachineDiagnostic.HarmfulSysctl(
                        setting.name(), setting.value, harm, iface, names(affected))));
            }
        }
    }

    private void asNeighbour(String iface, List<Use> uses, Report report) {
        report.add(Harm.PROXY_ARP_PVLAN, on(IPV4, iface, "proxy_arp_pvlan"), uses);
        report.add(Harm.PROXY_ARP, on(IPV4, iface, "proxy_arp"), uses);
        report.add(Harm.ANNOUNCEMENTS_IGNORED, on(IPV4, iface, "drop_gratuitous_arp"), uses);
    }

    private void asHolder(String iface, List<Use> uses, Report report) {
        report.add(Harm.NO_ARP, inEffect(iface, "arp_ignore", NEVER), uses);
        List<Setting> sameSubnetOnly = inEffect(iface, "arp_ignore", SAME_SUBNET_ONLY);
        if (!sameSubnetOnly.isEmpty()) {
            // A VIP is bound as a /32, so only another address can match the sender's subnet.
            List<InetAddress> own = ownAddresses.get().getOrDefault(iface, List.of());
            report.add(
                    Harm.NO_ARP_OUTSIDE_SUBNET,
                    sameSubnetOnly,
                    only(uses, use -> own.stream().noneMatch(use.inSubnet)));
        }
        List<Setting> filters = on(IPV4, iface, "arp_filter");
        if (!filters.isEmpty()) {
            Map<String, List<InetAddress>> others = new HashMap<>(ownAddresses.get());
            others.remove(iface);
            List<InetAddress> elsewhere =
                    others.values().stream().flatMap(List::stream).toList();
            report.add(
                    Harm.ARP_FILTER,
                    filters,
                    only(uses, use -> elsewhere.stream().anyMatch(use.inSubnet)));
        }
        List<Setting> strict = inEffect(iface, "rp_filter", STRICT);
        if (!strict.isEmpty() && defaultRouteAvoids(iface)) {
            report.add(Harm.STRICT_REVERSE_PATH, strict, only(uses, use -> !use.hasGateway));
        }
        report.add(Harm.PING_IGNORED, nonZero(IPV4, "icmp_echo_ignore_all"), uses);
    }

    private void ofIpv6(String iface, List<Use> uses, Report report) {
        List<Use> own = only(uses, Use::mayHold);
        if (read(IPV6, "conf", iface, "disable_ipv6").isEmpty() && !own.isEmpty()) {
            report.found.add(new MachineDiagnostic.NoIpv6(iface, names(own)));
        }
        report.add(Harm.IPV6_DISABLED, nonZero(IPV6, "conf", iface, "disable_ipv6"), own);
        report.add(Harm.PROXY_NDP, on(IPV6, iface, "proxy_ndp"), uses);
        report.add(Harm.ANNOUNCEMENTS_IGNORED, nonZero(IPV6, "conf", iface, "drop_unsolicited_na"), uses);
        report.add(Harm.PING_IGNORED, nonZero(IPV6, "icmp", "echo_ignore_all"), own);
    }

    private static List<String> names(List<Use> uses) {
        return uses.stream()
                .filter(use -> !use.equals(Use.ANY))
                .map(Use::vip)
                .distinct()
                .toList();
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
