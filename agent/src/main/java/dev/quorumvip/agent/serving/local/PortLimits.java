package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.serving.HeldVip;
import java.net.InetAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the port filter in line with the definitions, and tracks which addresses it protects. Every node filters the addresses of
 * all VIPs, so a failover finds the filter in place.
 */
final class PortLimits {
    private static final String FINDING = "ports";

    private final HolderParts parts;
    private final Runnable changed;
    private Collection<VipDefinition> definitions = List.of();
    private Map<InetAddress, Set<Port>> wanted = Map.of();

    /** Whether a bound address is limited although no definition has it any longer. */
    private boolean outlivesDefinition;

    /** The addresses at which the kernel may allow more ports than wanted. */
    private final Set<InetAddress> exposed = new HashSet<>();

    /** Those among them for which the kernel has refused the limits. */
    private final Set<InetAddress> failed = new HashSet<>();

    /** @param changed called on the loop when the kernel has accepted or refused limits */
    PortLimits(HolderParts parts, Runnable changed) {
        this.parts = parts;
        this.changed = changed;
    }

    /** Whether the address has no {@code ports}, or the kernel allows no others at it. */
    boolean protects(InetAddress ip) {
        return !exposed.contains(ip);
    }

    /** Whether the filter cannot be written for one of these addresses. */
    boolean hasFailed(List<InetAddress> ips) {
        return ips.stream().anyMatch(failed::contains);
    }

    /** Why this node cannot take the VIP now, if its filter is the cause. */
    Optional<InabilityReason> inability(VipDefinition vip) {
        List<InetAddress> ips = vip.addresses().stream().map(VipAddress::ip).toList();
        if (ips.stream().allMatch(this::protects)) {
            return Optional.empty();
        }
        return Optional.of(hasFailed(ips) ? InabilityReason.FENCE_FAILING : InabilityReason.UNCHECKED);
    }

    void defined(Collection<VipDefinition> all, Collection<HeldVip> held) {
        definitions = all;
        update(held);
    }

    void holds(Collection<HeldVip> held) {
        if (outlivesDefinition) {
            update(held);
        }
    }

    /** A link-local address of several VIPs has the ports of all of them. A bound address stays limited until it is removed. */
    private void update(Collection<HeldVip> held) {
        Map<InetAddress, Set<Port>> next = new HashMap<>();
        Set<InetAddress> unlimited = new HashSet<>();
        for (VipDefinition vip : definitions) {
            for (VipAddress address : vip.addresses()) {
                next.computeIfAbsent(address.ip(), ip -> new HashSet<>()).addAll(vip.ports());
                if (vip.ports().isEmpty()) {
                    unlimited.add(address.ip());
                }
            }
        }
        int defined = next.size();
        held.stream().flatMap(vip -> vip.ips().stream()).forEach(ip -> next.computeIfAbsent(ip, wanted::get));
        outlivesDefinition = next.size() > defined;
        next.keySet().removeAll(unlimited);
        if (next.equals(wanted)) {
            return;
        }
        exposed.addAll(exposedBy(wanted, next));
        exposed.retainAll(next.keySet());
        failed.retainAll(next.keySet());
        wanted = next;
        parts.ports().limit(next, inKernel -> parts.loop().deliver(() -> written(next, inKernel)));
    }

    private void written(Map<InetAddress, Set<Port>> requested, Map<InetAddress, Set<Port>> inKernel) {
        if (requested != wanted) {
            return;
        }
        exposed.clear();
        exposed.addAll(exposedBy(inKernel, wanted));
        failed.clear();
        failed.addAll(exposed);
        if (inKernel.equals(wanted)) {
            parts.findings().clear(FINDING);
        } else {
            parts.findings()
                    .raise(
                            FINDING,
                            new MachineDiagnostic.PortsNotLimited(parts.ports().problem()));
        }
        changed.run();
    }

    /** The addresses at which {@code actual} allows ports that {@code wanted} does not. */
    private static List<InetAddress> exposedBy(Map<InetAddress, Set<Port>> actual, Map<InetAddress, Set<Port>> wanted) {
        return wanted.entrySet().stream()
                .filter(limit -> {
                    Set<Port> open = actual.get(limit.getKey());
                    return open == null || !limit.getValue().containsAll(open);
                })
                .map(Map.Entry::getKey)
                .toList();
    }
}
