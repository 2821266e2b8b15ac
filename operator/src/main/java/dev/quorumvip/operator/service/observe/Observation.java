package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.Pool;
import dev.quorumvip.allocation.Tenant;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A {@link ServiceSnapshot} in the planner's terms.
 *
 * @param services those that are ours, or were
 * @param foreign the addresses in the status of all other Services
 * @param externalIps the {@code spec.externalIPs} of all Services
 * @param departing the Services that leave a shared address because they request another
 */
public record Observation(
        List<ObservedService> services,
        Map<String, ObservedPool> pools,
        Map<String, ObservedVip> vips,
        Map<Address, ServiceKey> foreign,
        Set<Address> externalIps,
        Set<ServiceKey> departing) {

    /** Reads the objects, and decides which VirtualIP each Service uses. */
    public static Observation of(ServiceSnapshot snapshot, ServicePolicy policy) {
        Map<String, ObservedPool> pools = new HashMap<>();
        snapshot.pools().forEach((name, pool) -> pools.put(name, ResourceReader.of(pool)));
        Map<String, ObservedVip> vips = new HashMap<>();
        snapshot.vips().forEach((name, vip) -> vips.put(name, ResourceReader.of(vip)));
        List<Pool> all = pools.values().stream().map(ObservedPool::pool).toList();
        ServiceGroups groups = new ServiceGroups(vips.values());
        List<ObservedService> services = new ArrayList<>();
        snapshot.services()
                .forEach((key, service) -> services.add(ResourceReader.of(
                        service,
                        policy.isWanted(service),
                        groups.isRecorded(key),
                        tenant(key.namespace(), snapshot, all))));
        return new Observation(
                groups.assign(services), pools, vips, snapshot.foreign(), snapshot.externalIps(), groups.departing());
    }

    /** The same, as if these Services requested the addresses that they show. */
    public Observation withStaying(Set<ServiceKey> staying) {
        ServiceGroups groups = new ServiceGroups(vips.values());
        List<ObservedService> regrouped = groups.assign(services.stream()
                .map(service -> staying.contains(service.key()) ? service.requestingShown() : service)
                .toList());
        return new Observation(regrouped, pools, vips, foreign, externalIps, groups.departing());
    }

    private static Tenant tenant(String name, ServiceSnapshot snapshot, List<Pool> pools) {
        Map<String, String> labels = snapshot.namespaces().get(name);
        if (labels == null
                && pools.stream()
                        .anyMatch(pool -> !pool.access().namespaceSelector().isEmpty())) {
            // The watch of a new namespace may lag. Its labels may keep it out of the general pools.
            return new Tenant(name, Map.of(), true);
        }
        return Tenant.of(name, labels == null ? Map.of() : labels, pools);
    }
}
