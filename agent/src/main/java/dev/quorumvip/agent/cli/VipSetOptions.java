package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.api.AnnouncementSpec;
import dev.quorumvip.api.EgressSpec;
import dev.quorumvip.api.PreemptionSpec;
import dev.quorumvip.api.VipSpec;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What {@code vip set} can say beside the addresses. The agent checks it all, and knows the defaults. */
final class VipSetOptions {
    @Option(
            names = {"-i", "--interface"},
            paramLabel = "IF",
            description =
                    "the interface for the virtual IP, or a pattern such as 'eth*'; default: each node's own --iface")
    private @Nullable String interfaceName;

    @Option(
            names = "--interface-by-subnet",
            description = "bind the virtual IP to the interface that has an address in the same subnet")
    private boolean interfaceBySubnet;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            split = ",",
            description = "only these nodes may hold the virtual IP; may be repeated")
    private @Nullable List<String> nodes;

    @Option(
            names = "--select",
            paramLabel = "KEY=VALUE",
            description = "only nodes with this label may hold the virtual IP; may be repeated")
    private @Nullable Map<String, String> nodeSelector;

    @Option(
            names = "--priority",
            paramLabel = "NODE=N",
            description =
                    "a node's priority, 0 to 1000; higher is preferred, and unlisted nodes have 100; may be repeated")
    private @Nullable Map<String, Integer> priorities;

    @Option(
            names = "--preempt",
            paramLabel = "never|always|TIME",
            description =
                    "whether the virtual IP moves from a healthy holder to a node with a higher priority: never, always (at "
                            + "once), or after that node has been available for a time such as 30s; default: never")
    private @Nullable String preempt;

    @Option(
            names = "--check",
            paramLabel = "NAME=URL",
            converter = CheckOption.Converter.class,
            description = "a health check that the holder must pass, such as web=listening:443, proxy=process:haproxy, "
                    + "primary=http://127.0.0.1:8008/primary or "
                    + "db=tcp://127.0.0.1:5432; may be repeated. More check settings are available with --file")
    private @Nullable List<CheckOption> checks;

    @Option(
            names = "--if-none-healthy",
            paramLabel = "release|stay",
            description =
                    "what to do when the checks pass on no node: release the virtual IP, or leave it where it is; default: "
                            + "release")
    private @Nullable String ifNoneHealthy;

    @Option(
            names = "--announcements",
            paramLabel = "N",
            description = "how many announcements (gratuitous ARP) to send after a move; default: 5")
    private @Nullable Integer announcements;

    @Option(
            names = "--announcement-interval",
            paramLabel = "TIME",
            description = "time between two of these; default: 100ms")
    private @Nullable String announcementInterval;

    @Option(
            names = "--announcement-refresh",
            paramLabel = "TIME",
            description = "time between two announcements from then on; default: 10s")
    private @Nullable String announcementRefresh;

    @Option(
            names = "--on-conflict",
            paramLabel = "refuse|report",
            description = "when another machine has the address already: do not take it, or take it and report the "
                    + "conflict; default: refuse")
    private @Nullable String conflictPolicy;

    @Option(
            names = "--failover-profile",
            paramLabel = "PROFILE",
            description =
                    "the failover profile that the virtual IP requires: fast, balanced or conservative. This does not change the agents' timing. An agent with a different profile refuses the definition, and only nodes with this profile can hold the virtual IP")
    private @Nullable String failoverProfile;

    @Option(
            names = "--on-quorum-loss",
            paramLabel = "release|keep",
            description =
                    "what to do if the holder cannot reach a majority of the voters. release: remove the virtual IP, so that it is never on two nodes. keep: keep serving it, although the majority may assign it to another node. "
                            + "Then two nodes answer, and both may be written to; default: release")
    private @Nullable String onQuorumLoss;

    @Option(names = "--paused", description = "keep the virtual IP where it is, and assign it to no other node")
    private boolean paused;

    @Option(
            names = "--lock-delay",
            paramLabel = "TIME",
            description = "how long a node that failed to serve it does not get it again; default: 1s")
    private @Nullable String lockDelay;

    @Option(
            names = "--gateway",
            paramLabel = "IP[,IP]",
            description = "the router through which it answers clients outside its subnet, if the holder's default "
                    + "route leads elsewhere; one for each address family, such as 192.0.2.1,fe80::1; default: "
                    + "the holder's routes")
    private @Nullable String gateway;

    @Option(
            names = "--port",
            paramLabel = "PORT[/PROTOCOL]",
            description = "allow only this port, such as 443 (TCP) or 53/UDP; may be repeated; default: all")
    private @Nullable List<String> ports;

    @Option(
            names = "--egress-from",
            paramLabel = "IP[/PREFIX]",
            description =
                    "a container or network that sends through the holder: its connections leave with the virtual "
                            + "IP as their source; may be repeated. Exceptions can be set with --file")
    private @Nullable List<String> egressFrom;

    @Option(
            names = "--advertise",
            paramLabel = "layer2|route|provider",
            description =
                    "how traffic reaches the holder. layer2: by ARP. route: by a route that a routing daemon announces. "
                            + "provider: by a program that calls a cloud's API. Default: layer2")
    private @Nullable String advertise;

    @Option(
            names = "--connections",
            paramLabel = "reset|keep",
            description =
                    "what to do when the virtual IP moves: reset open TCP connections, or leave them to time out; default: reset")
    private @Nullable String connections;

    VipSpec spec(List<String> addresses) {
        return addresses.size() == 1 ? spec(addresses.getFirst(), null) : spec(null, addresses);
    }

    /** Only what was said. */
    VipSpec changes(List<String> addresses) {
        return spec(null, addresses.isEmpty() ? null : addresses);
    }

    private VipSpec spec(@Nullable String address, @Nullable List<String> addresses) {
        return VipSpec.builder()
                .address(address)
                .addresses(addresses)
                .interfaceName(interfaceName)
                .interfaceBySubnet(interfaceBySubnet ? Boolean.TRUE : null)
                .nodes(nodes)
                .nodeSelector(nodeSelector)
                .priorities(priorities)
                .preemption(preemption())
                .healthChecks(
                        checks == null
                                ? null
                                : checks.stream().<Object>map(CheckOption::json).toList())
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
