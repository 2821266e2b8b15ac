package dev.quorumvip.allocation;

import java.util.Map;
import java.util.Set;

/**
 * Which Services may use a pool.
 *
 * @param namespaces the namespaces that the pool selects by name
 * @param namespaceSelector the labels by which it selects further namespaces
 * @param confines whether the selected namespaces may use only pools that select them
 * @param serviceSelector the labels that a Service must have
 * @param sharesAcrossNamespaces whether Services of different namespaces may share an address
 */
public record PoolAccess(
        Set<String> namespaces,
        Map<String, String> namespaceSelector,
        boolean confines,
        Map<String, String> serviceSelector,
        boolean sharesAcrossNamespaces) {
    public PoolAccess {
        namespaces = Set.copyOf(namespaces);
        namespaceSelector = Map.copyOf(namespaceSelector);
        serviceSelector = Map.copyOf(serviceSelector);
    }

    private boolean isForAllNamespaces() {
        return namespaces.isEmpty() && namespaceSelector.isEmpty();
    }

    boolean isUnrestricted() {
        return isForAllNamespaces() && serviceSelector.isEmpty();
    }

    boolean selects(String namespace, Map<String, String> labels) {
        return namespaces.contains(namespace)
                || (!namespaceSelector.isEmpty() && labels.entrySet().containsAll(namespaceSelector.entrySet()));
    }

    boolean admits(AllocationRequest request) {
        Tenant tenant = request.namespace();
        return (isForAllNamespaces() ? !tenant.confined() : selects(tenant.name(), tenant.labels()))
                && request.labels().entrySet().containsAll(serviceSelector.entrySet());
    }
}
