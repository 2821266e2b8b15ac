package dev.quorumvip.cli.vip;

import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.api.AnnouncementSpec;
import dev.quorumvip.api.EgressSpec;
import dev.quorumvip.api.PreemptionSpec;
import dev.quorumvip.api.VipSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code vip set} other than the addresses. The agent validates them and applies the defaults. */
final class VipSetOptions {
    @Option(
            names = {"-i", "--interface"},
            paramLabel = "IF",
            description =
                    "The interface for the virtual IP, or a pattern such as 'eth*'. Default: each agent's --iface setting")
    private @Nullable String interfaceName;

    @Option(
            names = "--interface-by-subnet",
            description = "Use the interface that has an address in the virtual IP's subnet.")
    private boolean interfaceBySubnet;

    @Option(
            names = "--address-interface",
            paramLabel = "ADDRESS=IF",
            description = "The interface for one of the addresses, such as 203.0.113.1=eth1. Can be repeated.")
    private @Nullable Map<String, String> addressInterfaces;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            split = ",",
            description = "Allow only these nodes to hold the virtual IP. Can be repeated.")
    private @Nullable List<String> nodes;

    @Option(
            names = "--select",
            paramLabel = "KEY=VALUE",
            description = "Allow only nodes with this label to hold the virtual IP. Can be repeated.")
    private @Nullable Map<String, String> nodeSelector;

    @Option(
            names = "--priority",
            paramLabel = "NODE=N",
            description = "A node's priority, from 0 to 1000. Nodes with a higher priority are "
                    + "preferred. Unlisted nodes have priority 100. Can be repeated.")
    private @Nullable Map<String, Integer> priorities;

    @Option(
            names = "--preempt",
            paramLabel = "never|always|TIME",
            description = "Whether the virtual IP moves from a healthy node to a node with a higher priority. "
                    + "'always' moves the virtual IP immediately. With a TIME such as 30s, the preferred node must "
                    + "first be available for that long. Default: never")
    private @Nullable String preempt;

    @Option(
            names = "--anti-affinity",
            paramLabel = "GROUP",
            description = "Keep the virtual IPs of this group on different nodes, as far as the nodes allow.")
    private @Nullable String antiAffinity;

    @Option(
            names = "--check",
            paramLabel = "NAME=URL",
            converter = CheckOption.Converter.class,
            description = "A health check that a node must pass to hold the virtual IP. Examples: "
                    + "web=listening:443, proxy=process:haproxy, db=tcp://127.0.0.1:5432, "
                    + "primary=http://127.0.0.1:8008/primary. Can be repeated. For more check settings, use "
                    + "--file.")
    private @Nullable List<CheckOption> checks;

    @Option(
            names = "--role-check",
            paramLabel = "NAME=URL",
            converter = CheckOption.Converter.class,
            description = "Like --check, for a role that only one node has, such as a database's primary. While "
                    + "several nodes pass, the virtual IP goes to no node but its last holder.")
    private @Nullable CheckOption roleCheck;

    @Option(
            names = "--if-none-healthy",
            paramLabel = "release|stay",
            description = "What to do when the health checks fail on every node. 'release' removes the virtual IP "
                    + "from its node. 'stay' leaves the virtual IP on its node. Default: release")
    private @Nullable String ifNoneHealthy;

    @Option(
            names = "--announcements",
            paramLabel = "N",
            description = "How many announcements (gratuitous ARP) to send after a move. Default: 5")
    private @Nullable Integer announcements;

    @Option(
            names = "--announcement-interval",
            paramLabel = "TIME",
            description = "The interval between the announcements after a move. Default: 100ms")
    private @Nullable String announcementInterval;

    @Option(
            names = "--announcement-refresh",
            paramLabel = "TIME",
            description = "How often a node repeats the announcement while it holds the virtual IP. Default: 10s")
    private @Nullable String announcementRefresh;

    @Option(
            names = "--on-conflict",
            paramLabel = "refuse|report",
            description = "What to do when another machine already uses the address. 'refuse' does not add the "
                    + "address. 'report' adds the address and reports the conflict. Default: refuse")
    private @Nullable String conflictPolicy;

    @Option(
            names = "--failover-profile",
            paramLabel = "PROFILE",
            description = "The failover profile that the virtual IP requires: fast, balanced or conservative. Only "
                    + "nodes with this profile can hold the virtual IP. The agent that receives this command "
                    + "must also have this profile. To change an agent's profile, edit its configuration.")
    private @Nullable String failoverProfile;

    @Option(
            names = "--on-quorum-loss",
            paramLabel = "release|keep",
            description = "What a node does with the virtual IP when the node cannot reach a majority of the voters. "
                    + "'release' removes the virtual IP, so that it is never on two nodes. 'keep' continues to serve "
                    + "the virtual IP, although the majority may assign it to another node. With 'keep', two nodes "
                    + "can answer and accept writes at the same time. Default: release")
    private @Nullable String onQuorumLoss;

    @Option(names = "--paused", description = "Keep the virtual IP on its current node, and disable failover.")
    private boolean paused;

    @Option(
            names = "--lock-delay",
            paramLabel = "TIME",
            description =
                    "If a node fails to hold the virtual IP, the cluster skips that node for this long. Default: 1s")
    private @Nullable String lockDelay;

    @Option(
            names = "--gateway",
            paramLabel = "IP[,IP]",
            description = "The router through which the node replies to clients outside the virtual IP's subnet. "
                    + "Set this option if the node's default route uses another network. Give at most one router "
                    + "per address family, such as 192.0.2.1,fe80::1. Default: the node's own routes")
    private @Nullable String gateway;

    @Option(
            names = "--port",
            paramLabel = "PORT[/PROTOCOL]",
            description =
                    "Accept traffic only on this port, such as 443 (TCP) or 53/UDP. Can be repeated. Default: all ports")
    private @Nullable List<String> ports;

    @Option(
            names = "--egress-from",
            paramLabel = "IP[/PREFIX]",
            description = "Apply source NAT to forwarded traffic from this address or network. The virtual IP "
                    + "becomes the traffic's source address. Can be repeated. To set exceptions, use --file.")
    private @Nullable List<String> egressFrom;

    @Option(
            names = "--advertise",
            paramLabel = "layer2|route|provider",
            description = "How traffic reaches the node that holds the virtual IP. 'layer2' uses ARP."
                    + " 'route' adds a route for a routing daemon to announce. 'provider' runs a "
                    + "program that calls a cloud API. Default: layer2")
    private @Nullable String advertise;

    @Option(
            names = "--connections",
            paramLabel = "reset|keep",
            description = "What happens to open TCP connections when the virtual IP moves. 'reset' resets the "
                    + "connections. 'keep' lets the connections time out. Default: reset")
    private @Nullable String connections;

    VipSpec spec(List<String> addresses) {
        return addresses.size() == 1 ? spec(addresses.getFirst(), null) : spec(null, addresses);
    }

    /** Returns a spec with only the fields that were given. */
    VipSpec changes(List<String> addresses) {
        return spec(null, addresses.isEmpty() ? null : addresses);
    }

    private VipSpec spec(@Nullable String address, @Nullable List<String> addresses) {
        return VipSpec.builder()
                .address(address)
                .addresses(addresses)
                .interfaceName(interfaceName)
                .interfaceBySubnet(interfaceBySubnet ? Boolean.TRUE : null)
                .addressInterfaces(addressInterfaces)
                .nodes(nodes)
                .nodeSelector(nodeSelector)
                .priorities(priorities)
                .preemption(preemption())
                .antiAffinity(antiAffinity)
                .healthChecks(healthChecks())
                .ifNoneHealthy(ifNoneHealthy)
                .announcement(announcement())
                .conflictPolicy(conflictPolicy)
                .failoverProfile(failoverProfile)
                .onQuorumLoss(onQuorumLoss)
                .paused(paused ? Boolean.TRUE : null)
                .lockDelay(lockDelay)
                .gateway(gateway)
                .ports(ports)
                .egress(egressFrom == null ? null : new EgressSpec(egressFrom, null))
                .advertise(advertise)
                .connections(connections)
                .build();
    }

    private @Nullable List<Object> healthChecks() {
        List<Object> all = Stream.concat(
                        Stream.ofNullable(roleCheck).map(CheckOption::asRole),
                        Stream.ofNullable(checks).flatMap(List::stream))
                .<Object>map(CheckOption::json)
                .toList();
        return all.isEmpty() ? null : all;
    }

    private @Nullable PreemptionSpec preemption() {
        if (preempt == null) {
            return null;
        }
        return List.of("never", "always").contains(ScalarText.word(preempt))
                ? new PreemptionSpec(ScalarText.word(preempt), null)
                : new PreemptionSpec("delayed", preempt);
    }

    private @Nullable AnnouncementSpec announcement() {
        return announcements == null && announcementInterval == null && announcementRefresh == null
                ? null
                : new AnnouncementSpec(announcements, announcementInterval, announcementRefresh);
    }
}
