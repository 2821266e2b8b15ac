package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Watches the addresses that this node holds and defends them (RFC 5227 §2.4).
 *
 * <ul>
 *   <li>If a member claims one, it is announced again immediately: the member held it before, and neighbours may
 *       believe the old claim.
 *   <li>If a machine outside the cluster claims one, a conflict begins or continues. The address is defended and the
 *       conflict reported, at most once in each interval.
 *   <li>The conflict is over when nobody has claimed the address for a while, or this node no longer holds it.
 * </ul>
 *
 * <p>An address is never given up because of a conflict: the next holder would have the same one
 * (docs/adr/0013-conflicts.md). Each address has at most one conflict at a time, however many machines claim it, so
 * that false claims cannot fill the memory or the log.
 */
public final class HoldWatch {
    /** DEFEND_INTERVAL of RFC 5227 §1.1. */
    public static final Duration DEFEND_INTERVAL = Duration.ofSeconds(10);

    /** Several of these intervals. A machine that has an address and uses it is usually heard more often. */
    public static final Duration OVER_AFTER = Duration.ofMinutes(1);

    private final Set<InetAddress> held = new HashSet<>();
    private final Map<InetAddress, Conflict> conflicts = new LinkedHashMap<>();

    /** From now on, this node holds exactly these addresses. */
    public List<HoldEffect> holds(Collection<InetAddress> now) {
        held.clear();
        held.addAll(now);
        return endThose(conflict -> !held.contains(conflict.seen.address()));
    }

    /** A claim was heard on the segment. */
    public List<HoldEffect> heard(NeighbourClaim claim, KnownMacs known, long now) {
        if (!held.contains(claim.address())) {
            return List.of();
        }
        return switch (known.whose(claim.mac())) {
            case OWN -> List.of();
            case MEMBER -> List.of(new HoldEffect.AnnounceAnew(claim.address()));
            case STRANGER -> claimed(claim.address(), claim.mac(), now);
        };
    }

    /** Ends conflicts without new claims for long enough. */
    public List<HoldEffect> tick(long now) {
        return endThose(conflict -> now - conflict.overNanos() >= 0);
    }

    /** When to call {@link #tick} next, as a clock reading; empty without a conflict. */
    public OptionalLong nextTickNanos() {
        return conflicts.values().stream().mapToLong(Conflict::overNanos).min();
    }

    /** The present conflicts, the oldest first. */
    public List<AddressConflict> conflicts() {
        return conflicts.values().stream().map(conflict -> conflict.seen).toList();
    }

    private List<HoldEffect> claimed(InetAddress address, MacAddress mac, long now) {
        Conflict known = conflicts.get(address);
        if (known == null) {
            Conflict begun = new Conflict(AddressConflict.began(address, mac, now));
            conflicts.put(address, begun);
            return List.of(new HoldEffect.Defend(address), new HoldEffect.ConflictBegan(begun.seen));
        }
        known.seen = known.seen.again(mac, now);
        // RFC 5227 §2.4 (c): two machines that both defend an address must not answer each other endlessly.
        if (now - known.defendedNanos < DEFEND_INTERVAL.toNanos()) {
            return List.of();
        }
        known.defendedNanos = now;
        return List.of(new HoldEffect.Defend(address), new HoldEffect.ConflictGoesOn(known.seen));
    }

    private List<HoldEffect> endThose(Predicate<Conflict> over) {
        List<HoldEffect> ended = new ArrayList<>();
        conflicts.values().removeIf(conflict -> {
            boolean ends = over.test(conflict);
            if (ends) {
                ended.add(new HoldEffect.ConflictOver(conflict.seen));
            }
            return ends;
        });
        return ended;
    }

    private static final class Conflict {
        private AddressConflict seen;
        private long defendedNanos;

        Conflict(AddressConflict seen) {
            this.seen = seen;
            this.defendedNanos = seen.firstSeenNanos();
        }

        long overNanos() {
            return seen.lastSeenNanos() + OVER_AFTER.toNanos();
        }
    }

    /** An action that {@link HoldWatch} asks for. Actions have to be taken in the given order. */
    public sealed interface HoldEffect {
        /** Send a burst of announcements now: a former holder has told the neighbours an outdated MAC address. */
        record AnnounceAnew(InetAddress address) implements HoldEffect {}

        /** Send a single announcement now: the defence against another machine that RFC 5227 §2.4 (c) allows. */
        record Defend(InetAddress address) implements HoldEffect {}

        /** Report to users that a conflict has begun. */
        record ConflictBegan(AddressConflict conflict) implements HoldEffect {}

        /**
         * Report to users that the conflict continues. This comes at most once in each {@link HoldWatch#DEFEND_INTERVAL}.
         */
        record ConflictGoesOn(AddressConflict conflict) implements HoldEffect {}

        /**
         * Report to users that the conflict is over: no claim was heard for {@link HoldWatch#OVER_AFTER}, or this node
         * no longer holds the address.
         */
        record ConflictOver(AddressConflict conflict) implements HoldEffect {}
    }
}
