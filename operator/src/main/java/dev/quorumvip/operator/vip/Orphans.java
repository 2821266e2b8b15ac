package dev.quorumvip.operator.vip;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.quorum.QuorumView;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds VIPs whose VirtualIP no longer exists. That happens if a user removed its finalizer, or if a definition reached
 * the agents after the deletion.
 *
 * <p>The operator's cache may be stale, especially after it was cut off from the API server. So a VIP counts as an
 * orphan only after {@link #PATIENCE}, and when the API server has confirmed it.
 */
public final class Orphans {
    static final Duration PATIENCE = Duration.ofSeconds(30);

    /** A VIP, and its owner as the agents know it. */
    public record Orphan(String vip, String owner) {}

    private final Supplier<Optional<Set<String>>> owners;
    private final Predicate<Orphan> confirmed;
    private final Map<Orphan, Long> since = new HashMap<>();

    /**
     * @param owners the owners of all VirtualIPs in the cache; empty until they have been read
     * @param confirmed whether the API server confirms an orphan, see {@link #isConfirmed}
     */
    public Orphans(Supplier<Optional<Set<String>>> owners, Predicate<Orphan> confirmed) {
        this.owners = owners;
        this.confirmed = confirmed;
    }

    /** Asks the API server whether the VirtualIP is gone. One with the same name but another uid is a new one. */
    public static boolean isConfirmed(Orphan orphan, KubernetesClient client) {
        VirtualIP there =
                client.resources(VirtualIP.class).withName(orphan.vip()).get();
        return there == null || !VipSpecs.owner(there).equals(orphan.owner());
    }

    /**
     * The VIPs that have been orphans for {@link #PATIENCE}.
     *
     * @param now the time by a monotonic clock, in ns
     */
    public List<Orphan> find(QuorumView view, long now) {
        Optional<Set<String>> known = owners.get();
        if (known.isEmpty() || !view.confirmed()) {
            return List.of();
        }
        List<Orphan> orphans = new ArrayList<>();
        view.vips().forEach((name, status) -> {
            String owner = status.spec().owner();
            if (owner != null
                    && VipSpecs.isVirtualIp(owner)
                    && !known.get().contains(owner)
                    && !status.beingDeleted()
                    && !ControlPlaneVips.outlivesResource(name, view)) {
                orphans.add(new Orphan(name, owner));
            }
        });
        since.keySet().retainAll(orphans);
        orphans.forEach(orphan -> since.putIfAbsent(orphan, now));
        List<Orphan> old = orphans.stream()
                .filter(orphan -> now - since.getOrDefault(orphan, now) >= PATIENCE.toNanos())
                .toList();
        List<Orphan> found = old.stream().filter(confirmed).toList();
        // Restarts the timers of the others, so that the API server is not queried for them in every pass.
        old.stream().filter(orphan -> !found.contains(orphan)).forEach(since::remove);
        return found;
    }
}
