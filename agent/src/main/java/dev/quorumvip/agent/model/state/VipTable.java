package dev.quorumvip.agent.model.state;

import java.net.InetAddress;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashPMap;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;
import org.pcollections.TreePMap;

/**
 * VIPs by name, and by the addresses they occupy. It is immutable. A changed table shares the unchanged part with the
 * original, so that a change takes nearly the same time with a thousand VIPs as with ten.
 */
@SuppressWarnings("JdkObsolete") // a NavigableMap has twenty methods more, which nobody needs
final class VipTable extends AbstractMap<String, Vip> implements SortedMap<String, Vip> {
    private static final VipTable EMPTY = new VipTable(TreePMap.empty(), HashTreePMap.empty(), 0);

    private final TreePMap<String, Vip> byName;
    private final HashPMap<InetAddress, PSet<String>> byAddress;

    private final long definitionsSize;

    /** Made when it is first needed. Two threads may each make one. */
    private volatile @Nullable List<Vip> inOrder;

    private VipTable(
            TreePMap<String, Vip> byName, HashPMap<InetAddress, PSet<String>> byAddress, long definitionsSize) {
        this.definitionsSize = definitionsSize;
        this.byName = byName;
        this.byAddress = byAddress;
    }

    static VipTable of(SortedMap<String, Vip> vips) {
        if (vips instanceof VipTable already) {
            return already;
        }
        VipTable table = EMPTY;
        for (Vip vip : vips.values()) {
            table = table.with(vip);
        }
        return table;
    }

    /** Returns a table with {@code vip}, which replaces the VIP of the same name if there is one. */
    VipTable with(Vip vip) {
        Vip before = byName.get(vip.name());
        long growth = before != null && before.definition().equals(vip.definition())
                ? 0
                : StateSize.of(vip.definition()) - sizeOf(vip.name());
        return new VipTable(
                byName.plus(vip.name(), vip), occupied(vip.name(), vip.occupied()), definitionsSize + growth);
    }

    VipTable without(String name) {
        return new VipTable(byName.minus(name), occupied(name, Set.of()), definitionsSize - sizeOf(name));
    }

    /** The sum of the definitions' {@linkplain StateSize sizes}. */
    long definitionsSize() {
        return definitionsSize;
    }

    private long sizeOf(String name) {
        Vip vip = byName.get(name);
        return vip == null ? 0 : StateSize.of(vip.definition());
    }

    /**
     * The VIPs that have {@code ip}: by their definition, or because their holder may still have it on an interface. Only a
     * link-local address can have several.
     */
    Set<String> occupants(InetAddress ip) {
        return namesIn(byAddress, ip);
    }

    private static PSet<String> namesIn(HashPMap<InetAddress, PSet<String>> index, InetAddress ip) {
        return index.getOrDefault(ip, HashTreePSet.empty());
    }

    private HashPMap<InetAddress, PSet<String>> occupied(String name, Set<InetAddress> is) {
        HashPMap<InetAddress, PSet<String>> next = byAddress;
        Vip before = byName.get(name);
        Set<InetAddress> was = before == null ? Set.of() : before.occupied();
        if (was.equals(is)) {
            return byAddress;
        }
        for (InetAddress ip : was) {
            PSet<String> others = namesIn(next, ip).minus(name);
            next = others.isEmpty() ? next.minus(ip) : next.plus(ip, others);
        }
        for (InetAddress ip : is) {
            next = next.plus(ip, namesIn(next, ip).plus(name));
        }
        return next;
    }

    @Override
    public Set<Map.Entry<String, Vip>> entrySet() {
        return byName.entrySet();
    }

    /** As a list, because the leader goes through all VIPs again and again, and the tree is slow at that. */
    @Override
    public Collection<Vip> values() {
        List<Vip> known = inOrder;
        if (known == null) {
            known = List.copyOf(byName.values());
            inOrder = known;
        }
        return known;
    }

    @Override
    public int size() {
        return byName.size();
    }

    @Override
    public boolean containsKey(Object name) {
        return byName.containsKey(name);
    }

    @Override
    public @Nullable Vip get(Object name) {
        return byName.get(name);
    }

    /** Names are in alphabetical order. */
    @Override
    public @Nullable Comparator<? super String> comparator() {
        return null;
    }

    @Override
    public SortedMap<String, Vip> subMap(String from, String to) {
        return byName.subMap(from, to);
    }

    @Override
    public SortedMap<String, Vip> headMap(String to) {
        return byName.headMap(to);
    }

    @Override
    public SortedMap<String, Vip> tailMap(String from) {
        return byName.tailMap(from);
    }

    @Override
    public String firstKey() {
        return byName.firstKey();
    }

    @Override
    public String lastKey() {
        return byName.lastKey();
    }
}
