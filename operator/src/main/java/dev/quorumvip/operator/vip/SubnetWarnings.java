package dev.quorumvip.operator.vip;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.crd.Advertise;
import dev.quorumvip.crd.HolderStatus;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.quorum.AgentSight;
import dev.quorumvip.operator.quorum.QuorumView;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts a warning when a VIP is bound to a node's default interface, which is not in the VIP's subnet. Such a VIP is
 * ready, but clients usually cannot reach it, unless it is routed.
 */
final class SubnetWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(SubnetWarnings.class);

    /** A failover moves many VIPs to one node, whose agent is then asked only once. */
    private static final long CACHE_SECONDS = 5;

    private final AgentSwitchboard agents;
    private final EventPoster poster;
    private final InstantSource wall;

    /** The placement that was checked last, by uid. */
    private final Map<String, String> checked = new ConcurrentHashMap<>();

    private final Map<AgentPod, CompletableFuture<Map<String, List<String>>>> subnets = new ConcurrentHashMap<>();

    SubnetWarnings(AgentSwitchboard agents, EventPoster poster, InstantSource wall) {
        this.agents = agents;
        this.poster = poster;
        this.wall = wall;
    }

    /** Checks a placement once. Returns immediately. */
    void check(VirtualIP vip, @Nullable HolderStatus holder, QuorumView view) {
        VirtualIPSpec spec = vip.getSpec();
        if (holder == null
                || holder.interfaceName() == null
                || spec.interfaceName() != null
                || spec.interfaceBySubnet()
                || spec.addressInterfaces() != null
                || spec.gateway() != null
                || (spec.advertise() != null && spec.advertise() != Advertise.LAYER2)) {
            return;
        }
        String link = holder.interfaceName();
        String placement = link + " of node " + holder.node();
        String key = spec.addresses() + " on " + placement;
        if (key.equals(checked.put(vip.getMetadata().getUid(), key))) {
            return;
        }
        view.agents().stream()
                .map(AgentSight::agent)
                .filter(agent -> agent.node().equals(holder.node()))
                .findFirst()
                .ifPresent(agent -> Thread.startVirtualThread(() -> {
                    Map<String, List<String>> all = subnetsOf(agent).join();
                    if (all.containsKey(link)) {
                        warn(vip, key, placement, all.get(link));
                    }
                }));
    }

    void forget(VirtualIP vip) {
        checked.remove(vip.getMetadata().getUid());
    }

    private void warn(VirtualIP vip, String key, String placement, List<String> own) {
        List<AddressRange> networks = own.stream().map(AddressRange::network).toList();
        List<String> outside = vip.getSpec().addresses().stream()
                .filter(cidr -> networks.stream().noneMatch(network -> network.contains(Address.ofCidr(cidr))))
                .toList();
        if (!outside.isEmpty()) {
            String note = String.join(", ", outside) + " is bound to " + placement
                    + ", but that interface's subnets are " + String.join(", ", own)
                    + ". If the address is wrong, correct it. If the interface is wrong, set 'interfaceBySubnet: true'"
                    + " in the VirtualIP or in its pool's template. If both are right, name the interface in the field"
                    + " 'interface' to silence this warning";
            poster.tell(new Notice(
                    vip.getMetadata().getName(), key, true, "OutsideSubnet", "Reconcile", note, wall.instant()));
        }
    }

    private CompletableFuture<Map<String, List<String>>> subnetsOf(AgentPod agent) {
        return subnets.computeIfAbsent(agent, unknown -> {
            CompletableFuture.delayedExecutor(CACHE_SECONDS, TimeUnit.SECONDS).execute(() -> subnets.remove(agent));
            return CompletableFuture.supplyAsync(() -> ask(agent), Thread::startVirtualThread);
        });
    }

    private Map<String, List<String>> ask(AgentPod agent) {
        try {
            return agents.to(agent).subnets();
        } catch (AgentCallException e) {
            LOG.atDebug()
                    .addKeyValue("node", agent.node())
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot read the node's subnets");
            return Map.of();
        }
    }
}
