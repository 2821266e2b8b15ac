package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The VIPs that are held, by grant, by address, and in batches for extending their lifetimes. */
final class BindingTable {
    private final SortedMap<GrantNumber, Binding> byGrant = new TreeMap<>();
    private final Map<AddressOnLink, Binding> byAddress = new HashMap<>();
    private final Map<Binding, LifetimeBatch> batchOf = new HashMap<>();
    private final List<LifetimeBatch> batches = new ArrayList<>();
    private final Set<Binding> kept = new LinkedHashSet<>();

    private @Nullable List<HeldVip> list;

    boolean isEmpty() {
        return byGrant.isEmpty();
    }

    int size() {
        return byGrant.size();
    }

    boolean has(Binding holding) {
        return batchOf.containsKey(holding);
    }

    @Nullable
    Binding of(GrantNumber grant) {
        return byGrant.get(grant);
    }

    @Nullable
    Binding at(AddressOnLink address) {
        return byAddress.get(address);
    }

    /** All VIPs in the order of grants. The list object stays the same until something changes. */
    List<HeldVip> list() {
        List<HeldVip> known = list;
        if (known == null) {
            known = byGrant.values().stream().map(Binding::what).toList();
            list = known;
        }
        return known;
    }

    List<Binding> all() {
        return List.copyOf(byGrant.values());
    }

    /** The VIPs that are kept without a lease. */
    List<Binding> kept() {
        return List.copyOf(kept);
    }

    /** The VIPs that need a lease. */
    List<Binding> notKept() {
        return byGrant.values().stream().filter(h -> !kept.contains(h)).toList();
    }

    /** Records whether a VIP is kept without a lease. */
    void kept(Binding holding, boolean now) {
        if (now) {
            kept.add(holding);
        } else {
            kept.remove(holding);
        }
    }

    List<Binding> those(Predicate<HeldVip> which) {
        return byGrant.values().stream().filter(h -> which.test(h.what())).toList();
    }

    /** The VIPs that are held under other grants than these. */
    List<Binding> notAmong(Collection<AssignedVip> wanted) {
        Set<GrantNumber> grants = wanted.stream().map(AssignedVip::grant).collect(Collectors.toSet());
        return those(held -> !grants.contains(held.vip().grant()));
    }

    void add(Binding holding) {
        byGrant.put(holding.grant(), holding);
        holding.addresses().forEach(address -> byAddress.put(address, holding));
        batchOf.put(holding, addToBatch(holding));
        list = null;
    }

    /** Replaces a binding by one with the same grant. The lifetimes of its addresses stay due at the same time. */
    void replace(Binding before, Binding after) {
        byGrant.put(after.grant(), after);
        before.addresses().forEach(address -> byAddress.remove(address, before));
        after.addresses().forEach(address -> byAddress.put(address, after));
        LifetimeBatch batch = Objects.requireNonNull(batchOf.remove(before));
        batch.replace(before, after);
        batchOf.put(after, batch);
        if (kept.remove(before)) {
            kept.add(after);
        }
        list = null;
    }

    /** Those of the addresses that no VIP has here. A link-local one may be held on several interfaces, with a single gate. */
    List<InetAddress> unused(List<InetAddress> ips) {
        return ips.stream()
                .filter(ip -> !ip.isLinkLocalAddress()
                        || byAddress.keySet().stream()
                                .noneMatch(held -> held.ip().equals(ip)))
                .distinct()
                .toList();
    }

    void remove(Binding holding) {
        byGrant.remove(holding.grant());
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

    List<LifetimeBatch> batchesOf(List<Binding> some) {
        return some.stream().map(batchOf::get).distinct().toList();
    }

    private LifetimeBatch addToBatch(Binding holding) {
        for (LifetimeBatch batch : batches) {
            if (batch.offer(holding)) {
                return batch;
            }
        }
        batches.add(new LifetimeBatch(holding));
        return batches.getLast();
    }
}
