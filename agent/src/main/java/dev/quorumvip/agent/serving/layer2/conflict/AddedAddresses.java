package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.holder.StrayAddress;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourPacket;
import dev.quorumvip.retry.Backoff;
import java.net.InetAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Probes the addresses that are added to VIPs in service. Each is probed by itself, and the VIP is served without it meanwhile.
 *
 * <ul>
 *   <li>After a probe without an answer, or with {@code conflictPolicy: report} after any probe, the address may be bound.
 *   <li>After a conflict, or if it has no interface or the kernel refuses it, it waits and is probed again. The pauses double.
 *   <li>After a new definition, an address that waits is probed at once.
 * </ul>
 */
final class AddedAddresses {
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(8));

    private final RandomGenerator random;
    private final ConflictDetector.Surroundings surroundings;
    private final Consumer<Found> conflicts;
    private Map<Key, Addition> additions = Map.of();

    /**
     * Another machine has an added address.
     *
     * @param repeated whether the probe before found the same machine
     */
    record Found(AssignedVip vip, NeighbourClaim claim, boolean repeated) {}

    private record Key(GrantNumber grant, InetAddress ip) {}

    private record Probing(ClaimProbe probe, LiveLink link) {}

    private static final class Addition {
        private final InetAddress ip;
        private AssignedVip vip;
        private @Nullable Probing probing;
        private @Nullable NeighbourClaim conflict;
        private boolean cleared;
        private long dueNanos;
        private Duration pause = Duration.ZERO;

        Addition(InetAddress ip, AssignedVip vip, long now) {
            this.ip = ip;
            this.vip = vip;
            this.dueNanos = now;
        }

        void postpone(long now) {
            cleared = false;
            pause = BACKOFF.after(pause);
            dueNanos = now + pause.toNanos();
        }

        OptionalLong nextTickNanos() {
            if (probing != null) {
                return probing.probe.nextTickNanos();
            }
            return cleared ? OptionalLong.empty() : OptionalLong.of(dueNanos);
        }
    }

    AddedAddresses(RandomGenerator random, ConflictDetector.Surroundings surroundings, Consumer<Found> conflicts) {
        this.random = random;
        this.surroundings = surroundings;
        this.conflicts = conflicts;
    }

    /** From now on, exactly these VIPs are assigned to this node. */
    void want(List<AssignedVip> vips, long now) {
        Map<Key, Addition> next = new LinkedHashMap<>();
        for (AssignedVip vip : vips) {
            for (InetAddress ip : vip.added()) {
                Key key = new Key(vip.grant(), ip);
                Addition known = additions.get(key);
                if (known == null || (!known.cleared && known.vip.revision() != vip.revision())) {
                    known = new Addition(ip, vip, now);
                }
                known.vip = vip;
                next.put(key, known);
            }
        }
        additions = next;
    }

    /** These VIPs without the addresses that must not be bound yet; the same list object if there are none. */
    List<AssignedVip> bindable(List<AssignedVip> vips) {
        if (additions.values().stream().allMatch(addition -> addition.cleared)) {
            return vips;
        }
        return vips.stream()
                .map(vip -> vip.added().isEmpty() ? vip : vip.only(ip -> mayBind(vip.grant(), ip)))
                .toList();
    }

    private boolean mayBind(GrantNumber grant, InetAddress ip) {
        Addition addition = additions.get(new Key(grant, ip));
        return addition == null || addition.cleared;
    }

    /** The addresses that are being probed, or will be. */
    Stream<InetAddress> askedFor() {
        return additions.values().stream().filter(a -> !a.cleared).map(a -> a.ip);
    }

    /** The addresses that have failed at least once, and are not bound. */
    List<Diagnostic> notAdded() {
        return additions.values().stream()
                .filter(addition -> !addition.cleared && addition.pause.isPositive())
                .<Diagnostic>map(addition -> new MachineDiagnostic.AddressNotAdded(
                        addition.vip.vip(),
                        addition.ip,
                        Optional.ofNullable(addition.conflict).map(NeighbourClaim::mac)))
                .toList();
    }

    /** Addresses that were cleared could not be bound. */
    void notBound(GrantNumber grant, List<InetAddress> ips, long now) {
        ips.stream()
                .map(ip -> additions.get(new Key(grant, ip)))
                .filter(Objects::nonNull)
                .forEach(addition -> addition.postpone(now));
    }

    /** Returns, once, the claim in spite of which an address was cleared. */
    Optional<NeighbourClaim> takeConflict(GrantNumber grant, InetAddress ip) {
        Addition addition = additions.get(new Key(grant, ip));
        if (addition == null || !addition.cleared) {
            return Optional.empty();
        }
        Optional<NeighbourClaim> claim = Optional.ofNullable(addition.conflict);
        addition.conflict = null;
        return claim;
    }

    /** When to call {@link #tick} next, as a clock reading. */
    OptionalLong nextTickNanos() {
        return additions.values().stream()
                .flatMapToLong(a -> a.nextTickNanos().stream())
                .min();
    }

    /** Begins and sends the probes that are due. */
    void tick(long now) {
        additions.values().stream()
                .filter(a -> !a.cleared && a.probing == null && now - a.dueNanos >= 0)
                .collect(Collectors.groupingBy(a -> a.vip.grant(), TreeMap::new, Collectors.toList()))
                .values()
                .forEach(due -> begin(due, now));
        for (Addition addition : additions.values()) {
            Probing probing = addition.probing;
            if (probing != null) {
                Link link = probing.link.now();
                probing.probe.tick(now, ip -> surroundings.ask(link, NeighbourPacket.probe(link.mac(), ip)));
            }
        }
    }

    /** The addresses of one VIP are probed at the same times, so that they are bound together. */
    private void begin(List<Addition> due, long now) {
        AssignedVip vip = due.getFirst().vip;
        List<LiveLink> links = surroundings.interfacesFor(List.of(vip)).get(vip.grant());
        if (links == null) {
            due.forEach(addition -> addition.postpone(now));
            return;
        }
        List<StrayAddress> strays = surroundings.strays(List.of(vip));
        long seed = random.nextLong();
        for (Addition addition : due) {
            List<StrayAddress> here = strays.stream()
                    .filter(stray -> stray.address().ip().equals(addition.ip))
                    .toList();
            addition.probing = new Probing(
                    ConflictDetector.probeOf(List.of(addition.ip), seed, here, now),
                    links.get(vip.ips().indexOf(addition.ip)));
        }
    }

    /** Another machine has sent an ARP or neighbour discovery message. */
    void heard(int interfaceIndex, NeighbourMessage message, KnownMacs known) {
        for (Addition addition : additions.values()) {
            Probing probing = addition.probing;
            if (probing != null && Zone.concerns(message, interfaceIndex, probing.link)) {
                probing.probe.heard(message, known);
            }
        }
    }

    /** Ends the probes that have a result. Returns whether more addresses may be bound. */
    boolean conclude(long now) {
        boolean more = false;
        for (Addition addition : List.copyOf(additions.values())) {
            Probing probing = addition.probing;
            if (probing != null && probing.probe.result().isPresent()) {
                addition.probing = null;
                conclude(addition, probing.probe.result().get(), now);
                more |= addition.cleared;
            }
        }
        return more;
    }

    private void conclude(Addition addition, ClaimProbe.Result result, long now) {
        NeighbourClaim before = addition.conflict;
        addition.conflict = null;
        addition.cleared = true;
        if (result instanceof ClaimProbe.Result.Conflict(InetAddress ip, MacAddress mac)) {
            NeighbourClaim claim = new NeighbourClaim(ip, mac, NeighbourClaim.Kind.ANSWER);
            addition.conflict = claim;
            if (addition.vip
                    .change()
                    .filter(change -> change.policy() == ConflictPolicy.REFUSE)
                    .isPresent()) {
                addition.postpone(now);
            }
            conflicts.accept(new Found(addition.vip, claim, claim.equals(before)));
        }
    }
}
