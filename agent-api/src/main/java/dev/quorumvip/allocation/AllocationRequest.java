package dev.quorumvip.allocation;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a Service asks for.
 *
 * @param vip the name of the VirtualIP that it has or will have, which tells it from all others
 * @param namespace the Service's
 * @param labels the Service's
 * @param families one address of each, in this order
 * @param allFamilies whether it must be all of them; otherwise those will do that there are
 * @param wished addresses that it wants to have, as people wrote them
 * @param pool the pool that it wants to have them from
 * @param shown the addresses that its status shows: it had them once, and is given them again if they are free
 * @param remembered the addresses that its annotation records, which outlasts a restore from a backup
 * @param since when it was made
 */
public record AllocationRequest(
        String vip,
        Tenant namespace,
        Map<String, String> labels,
        List<Family> families,
        boolean allFamilies,
        List<String> wished,
        Optional<String> pool,
        List<Address> shown,
        List<Address> remembered,
        Instant since) {
    public AllocationRequest {
        labels = Map.copyOf(labels);
        families = List.copyOf(families);
        wished = List.copyOf(wished);
        shown = List.copyOf(shown);
        remembered = List.copyOf(remembered);
    }

    /** Whether it requests this pool, or none. */
    boolean accepts(Pool candidate) {
        return pool.map(candidate.name()::equals).orElse(true);
    }

    /** A request for the addresses that it shows. */
    public AllocationRequest forShown() {
        List<String> own = shown.stream().map(Address::toString).toList();
        return new AllocationRequest(
                vip, namespace, labels, families, allFamilies, own, Optional.empty(), shown, remembered, since);
    }

    /** The same request for another VirtualIP. */
    public AllocationRequest withVip(String other) {
        return new AllocationRequest(
                other, namespace, labels, families, allFamilies, wished, pool, shown, remembered, since);
    }
}
