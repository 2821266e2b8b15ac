package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.Egress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.definition.VipDefinition.QuorumLossPolicy;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter.Defined;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.fence.SourceNat;
import dev.quorumvip.agent.serving.holder.HolderRules;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives the code that holds VIPs the settings from their definitions, as far as this node knows them.
 *
 * <p>Assignments are sent as datagrams, which have no room for a thousand definitions. A holder that learns a
 * definition later does no harm: until then it announces the VIP with the default schedule, and does not keep it
 * without a lease.
 */
final class DefinitionRules implements HolderRules {
    private final Map<String, String> formerNames = new HashMap<>();
    private Map<String, Defined> known = Map.of();

    void learn(SortedMap<String, Defined> now) {
        known = now;
        formerNames.entrySet().removeIf(name -> now.containsKey(name.getKey()) || !now.containsKey(name.getValue()));
    }

    /** A held VIP has a new name. Until that has a definition here, the one of the former name applies. */
    void renamed(String from, String to) {
        formerNames.put(to, formerNames.getOrDefault(from, from));
    }

    @Override
    public AnnouncementSchedule announcement(String vip) {
        return of(vip).map(VipDefinition::announcement).orElse(VipDefinition.DEFAULT_ANNOUNCEMENT);
    }

    @Override
    public boolean staysWithoutQuorum(String vip) {
        return of(vip).filter(d -> d.onQuorumLoss() == QuorumLossPolicy.KEEP).isPresent();
    }

    @Override
    public Optional<Advertise> advertise(String vip) {
        return of(vip).map(VipDefinition::advertise);
    }

    @Override
    public List<InetAddress> gateways(String vip) {
        return of(vip).map(definition -> definition.gateways().ips()).orElse(List.of());
    }

    /**
     * The only ports that other machines are to reach, for each address that is limited. A link-local address of several VIPs
     * has the ports of all of them.
     */
    static Map<InetAddress, Set<Port>> openPorts(Collection<VipDefinition> all) {
        Map<InetAddress, Set<Port>> open = new HashMap<>();
        all.stream()
                .filter(vip -> !vip.ports().isEmpty())
                .forEach(vip -> vip.addresses()
                        .forEach(address -> open.computeIfAbsent(address.ip(), ip -> new TreeSet<>())
                                .addAll(vip.ports())));
        all.stream()
                .filter(vip -> vip.ports().isEmpty())
                .forEach(vip -> vip.addresses().forEach(address -> open.remove(address.ip())));
        return open;
    }

    /** What is to leave with VIPs, while these are held. What several VIPs name leaves with the first one by name. */
    SourceNat.Sources egress(Collection<HeldVip> held) {
        Set<InetAddress> elsewhere = known.values().stream()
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
                .flatMap(vip -> of(vip.vip().vip()).stream().flatMap(definition -> rules(vip, definition.egress())))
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

    /** The VIP's definition; empty if this node does not know it yet. */
    Optional<VipDefinition> of(String vip) {
        return Optional.ofNullable(known.get(known.containsKey(vip) ? vip : formerNames.getOrDefault(vip, vip)))
                .map(Defined::definition);
    }
}
