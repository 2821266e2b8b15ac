package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.nftables.Ruleset.Table;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** What other programs translate on this machine. Reading it does not turn connection tracking on. */
public final class MachineNat implements AutoCloseable {
    private static final Path TRACKED_CONNECTIONS = Path.of("/proc/sys/net/netfilter/nf_conntrack_count");

    // Where kube-proxy lists the addresses of Services: pkg/proxy/nftables and pkg/proxy/iptables of Kubernetes.
    private static final String KUBE_PROXY_TABLE = "kube-proxy";
    private static final String KUBE_PROXY_MAP = "service-ips";
    private static final String KUBE_PROXY_CHAIN = "KUBE-SERVICES";
    private static final String IPTABLES_NAT = "nat";

    private final Ruleset ruleset;

    /**
     * A rule that translates what is sent to one address.
     *
     * @param where names the rule for a user
     */
    public record Translation(InetAddress destination, String where) {}

    MachineNat(Ruleset ruleset) {
        this.ruleset = ruleset;
    }

    /** In the network namespace of the calling thread. Its methods need CAP_NET_ADMIN. */
    public static MachineNat open() throws NetlinkException {
        return new MachineNat(new Ruleset());
    }

    /** The families in which the kernel tracks connections already, and another program can translate destinations. */
    Set<PacketFamily> translatedFamilies() throws NetlinkException {
        Set<PacketFamily> families = EnumSet.noneOf(PacketFamily.class);
        if (!tracksConnections()) {
            return families;
        }
        List<Table> tables = ruleset.tablesWithDnatChain();
        for (PacketFamily family : PacketFamily.IP) {
            if (hasLegacyNat(family == PacketFamily.IPV4 ? "ip" : "ip6")
                    || tables.stream()
                            .filter(table -> !AgentTables.isOfAnAgent(table.name()))
                            .anyMatch(
                                    table -> table.family() == family.number() || table.family() == Nft.NFPROTO_INET)) {
                families.add(family);
            }
        }
        return families;
    }

    private static boolean tracksConnections() {
        // Files.readString would read a single byte first, after which a sysctl file is at its end.
        try (var lines = Files.newBufferedReader(TRACKED_CONNECTIONS)) {
            return !"0".equals(lines.readLine());
        } catch (IOException e) {
            return false; // The module is not loaded.
        }
    }

    /** @param prefix {@code ip} or {@code ip6} */
    private static boolean hasLegacyNat(String prefix) {
        try {
            return Files.readAllLines(Path.of("/proc/thread-self/net/" + prefix + "_tables_names"))
                    .contains(IPTABLES_NAT);
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            // Only root may read that file.
            return Files.exists(Path.of("/sys/module/" + prefix + "table_nat"));
        }
    }

    /** The wanted addresses that kube-proxy serves on this machine, in its mode {@code nftables} or with iptables-nft. */
    public Set<InetAddress> kubeProxyAddresses(Predicate<InetAddress> wanted) throws NetlinkException {
        Set<InetAddress> all = new HashSet<>();
        for (PacketFamily family : PacketFamily.IP) {
            all.addAll(ruleset.addresses(new Table(family.number(), KUBE_PROXY_TABLE), KUBE_PROXY_MAP, family, wanted));
            ruleset.forEachRule(new Table(family.number(), IPTABLES_NAT), KUBE_PROXY_CHAIN, rule -> {
                if (rule.jumps()) {
                    rule.destinations().stream().filter(wanted).forEach(all::add);
                }
            });
        }
        return all;
    }

    /** Whether a rule names one of these addresses and translates it, or may do so unseen in legacy iptables. */
    boolean mayTranslate(Set<InetAddress> ips) throws NetlinkException {
        return hasLegacyNat("ip")
                || hasLegacyNat("ip6")
                || !translations(ips::contains).isEmpty();
    }

    /** The rules of nftables and iptables-nft that name a wanted address and translate it. */
    public List<Translation> translations(Predicate<InetAddress> wanted) throws NetlinkException {
        List<Table> withNat = ruleset.tablesWithDnatChain();
        List<Translation> found = new ArrayList<>();
        for (Table table : ruleset.tables()) {
            if (AgentTables.isOfAnAgent(table.name())) {
                continue;
            }
            boolean onlyNat = table.name().equals(IPTABLES_NAT) && withNat.contains(table);
            List<ListedRule> rules = new ArrayList<>();
            ruleset.forEachRule(table, "", rule -> {
                if ((rule.translates() || (onlyNat && rule.jumps()))
                        && (!rule.sets().isEmpty()
                                || rule.destinations().stream().anyMatch(wanted))) {
                    rules.add(rule);
                }
            });
            for (ListedRule rule : rules) {
                Set<InetAddress> named = new HashSet<>(rule.destinations());
                named.removeIf(wanted.negate());
                for (Map.Entry<String, PacketFamily> set : rule.sets().entrySet()) {
                    named.addAll(ruleset.addresses(table, set.getKey(), set.getValue(), wanted));
                }
                String where = "table " + nameOf(table) + ", chain " + rule.chain() + ", handle " + rule.handle();
                named.forEach(ip -> found.add(new Translation(ip, where)));
            }
        }
        return found;
    }

    /** The tables with a flowtable, whose connections bypass the hooks of the fence; for example {@code inet filter}. */
    public List<String> flowtables() throws NetlinkException {
        return ruleset.tablesWithFlowtable().stream()
                .map(MachineNat::nameOf)
                .distinct()
                .toList();
    }

    private static String nameOf(Table table) {
        String family = table.family() == PacketFamily.IPV4.number()
                ? "ip"
                : table.family() == PacketFamily.IPV6.number() ? "ip6" : "inet";
        return family + " " + table.name();
    }

    @Override
    public void close() {
        ruleset.close();
    }
}
