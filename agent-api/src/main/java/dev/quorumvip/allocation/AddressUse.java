package dev.quorumvip.allocation;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a Service needs from its address.
 *
 * @param ports such as {@code 53/UDP}
 * @param local whether its externalTrafficPolicy is Local
 * @param selector the labels of its Pods
 */
public record AddressUse(String namespace, Set<String> ports, boolean local, Map<String, String> selector) {
    /** Why one address cannot serve both Services, and what to change. */
    public Optional<String> conflictWith(AddressUse other) {
        if (local != other.local) {
            return Optional.of("they need the same externalTrafficPolicy");
        }
        // One node has the address, so it must have endpoints of both.
        if (local && (selector.isEmpty() || !selector.equals(other.selector) || !namespace.equals(other.namespace))) {
            return Optional.of("with externalTrafficPolicy Local, they need to select the same Pods, by equal selectors"
                    + " in one namespace");
        }
        return ports.stream()
                .filter(other.ports::contains)
                .min(Comparator.naturalOrder())
                .map(port -> "they need different ports, but both use " + port);
    }
}
