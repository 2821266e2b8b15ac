package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.Egress;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter.Defined;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.holder.HolderRules;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the source NAT rules from the VIPs' field {@code egress}. */
final class EgressRules {
    private EgressRules() {}

    /** The rules while these VIPs are held. Traffic that several VIPs match uses the first one by name. */
    static SourceNat.Sources of(KnownVips known, Collection<HeldVip> held, HolderRules definitions) {
        Set<InetAddress> elsewhere = known.selecting().values().stream()
                .map(Defined::definition)
                .filter(vip -> !vip.egress().equals(Egress.NONE))
                .flatMap(vip -> vip.addresses().stream())
                .map(VipAddress::ip)
                .collect(Collectors.toCollection(HashSet::new));
        if (elsewhere.isEmpty()) {
            return SourceNat.Sources.NONE;
        }
        held.forEach(vip -> vip.ips().forEach(elsewhere::remove));
        List<SourceNat.Rule> rules = held.stream()
                .sorted(Comparator.comparing(vip -> vip.vip().vip()))
                .flatMap(vip -> rules(vip, definitions.of(vip.vip()).egress()))
                .toList();
        return new SourceNat.Sources(rules, elsewhere);
    }

    /** The first address of each family is the source. */
    private static Stream<SourceNat.Rule> rules(HeldVip vip, Egress egress) {
        Map<Class<?>, InetAddress> sources = new LinkedHashMap<>();
        vip.ips().forEach(ip -> sources.putIfAbsent(ip.getClass(), ip));
        return sources.values().stream()
                .map(ip -> new SourceNat.Rule(
                        vip.vip().vip(),
                        ip,
                        vip.linkOf(ip).name(),
                        egress.like(ip).from(),
                        egress.like(ip).except()))
                .filter(rule -> !rule.from().isEmpty());
    }
}
