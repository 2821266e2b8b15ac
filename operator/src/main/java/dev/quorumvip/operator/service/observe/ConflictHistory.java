package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells conflicts that stay from those that pass: another load balancer that a Service comes from gives its address up within
 * seconds. An address that somebody keeps is given to nobody for a while, also when no agent asks for it any more.
 */
public final class ConflictHistory {
    static final Duration PATIENCE = Duration.ofSeconds(10);
    static final Duration BELIEVED = Duration.ofMinutes(10);

    /** An agent that tries again may have nothing to say for a moment. */
    private static final Duration GAP = Duration.ofSeconds(3);

    private record Sighting(String claimant, long first, long last) {
        boolean stays() {
            return last - first >= PATIENCE.toNanos();
        }
    }

    private final Map<Address, Sighting> seen = new HashMap<>();

    /**
     * The same surroundings, with what is known of earlier conflicts.
     *
     * @param now by a monotonic clock, in ns
     */
    public ExternalAddresses judged(ExternalAddresses surroundings, long now) {
        surroundings
                .conflicts()
                .forEach((address, conflict) -> seen.merge(
                        address,
                        new Sighting(conflict.claimant(), now, now),
                        (before, unused) -> new Sighting(conflict.claimant(), before.first(), now)));
        seen.values().removeIf(sighting -> now - sighting.last() > (sighting.stays() ? BELIEVED : GAP).toNanos());
        Map<Address, ExternalAddresses.Conflict> conflicts = new HashMap<>();
        seen.forEach((address, sighting) ->
                conflicts.put(address, new ExternalAddresses.Conflict(sighting.claimant(), sighting.stays())));
        return new ExternalAddresses(surroundings.nodes(), surroundings.claims(), conflicts);
    }
}
