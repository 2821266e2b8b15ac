package dev.quorumvip.allocation;

import java.math.BigInteger;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * How much of a pool is given away.
 *
 * @param assigned how many of its addresses somebody has
 * @param free how many are left, for each family that it has addresses of; no more than a long can say
 * @param overlapping the names of other pools that have some of its addresses
 */
public record PoolUse(long assigned, Map<Family, Long> free, List<String> overlapping) {
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);

    public PoolUse {
        free = Map.copyOf(free);
        overlapping = List.copyOf(overlapping);
    }

    /** @param taken every address that somebody has, each once */
    static PoolUse of(Pool declared, Collection<Pool> all, Collection<Address> taken) {
        Pool pool = declared.yieldingTo(all);
        Map<Family, BigInteger> left = new EnumMap<>(Family.class);
        declared.ranges().forEach(range -> left.put(range.first().family(), BigInteger.ZERO));
        List<AddressRange> ranges = AddressRange.merged(pool.ranges());
        ranges.forEach(range -> left.merge(range.first().family(), range.size(), BigInteger::add));
        List<Address> assigned = taken.stream().filter(pool::contains).toList();
        taken.stream()
                .filter(pool::assignsAutomatically)
                .forEach(address -> left.merge(address.family(), BigInteger.ONE, BigInteger::subtract));
        Map<Family, Long> free = new EnumMap<>(Family.class);
        left.forEach((family, count) -> free.put(family, count.min(MOST).longValueExact()));
        return new PoolUse(assigned.size(), free, declared.overlapping(all));
    }
}
