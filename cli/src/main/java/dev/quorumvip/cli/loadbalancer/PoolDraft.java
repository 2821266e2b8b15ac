package dev.quorumvip.cli.loadbalancer;

import dev.quorumvip.allocation.AddressRange;
import dev.quorumvip.allocation.Pool;
import dev.quorumvip.allocation.PoolAccess;
import dev.quorumvip.api.Cidr;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A {@code VirtualIPPool} that is being drafted. The fields are those of its spec, with their defaults. */
final class PoolDraft {
    /** The longest list of addresses or namespaces that the resource accepts. */
    static final int MOST_ENTRIES = 64;

    final List<String> addresses;
    final Map<String, Object> template = new LinkedHashMap<>();
    String name;
    boolean autoAssign = true;
    List<String> serviceNamespaces = List.of();
    Map<String, String> namespaceSelector = Map.of();
    Map<String, String> serviceSelector = Map.of();
    boolean confineNamespaces;
    int priority;
    boolean shareAcrossNamespaces;

    PoolDraft(String name, List<String> addresses) {
        this.name = name;
        this.addresses = addresses;
    }

    /**
     * A CIDR or range in the form that a pool accepts. MetalLB and kube-vip also accept host bits, and spaces.
     *
     * @throws IllegalArgumentException with a sentence for users
     */
    static String entry(String given) {
        boolean isRange = given.contains("-");
        String text = isRange
                ? given.replaceAll("\\s", "")
                : Cidr.parse(given.strip()).network().toString();
        AddressRange range = AddressRange.parse(text);
        return isRange ? range.first() + "-" + range.last() : text;
    }

    /** The pool as the operator will read it. */
    Pool pool() {
        return Pool.of(
                name,
                addresses,
                autoAssign,
                priority,
                new PoolAccess(
                        Set.copyOf(serviceNamespaces),
                        namespaceSelector,
                        confineNamespaces,
                        serviceSelector,
                        shareAcrossNamespaces));
    }

    Map<String, Object> manifest() {
        Map<String, Object> spec = new LinkedHashMap<>();
        spec.put("addresses", addresses);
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
