package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * The objects from which a pass plans. Writes are refused if another client has changed them since.
 *
 * @param services those that are ours
 * @param foreign the addresses in the status of all other Services
 * @param namespaces the labels of each namespace; empty unless a pool selects namespaces by label
 * @param externalIps the {@code spec.externalIPs} of all Services
 */
public record ServiceSnapshot(
        Map<ServiceKey, Service> services,
        Map<String, VirtualIPPool> pools,
        Map<String, VirtualIP> vips,
        Map<Address, ServiceKey> foreign,
        Map<String, Map<String, String>> namespaces,
        Set<Address> externalIps) {
    /** Divides all Services into ours and the others. */
    public static ServiceSnapshot of(
            Collection<Service> all,
            ServicePolicy policy,
            Map<String, VirtualIPPool> pools,
            Map<String, VirtualIP> vips,
            Map<String, Map<String, String>> namespaces) {
        Map<ServiceKey, Service> ours = new HashMap<>();
        Map<Address, ServiceKey> foreign = new HashMap<>();
        Set<Address> externalIps = new HashSet<>();
        for (Service service : all) {
            externalIps.addAll(Address.allValid(ResourceReader.externalIps(service)));
            ServiceKey key = ResourceReader.key(service);
            if (policy.isOurs(service)) {
                ours.put(key, service);
            } else {
                Address.allValid(ResourceReader.ingress(service))
                        .forEach(address -> foreign.merge(address, key, BinaryOperator.minBy(ServiceKey::compareTo)));
            }
        }
        return new ServiceSnapshot(ours, pools, vips, foreign, namespaces, externalIps);
    }

    public Optional<Service> service(ServiceKey key) {
        return Optional.ofNullable(services.get(key));
    }

    public Optional<VirtualIP> vip(String name) {
        return Optional.ofNullable(vips.get(name));
    }

    /** One that the plan knows. */
    public VirtualIPPool pool(String name) {
        return Objects.requireNonNull(pools.get(name), name);
    }
}
