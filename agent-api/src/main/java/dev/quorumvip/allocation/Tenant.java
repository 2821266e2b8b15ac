package dev.quorumvip.allocation;

import java.util.Collection;
import java.util.Map;

/**
 * A Service's namespace, as pools select it.
 *
 * @param confined whether it may use only pools that select it by name or by label
 */
public record Tenant(String name, Map<String, String> labels, boolean confined) {
    public Tenant {
        labels = Map.copyOf(labels);
    }

    /** The namespace with these labels, confined if one of the pools says so. */
    public static Tenant of(String name, Map<String, String> labels, Collection<Pool> pools) {
        return new Tenant(
                name,
                labels,
                pools.stream().map(Pool::access).anyMatch(access -> access.confines() && access.selects(name, labels)));
    }
}
