package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Objection;
import dev.quorumvip.agent.model.protocol.Message.Objection.Cause;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.eligibility.Requirements;
import dev.quorumvip.agent.placement.eligibility.Timings;
import dev.quorumvip.agent.placement.health.CheckRunner;
import dev.quorumvip.agent.placement.health.ProbeResult;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import dev.quorumvip.api.Cidr;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds out whether this node could hold a served VIP after a change of its definition. It changes nothing. */
record DefinitionTrial(HolderParts parts, AddressKeeper keeper, Advertiser advertiser, Supplier<ClusterState> state) {
    /** Call it on the loop. Every health check of {@code next} that applies here runs once. */
    CompletableFuture<Optional<Objection>> run(String vip, VipDefinition next) {
        Optional<Objection> certain = ofTiming(next)
                .or(() -> ofConfiguration(next))
                .or(() -> ofInterfaces(vip, next))
                .or(() -> ofPorts(next));
        if (certain.isPresent()) {
            return CompletableFuture.completedFuture(certain);
        }
        CompletableFuture<Optional<Message.InabilityReason>> advertised = new CompletableFuture<>();
        advertiser.tryOut(next, advertised::complete);
        CompletableFuture<Optional<Objection>> first =
                advertised.thenApply(why -> why.flatMap(DefinitionTrial::ofAdvertising));
        for (CheckRunner runner : parts.checks().runner().stream().toList()) {
            for (HealthCheck check : next.healthChecks()) {
                if (runner.policy().appliesTo(check)
                        && runner.policy().refusal(check).isEmpty()) {
                    CompletableFuture<ProbeResult> run = new CompletableFuture<>();
                    runner.runOnce(check, run::complete);
                    first = first.thenCombine(
                            run,
                            (before, result) ->
                                    result.passed() ? before : before.or(() -> fails(check.name(), result.reason())));
                }
            }
        }
        return first;
    }

    private Optional<Objection> ofTiming(VipDefinition next) {
        return Timings.suit(next, parts.timing()) ? Optional.empty() : objection(Cause.OTHER_TIMING, "");
    }

    private Optional<Objection> ofConfiguration(VipDefinition next) {
        SortedMap<String, String> labels =
                state.get().member(parts.self()).map(Member::labels).orElseGet(TreeMap::new);
        return parts.checks()
                .runner()
                .flatMap(runner -> Requirements.unmet(next, labels, runner.policy()).stream()
                        .findFirst())
                .flatMap(unmet -> switch (unmet) {
                    case Requirements.Unmet.NotSelected() -> objection(Cause.NOT_SELECTED, "");
                    case Requirements.Unmet.CheckRefused(var check, var why) -> fails(check, why);
                });
    }

    private Optional<Objection> ofInterfaces(String vip, VipDefinition next) {
        List<Link> links = keeper.interfacesFor(next);
        if (links.isEmpty()) {
            return objection(Cause.NO_INTERFACE, "");
        }
        try {
            Optional<VipDefinition> present = state.get().vip(vip).map(Vip::definition);
            if (present.isEmpty() || present.get().bindsAs(next)) {
                return Optional.empty();
            }
            Set<Map.Entry<Link, AddressFamily>> rehearsed = new HashSet<>();
            for (int i = 0; i < links.size(); i++) {
                AddressFamily family = AddressFamily.of(next.addresses().get(i).ip());
                if (rehearsed.add(Map.entry(links.get(i), family))) {
                    parts.addresses().rehearse(links.get(i), family);
                }
            }
            return next.isLayer2() ? ofSubnets(present.get(), next, links) : Optional.empty();
        } catch (IOException e) {
            return objection(Cause.CANNOT_BIND, String.valueOf(e.getMessage()));
        }
    }

    /**
     * An address outside its interface's subnets may be routed to it. But if it was in a subnet before, or replaces one that was,
     * the clients lose the VIP.
     */
    private Optional<Objection> ofSubnets(VipDefinition present, VipDefinition next, List<Link> links)
            throws IOException {
        List<BoundAddress> own = parts.addresses().list(address -> !address.ours() && address.hasSubnet());
        Set<InetAddress> before = inSubnet(present, keeper.interfacesFor(present), own);
        Set<InetAddress> after = inSubnet(next, links, own);
        List<InetAddress> former =
                present.addresses().stream().map(VipAddress::ip).toList();
        for (int i = 0; i < links.size(); i++) {
            InetAddress ip = next.addresses().get(i).ip();
            boolean kept = former.contains(ip);
            boolean lost = kept
                    ? before.contains(ip)
                    : before.stream()
                            .anyMatch(old -> !after.contains(old) && AddressFamily.of(old) == AddressFamily.of(ip));
            if (lost && !after.contains(ip) && !ip.isLinkLocalAddress()) {
                return objection(
                        Cause.NO_SUBNET, IpText.of(ip) + " on " + links.get(i).name());
            }
        }
        return Optional.empty();
    }

    private static Set<InetAddress> inSubnet(VipDefinition vip, List<Link> links, List<BoundAddress> own) {
        return IntStream.range(0, links.size())
                .filter(i -> own.stream()
                        .filter(address ->
                                address.interfaceIndex() == links.get(i).index())
                        .anyMatch(address -> new Cidr(address.ip(), address.prefixLength())
                                .hasInSubnet(vip.addresses().get(i).ip())))
                .mapToObj(i -> vip.addresses().get(i).ip())
                .filter(ip -> !ip.isLinkLocalAddress())
                .collect(Collectors.toSet());
    }

    private Optional<Objection> ofPorts(VipDefinition next) {
        return parts.ports()
                .problem()
                .filter(any -> !next.ports().isEmpty())
                .map(why -> new Objection(Cause.NO_FILTER, why));
    }

    private static Optional<Objection> ofAdvertising(Message.InabilityReason reason) {
        return switch (reason) {
            case NO_PROVIDER -> objection(Cause.NO_PROVIDER, "");
            case NO_BGP_SESSION -> objection(Cause.NO_BGP_SESSION, "");
            default -> Optional.empty();
        };
    }

    private static Optional<Objection> fails(String check, String why) {
        return objection(Cause.CHECK_FAILS, "'" + check + "': " + why);
    }

    private static Optional<Objection> objection(Cause cause, String detail) {
        return Optional.of(new Objection(cause, detail));
    }
}
