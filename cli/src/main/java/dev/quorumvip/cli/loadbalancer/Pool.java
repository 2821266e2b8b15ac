package dev.quorumvip.cli.loadbalancer;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A {@code VirtualIPPool} that is being drafted. The fields are those of its spec, with their defaults. */
final class Pool {
    /** The longest list of addresses or namespaces that the resource accepts. */
    static final int MOST_ENTRIES = 64;

    final String name;
    final List<PoolEntry> addresses;
    final Map<String, Object> template = new LinkedHashMap<>();
    boolean autoAssign = true;
    List<String> serviceNamespaces = List.of();
    Map<String, String> namespaceSelector = Map.of();
    Map<String, String> serviceSelector = Map.of();
    boolean confineNamespaces;
    int priority;
    boolean shareAcrossNamespaces;

    Pool(String name, List<PoolEntry> addresses) {
        this.name = name;
        this.addresses = addresses;
    }

    boolean contains(InetAddress ip) {
        return addresses.stream().anyMatch(entry -> entry.contains(ip));
    }

    /** Whether a Service can request the address from this pool. Where pools overlap, the narrower range has it. */
    boolean assigns(InetAddress ip, List<Pool> all) {
        return addresses.stream()
                .filter(entry -> entry.contains(ip))
                .anyMatch(entry -> all.stream()
                        .flatMap(pool -> pool.addresses.stream())
                        .noneMatch(other -> other.contains(ip) && other.isNarrowerThan(entry)));
    }

    /** Whether the pool selects the Service's namespace by its name or its labels. */
    boolean selectsNamespaceOf(Service service) {
        return serviceNamespaces.contains(service.namespace())
                || (!namespaceSelector.isEmpty()
                        && service.namespaceLabels().entrySet().containsAll(namespaceSelector.entrySet()));
    }

    /** @param confined whether a pool confines the Service's namespace */
    boolean admits(Service service, boolean confined) {
        boolean forAll = serviceNamespaces.isEmpty() && namespaceSelector.isEmpty();
        return (forAll ? !confined : selectsNamespaceOf(service))
                && service.resource().labels().entrySet().containsAll(serviceSelector.entrySet());
    }

    Map<String, Object> manifest() {
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("addresses", addresses.stream().map(PoolEntry::text).toList());
        spec.put("serviceNamespaces", serviceNamespaces);
        spec.put("namespaceSelector", namespaceSelector);
        spec.put("confineNamespaces", confineNamespaces);
        spec.put("serviceSelector", serviceSelector);
        spec.put("priority", priority);
        spec.put("shareAcrossNamespaces", shareAcrossNamespaces);
        spec.put("template", template);
        spec.values().removeIf(List.of(List.of(), Map.of(), false, 0)::contains);
        if (!autoAssign) {
            spec.put("autoAssign", false);
        }
        Map<String, Object> manifest = new LinkedHashMap<>();
        manifest.put("apiVersion", "quorumvip.io/v1alpha1");
        manifest.put("kind", "VirtualIPPool");
        manifest.put("metadata", Map.of("name", name));
        manifest.put("spec", spec);
        return manifest;
    }
}
