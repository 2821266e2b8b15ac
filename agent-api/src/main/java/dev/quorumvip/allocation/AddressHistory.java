package dev.quorumvip.allocation;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The addresses of each pool that have been in use, in the order in which they may be reused. DNS records and clients
 * may still point to a freed address, so it is reused as late as possible.
 *
 * <p>A pool's list has the freed addresses first, and ends with those in use. An address is thus recorded before it is
 * freed, and an operator that stops in between loses nothing. A list outlasts changes of its pool's ranges.
 */
public record AddressHistory(Map<String, List<Address>> byPool) {
    public static final AddressHistory NONE = new AddressHistory(Map.of());

    /** Limits the size of a pool's status. Addresses that were freed earlier count as never used. */
    static final int MOST_FREED = 1_000;

    /** Limits the effect of a status that a user has overwritten. */
    private static final int MOST_PARSED = 100_000;

    public AddressHistory {
        byPool = Map.copyOf(byPool);
    }

    /** A pool's addresses, the one that was freed first at the beginning. */
    public List<Address> of(String pool) {
        return byPool.getOrDefault(pool, List.of());
    }

    /** Adds a pool's list in the form of {@link #format}, unless one is known already. Ignores invalid entries. */
    public AddressHistory restoring(String pool, String text) {
        if (byPool.containsKey(pool)) {
            return this;
        }
        Map<String, List<Address>> all = new HashMap<>(byPool);
        all.put(
                pool,
                Stream.of(text.split(","))
                        .flatMap(AddressHistory::parse)
                        .limit(MOST_PARSED)
                        .toList());
        return new AddressHistory(all);
    }

    private static Stream<Address> parse(String entry) {
        String[] ends = entry.split("-", 2);
        try {
            AddressRange range = new AddressRange(Address.parse(ends[0]), Address.parse(ends[ends.length - 1]));
            return Stream.iterate(range.first(), range::contains, Address::next)
                    .limit(range.size().min(BigInteger.valueOf(MOST_PARSED)).longValue());
        } catch (IllegalArgumentException e) {
            return Stream.empty();
        }
    }

    /** Formats a list with ranges for consecutive addresses: {@code 192.0.2.7,192.0.2.1-192.0.2.5}. */
    public static String format(List<Address> addresses) {
        StringJoiner text = new StringJoiner(",");
        int first = 0;
        for (int i = 0; i < addresses.size(); i++) {
            if (i + 1 == addresses.size() || !addresses.get(i).next().equals(addresses.get(i + 1))) {
                text.add(addresses.get(first) + (first == i ? "" : "-" + addresses.get(i)));
                first = i + 1;
            }
        }
        return text.toString();
    }

    /** The history while exactly these addresses are in use. A pool inherits what other pools know of its addresses. */
    AddressHistory with(Collection<Pool> pools, Set<Address> inUse) {
        List<Address> known =
                new TreeMap<>(byPool).values().stream().flatMap(List::stream).toList();
        Map<String, List<Address>> all = new HashMap<>(byPool);
        for (Pool pool : pools) {
            Set<Address> used = new LinkedHashSet<>(of(pool.name()));
            Stream.concat(known.stream(), inUse.stream()).filter(pool::contains).forEach(used::add);
            List<Address> freed =
                    used.stream().filter(address -> !inUse.contains(address)).toList();
            List<Address> order = new ArrayList<>(freed.subList(Math.max(0, freed.size() - MOST_FREED), freed.size()));
            used.stream().filter(inUse::contains).sorted().forEach(order::add);
            all.put(pool.name(), List.copyOf(order));
        }
        return new AddressHistory(all);
    }
}
