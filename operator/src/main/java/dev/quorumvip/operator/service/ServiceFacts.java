package dev.quorumvip.operator.service;

import dev.quorumvip.operator.allocation.AllocationRequest;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A Service as far as its addresses go.
 *
 * @param wanted whether it is to have addresses of ours: it is of type LoadBalancer and of our class, and is not being
 *     deleted
 * @param deleted whether it is being deleted
 * @param held whether it has our finalizer
 * @param request what it asks for
 * @param owner whom its VirtualIP belongs to: itself, or all that share an address under one key
 * @param ports such as {@code 53/UDP}
 * @param selector the labels of its Pods
 * @param healthPort where each node says whether it has endpoints of it; empty if any node may take its traffic
 * @param ingress the addresses in its status
 */
record ServiceFacts(
        ServiceKey key,
        ServiceKey owner,
        Set<String> ports,
        boolean wanted,
        boolean deleted,
        boolean held,
        AllocationRequest request,
        Map<String, String> selector,
        OptionalInt healthPort,
        List<String> ingress) {
    ServiceFacts {
        ports = Set.copyOf(ports);
        selector = Map.copyOf(selector);
        ingress = List.copyOf(ingress);
    }
}
