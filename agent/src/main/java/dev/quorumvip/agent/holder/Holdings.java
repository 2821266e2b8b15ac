package dev.quorumvip.agent.holder;

import dev.quorumvip.agent.address.AddressOnLink;
import dev.quorumvip.agent.cluster.GrantNumber;
import dev.quorumvip.agent.protocol.Message.AssignedVip;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The VIPs that are held, by grant, by address, and by the age of their lifetime. */
final class Holdings {
    /** Up to this many VIPs are extended together. Only more are spread over time. */
    private static final int FEW = 50;

    private final SortedMap<GrantNumber, Holding> byGrant = new TreeMap<>();
    private final Map<AddressOnLink, Holding> byAddress = new HashMap<>();
    /** The VIP whose lifetime was set longest ago comes first. */
    private final Set<Holding> byAge = new LinkedHashSet<>();

    private final Set<Holding> kept = new LinkedHashSet<>();

    private @Nullable List<Held> list;

    boolean isEmpty() {
        return byGrant.isEmpty();
    }

    int size() {
        return byGrant.size();
    }

    boolean has(Holding holding) {
        return byAge.contains(holding);
    }

    @Nullable
    Holding of(GrantNumber grant) {
        return byGrant.get(grant);
    }

    @Nullable
    Holding at(AddressOnLink address) {
        return byAddress.get(address);
    }

    /** All VIPs in the order of grants. The list object stays the same until something changes. */
    List<Held> list() {
        List<Held> known = list;
        if (known == null) {
            known = byGrant.values().stream().map(Holding::what).toList();
            list = known;
        }
        return known;
    }

    List<Holding> all() {
        return List.copyOf(byGrant.values());
    }

    /** The VIPs that are kept without a lease. */
    List<Holding> kept() {
        return List.copyOf(kept);
    }

    boolean isKept(Holding holding) {
        return kept.contains(holding);
    }

    /** Records whether a VIP is kept without a lease. */
    void kept(Holding holding, boolean now) {
        if (now) {
            kept.add(holding);
        } else {
            kept.remove(holding);
        }
    }

    List<Holding> those(Predicate<Held> which) {
        return byGrant.values().stream().filter(h -> which.test(h.what())).toList();
    }

    /** The VIPs that are held under other grants than these. */
    List<Holding> notAmong(Collection<AssignedVip> wanted) {
        Set<GrantNumber> grants = wanted.stream().map(AssignedVip::grant).collect(Collectors.toSet());
        return those(held -> !grants.contains(held.vip().grant()));
    }

    void add(Holding holding) {
        byGrant.put(holding.what().vip().grant(), holding);
        holding.addresses().forEach(address -> byAddress.put(address, holding));
        byAge.add(holding);
        list = null;
    }

    void remove(Holding holding) {
        byGrant.remove(holding.what().vip().grant());
        holding.addresses().forEach(address -> byAddress.remove(address, holding));
        byAge.remove(holding);
        kept.remove(holding);
        list = null;
    }

    /** Records that the lifetime of a VIP's addresses was set. */
    void lifetimeSet(Holding holding, long now) {
        holding.setAt(now);
        byAge.remove(holding);
        byAge.add(holding);
    }

    /**
     * The VIPs whose lifetime has to be extended now. If many are due together, half of them are returned now and the
     * rest the next time, so that they spread over time. A VIP whose lifetime is half used up is always returned.
     */
    List<Holding> due(long now, Duration every, Duration lifetime) {
        long everyNanos = every.toNanos();
        long latestNanos = lifetime.toNanos() / 2;
        int most = Math.max(FEW, Math.ceilDiv(byAge.size(), 2));
        List<Holding> due = new ArrayList<>();
        for (Holding holding : byAge) {
            long age = now - holding.setAt();
            if (age < everyNanos || (due.size() >= most && age < latestNanos)) {
                break;
            }
            due.add(holding);
        }
        return due;
    }
}
