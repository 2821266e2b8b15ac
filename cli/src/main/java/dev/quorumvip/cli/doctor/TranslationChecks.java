package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.linux.netlink.RtnlAddressTable;
import dev.quorumvip.agent.linux.nftables.AgentTables;
import dev.quorumvip.agent.linux.nftables.MachineNat;
import dev.quorumvip.agent.linux.nftables.MachineNat.Translation;
import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Looks for ways in which this machine could answer for a VIP that it does not hold. */
record TranslationChecks(HostFiles host) {
    private static final String RULES = "NAT rules";
    private static final String OFFLOAD = "flow offload";
    private static final String PROXY = "proxy ARP";
    private static final int SHOWN = 5;
    private static final Duration SAVE_TIMEOUT = Duration.ofSeconds(20);

    /** A line of iptables-save. */
    private static final Pattern LEGACY_RULE = Pattern.compile(
            "-A (\\S+) (?:.*[^!] )?-d ([0-9a-f.:]+)/(?:32|128) .*-j (?:DNAT|REDIRECT|NETMAP|TPROXY)\\b.*");

    /** Whether a rule translates a VIP that no fence covers. */
    CheckOutcome rules() {
        try (MachineNat nat = MachineNat.open();
                AgentTables tables = AgentTables.open();
                RtnlAddressTable addresses = RtnlAddressTable.open()) {
            Set<InetAddress> known = tables.knownVips();
            List<BoundAddress> own = addresses.list();
            List<Translation> rules = new ArrayList<>(nat.translations(ip -> known.contains(ip) || mayBeAVip(ip, own)));
            rules.addAll(legacyRules("ip", List.of("iptables-legacy-save")));
            rules.addAll(legacyRules("ip6", List.of("ip6tables-legacy-save")));
            Set<InetAddress> services = nat.kubeProxyAddresses(
                    rules.stream().map(Translation::destination).collect(Collectors.toSet())::contains);
            rules.removeIf(rule -> services.contains(rule.destination()));
            return rules(rules, known, tables.fencedVips(), own);
        } catch (IOException e) {
            return CheckOutcome.notChecked(
                    RULES, String.valueOf(e.getMessage()), "correct that, and run doctor as root");
        }
    }

    /**
     * After a boot no table says which addresses are VIPs. So any address of a connected subnet that is not the machine's own
     * counts as one.
     */
    static CheckOutcome rules(
            List<Translation> rules, Set<InetAddress> known, Set<InetAddress> fenced, List<BoundAddress> addresses) {
        List<Translation> named = rules.stream()
                .filter(rule -> known.contains(rule.destination()) || mayBeAVip(rule.destination(), addresses))
                .toList();
        List<Translation> open = named.stream()
                .filter(rule -> !fenced.contains(rule.destination()))
                .toList();
        if (!open.isEmpty()) {
            return CheckOutcome.warn(
                    RULES,
                    "this machine has NAT rules for " + text(open)
                            + ". If a listed address is a VIP, these rules keep serving it after it moves to "
                            + "another machine",
                    "run the agent with the kernel fence enabled, which blocks that traffic. Alternatively, publish "
                            + "the port on all addresses instead of on the VIP");
        }
        return CheckOutcome.ok(
                RULES, named.isEmpty() ? "no rule matches a VIP address" : "the kernel fence covers " + text(named));
    }

    private static boolean mayBeAVip(InetAddress ip, List<BoundAddress> addresses) {
        return addresses.stream().noneMatch(own -> own.ip().equals(ip) && !own.ours())
                && addresses.stream()
                        .anyMatch(own -> !own.ip().isLoopbackAddress()
                                && (own.ip().equals(ip) || new Cidr(own.ip(), own.prefixLength()).hasInSubnet(ip)));
    }

    private static String text(List<Translation> rules) {
        return rules.stream()
                        .limit(SHOWN)
                        .map(rule -> IpText.of(rule.destination()) + " (" + rule.where() + ")")
                        .collect(Collectors.joining(", "))
                + (rules.size() > SHOWN ? " and " + (rules.size() - SHOWN) + " more" : "");
    }

    /**
     * @param prefix {@code ip} or {@code ip6}
     * @param command prints the rules
     * @throws IOException if there may be rules that cannot be listed
     */
    List<Translation> legacyRules(String prefix, List<String> command) throws IOException {
        // The file exists only while the kernel module is loaded, and only root can read it.
        String names = "/proc/net/" + prefix + "_tables_names";
        List<String> tables = host.exists(names) ? host.requiredLines(names, any -> true) : List.of();
        if (!tables.contains("nat") && !tables.contains("mangle")) {
            return List.of();
        }
        Program.Output saved = Program.tool(command, SAVE_TIMEOUT, LEGACY_RULE.asMatchPredicate());
        if (!saved.succeeded()) {
            throw new IOException(command.getFirst() + " failed with exit status "
                    + saved.status().orElseThrow());
        }
        return parseLegacy(saved.text());
    }

    static List<Translation> parseLegacy(String saved) {
        return saved.lines()
                .map(LEGACY_RULE::matcher)
                .filter(Matcher::matches)
                .map(rule -> new Translation(
                        InetAddress.ofLiteral(rule.group(2)), "iptables-legacy, chain " + rule.group(1)))
                .toList();
    }

    CheckOutcome flowOffload() {
        try (MachineNat nat = MachineNat.open()) {
            return flowOffload(nat.flowtables());
        } catch (IOException e) {
            return CheckOutcome.notChecked(OFFLOAD, String.valueOf(e.getMessage()), "run doctor as root");
        }
    }

    static CheckOutcome flowOffload(List<String> tables) {
        return tables.isEmpty()
                ? CheckOutcome.ok(OFFLOAD, "no flowtable")
                : CheckOutcome.warn(
                        OFFLOAD,
                        "nftables offloads connections to a flowtable (in table '" + String.join("', '", tables)
                                + "'). Offloaded connections bypass the kernel fence, "
                                + "so this machine still serves them after a VIP moves away",
                        "add 'ct original ip daddr != VIP' to the rule that contains 'flow add'");
    }

    /** Whether the kernel answers ARP on the interface for single addresses that it does not have. */
    CheckOutcome proxyArp(String iface) {
        List<String> entries;
        try {
            entries = host.requiredLines("/proc/net/arp", line -> line.contains(" 0xc "));
        } catch (IOException e) {
            return CheckOutcome.notChecked(PROXY, String.valueOf(e.getMessage()), "mount /proc");
        }
        // proc_pid_net(5), arp: the flag ATF_PUBL marks a proxy entry.
        List<String> proxied = entries.stream()
                .map(line -> line.split(" +", -1))
                .filter(entry -> entry.length == 6 && entry[2].equals("0xc") && entry[5].equals(iface))
                .map(entry -> entry[0])
                .toList();
        return proxied.isEmpty()
                ? CheckOutcome.ok(PROXY, "no entry on " + iface)
                : CheckOutcome.warn(
                        PROXY,
                        "proxy entries exist for " + String.join(", ", proxied)
                                + ". This machine may receive traffic for a VIP that it does not hold",
                        "remove the entries for VIPs with 'ip neigh del proxy'");
    }
}
