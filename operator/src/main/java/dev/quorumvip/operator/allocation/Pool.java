package dev.quorumvip.operator.allocation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Addresses to give away.
 *
 * @param name the VirtualIPPool's
 * @param ranges may overlap, with each other and with those of other pools: nothing is given twice
 * @param autoAssign whether they are given to a Service that does not ask for them
 * @param namespaces whose Services may have them; all if there are none
 * @param selector labels that such a Service must have
 */
public record Pool(
        String name,
        List<AddressRange> ranges,
        boolean autoAssign,
        Set<String> namespaces,
        Map<String, String> selector) {

    /** A pool for some Services comes before one for all, which may be there for those that have none of their own. */
    static final Comparator<Pool> ORDER = Comparator.comparing(Pool::forAll).thenComparing(Pool::name);

    public Pool {
        ranges = List.copyOf(ranges);
        namespaces = Set.copyOf(namespaces);
        selector = Map.copyOf(selector);
    }

    private boolean forAll() {
        return namespaces.isEmpty() && selector.isEmpty();
    }

    boolean isFor(AllocationRequest request) {
        return (namespaces.isEmpty() || namespaces.contains(request.namespace()))
                && request.labels().entrySet().containsAll(selector.entrySet());
    }

    boolean contains(Address address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    /** This pool without the addresses that another pool has in a narrower range. */
    Pool yieldingTo(Collection<Pool> pools) {
        List<AddressRange> own = new ArrayList<>();
        for (AddressRange range : ranges) {
            List<AddressRange> left = List.of(range);
            for (AddressRange other :
                    others(pools).flatMap(pool -> pool.ranges.stream()).toList()) {
                if (other.size().compareTo(range.size()) < 0) {
                    left = left.stream()
                            .flatMap(part -> part.without(other).stream())
                            .toList();
                }
            }
            own.addAll(left);
        }
        return new Pool(name, own, autoAssign, namespaces, selector);
    }

    /** The names of the other pools that have some of its addresses, sorted. */
    List<String> overlapping(Collection<Pool> pools) {
        return others(pools)
                .filter(pool ->
                        pool.ranges.stream().anyMatch(other -> ranges.stream().anyMatch(other::overlaps)))
                .map(Pool::name)
                .sorted()
                .toList();
    }

    private Stream<Pool> others(Collection<Pool> pools) {
        return pools.stream().filter(pool -> !pool.name.equals(name));
    }

    /** Whether it has addresses of all these families, free or not. */
    boolean covers(List<Family> families) {
        Set<Family> there = EnumSet.noneOf(Family.class);
        ranges.forEach(range -> there.add(range.first().family()));
        return there.containsAll(families);
    }
}
