package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.Held;
import dev.quorumvip.agent.serving.address.AddressOnLink;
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

/** The VIPs that are held, by grant, by address, and in batches for extending their lifetimes. */
final class Holdings {
    private final SortedMap<GrantNumber, Holding> byGrant = new TreeMap<>();
    private final Map<AddressOnLink, Holding> byAddress = new HashMap<>();
    private final Map<Holding, LifetimeBatch> batchOf = new HashMap<>();
    private final List<LifetimeBatch> batches = new ArrayList<>();
    private final Set<Holding> kept = new LinkedHashSet<>();

    private @Nullable List<Held> list;

    boolean isEmpty() {
        return byGrant.isEmpty();
    }

    int size() {
        return byGrant.size();
    }

    boolean has(Holding holding) {
        return batchOf.containsKey(holding);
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

    /** The VIPs that need a lease. */
    List<Holding> notKept() {
        return byGrant.values().stream().filter(h -> !kept.contains(h)).toList();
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
        batchOf.put(holding, addToBatch(holding));
        list = null;
    }

    void remove(Holding holding) {
        byGrant.remove(holding.what().vip().grant());
        holding.addresses().forEach(address -> byAddress.remove(address, holding));
        LifetimeBatch batch = batchOf.remove(holding);
        if (batch != null) {
            batch.remove(holding);
            if (batch.isEmpty()) {
                batches.remove(batch);
            }
        }
        kept.remove(holding);
        list = null;
    }

    /**
     * The batches whose lifetimes have to be extended now. If many are due together, half of them are returned now and the
     * rest the next time, so that they spread over time. A batch whose lifetime is half used up is always returned.
     */
    List<LifetimeBatch> due(long now, Duration every, Duration lifetime) {
        List<LifetimeBatch> due = new ArrayList<>();
        for (LifetimeBatch batch : batches) {
            if (batch.age(now) >= (2 * due.size() < batches.size() ? every.toNanos() : lifetime.toNanos() / 2)) {
                due.add(batch);
            }
        }
        return due;
    }

    List<LifetimeBatch> batchesOf(List<Holding> some) {
        return some.stream().map(batchOf::get).distinct().toList();
    }

    private LifetimeBatch addToBatch(Holding holding) {
        for (LifetimeBatch batch : batches) {
            if (batch.offer(holding)) {
                return batch;
            }
        }
        batches.add(new LifetimeBatch(holding));
        return batches.getLast();
    }
}
