package dev.quorumvip.allocation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The addresses of a VirtualIPPool. They may overlap with each other and with those of other pools.
 *
 * @param ranges the addresses that are assigned automatically
 * @param extent the same, and the first and last address of each CIDR, which a Service must show or request
 * @param autoAssign whether it serves Services that request neither the pool nor an address
 */
public record Pool(
        String name,
        List<AddressRange> ranges,
        List<AddressRange> extent,
        boolean autoAssign,
        int priority,
        PoolAccess access) {

    /** Among equals, a restricted pool comes first, because the general one is for Services that have no other. */
    static final Comparator<Pool> ORDER = Comparator.comparing(Pool::priority)
            .reversed()
            .thenComparing(pool -> pool.access.isUnrestricted())
            .thenComparing(Pool::name);

    public Pool {
        ranges = List.copyOf(ranges);
        extent = List.copyOf(extent);
    }

    /** A pool with these CIDRs and ranges, which {@link AddressRange#parse} must accept. */
    public static Pool of(String name, List<String> entries, boolean autoAssign, int priority, PoolAccess access) {
        return new Pool(
                name,
                entries.stream().map(AddressRange::parse).toList(),
                entries.stream()
                        .map(entry -> entry.contains("/") ? AddressRange.network(entry) : AddressRange.parse(entry))
                        .toList(),
                autoAssign,
                priority,
                access);
    }

    /** Whether the Service may use this pool. */
    public boolean isFor(AllocationRequest request) {
        return access.admits(request);
    }

    /** Whether the address is in one of the pool's CIDRs or ranges. */
    public boolean contains(Address address) {
        return extent.stream().anyMatch(range -> range.contains(address));
    }

    boolean assignsAutomatically(Address address) {
        return ranges.stream().anyMatch(range -> range.contains(address));
    }

    /** Whether the Service may have this address from this pool. */
    public boolean offers(Address address, AllocationRequest request) {
        return request.accepts(this) && isFor(request) && contains(address);
    }

    /** The pools in the order of their use, each with only the addresses that it may assign. */
    public static List<Pool> assigning(Collection<Pool> pools) {
        return pools.stream().sorted(ORDER).map(pool -> pool.yieldingTo(pools)).toList();
    }

    /** This pool without the addresses that another pool has in a narrower range. */
    Pool yieldingTo(Collection<Pool> pools) {
        return new Pool(
                name, yielding(Pool::ranges, pools), yielding(Pool::extent, pools), autoAssign, priority, access);
    }

    private List<AddressRange> yielding(Function<Pool, List<AddressRange>> which, Collection<Pool> pools) {
        List<AddressRange> own = new ArrayList<>();
        for (AddressRange range : which.apply(this)) {
            List<AddressRange> left = List.of(range);
            for (AddressRange other :
                    others(pools).map(which).flatMap(List::stream).toList()) {
                if (other.size().compareTo(range.size()) < 0) {
                    left = left.stream()
                            .flatMap(part -> part.without(other).stream())
                            .toList();
                }
            }
            own.addAll(left);
        }
        return own;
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
