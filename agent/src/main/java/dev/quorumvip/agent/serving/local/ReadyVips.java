package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.holder.HolderRules;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Decides which assigned addresses may be bound: those whose definition this node knows, and whose port filter is in the kernel.
 * An assignment arrives by datagram, and may be ahead of both.
 *
 * <p>It remembers the definition of each grant, because a held VIP may be renamed or deleted before its holder is notified.
 */
final class ReadyVips implements HolderRules {
    /** How long an assignment may wait before the VIP is released. A spare's first query may take seconds on a slow machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final PortLimits ports;
    private final Map<GrantNumber, VipDefinition> byGrant = new HashMap<>();
    private Map<String, VipDefinition> definitions = Map.of();
    private List<AssignedVip> assigned = List.of();
    private List<AssignedVip> ready = List.of();
    private Map<GrantNumber, Long> waitingSince = Map.of();
    private boolean lacksDefinition;
    private boolean outdated;

    ReadyVips(PortLimits ports) {
        this.ports = ports;
    }

    void defined(Map<String, VipDefinition> all) {
        definitions = all;
        outdate();
    }

    /** Call when the port filter or the bound addresses have changed. */
    void outdate() {
        outdated = true;
    }

    /**
     * The assignments, without the addresses that have to wait. An address that is bound does not wait.
     *
     * @return the same list object while nothing changes
     */
    List<AssignedVip> among(List<AssignedVip> wanted, List<HeldVip> held, long now) {
        if (wanted == assigned && !outdated) {
            return ready;
        }
        assigned = wanted;
        outdated = false;
        lacksDefinition = false;
        Map<GrantNumber, List<InetAddress>> bound = new HashMap<>();
        held.forEach(vip -> bound.put(vip.vip().grant(), vip.ips()));
        Set<GrantNumber> grants = new HashSet<>(bound.keySet());
        Map<GrantNumber, Long> waiting = new HashMap<>();
        List<AssignedVip> next = new ArrayList<>();
        for (AssignedVip vip : wanted) {
            grants.add(vip.grant());
            List<InetAddress> ips = readyAddresses(vip, bound.getOrDefault(vip.grant(), List.of()));
            if (ips.isEmpty()) {
                waiting.put(vip.grant(), waitingSince.getOrDefault(vip.grant(), now));
            } else {
                next.add(ips.size() == vip.addresses().size() ? vip : vip.only(ips::contains));
            }
        }
        byGrant.keySet().retainAll(grants);
        waitingSince = waiting;
        if (!next.equals(ready)) {
            ready = List.copyOf(next);
        }
        return ready;
    }

    /** A VIP that is not bound yet is ready with all addresses, or with none. */
    private List<InetAddress> readyAddresses(AssignedVip vip, List<InetAddress> bound) {
        List<InetAddress> ips = vip.ips();
        VipDefinition definition = definitions.get(vip.vip());
        if (definition != null) {
            byGrant.put(vip.grant(), definition);
        }
        if (definition == null || !definition.addresses().containsAll(vip.addresses())) {
            lacksDefinition = true;
        } else if (ips.stream().allMatch(ports::protects)) {
            return ips;
        }
        return ips.stream().filter(bound::contains).toList();
    }

    /** Whether an assignment names a VIP or an address that the known definitions lack. */
    boolean lacksDefinition() {
        return lacksDefinition;
    }

    /** The assignments that will not become ready: their filter has failed, or they have waited too long. */
    List<AssignedVip> hopeless(long now) {
        if (waitingSince.isEmpty()) {
            return List.of();
        }
        return assigned.stream()
                .filter(vip -> waitingSince.containsKey(vip.grant()))
                .filter(vip -> ports.hasFailed(vip.ips())
                        || now - waitingSince.getOrDefault(vip.grant(), now) > PATIENCE.toNanos())
                .toList();
    }

    boolean isPaused(AssignedVip vip) {
        VipDefinition definition = byGrant.get(vip.grant());
        return definition != null && definition.paused();
    }

    @Override
    public VipDefinition of(AssignedVip vip) {
        return Objects.requireNonNull(byGrant.get(vip.grant()), vip.vip());
    }
}
