package dev.quorumvip.allocation;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds a pool's next address within one plan: the lowest that was never used, or else the one that was freed first. */
final class FreeAddresses {
    private final Pool pool;
    private final AddressHistory history;
    private final Set<Address> used;
    private final Predicate<Address> taken;

    /** Where the search continues in each range. No address is freed within a plan. */
    private final Map<AddressRange, Address> searchedUpTo = new HashMap<>();

    FreeAddresses(Pool pool, AddressHistory history, Predicate<Address> taken) {
        this.pool = pool;
        this.history = history;
        this.used = Set.copyOf(history.of(pool.name()));
        this.taken = taken;
    }

    Optional<Address> next(Family family) {
        return pool.ranges().stream()
                .filter(range -> range.first().family() == family)
                .flatMap(range -> neverUsed(range).stream())
                .findFirst()
                .or(() -> history.of(pool.name()).stream()
                        .filter(address -> address.family() == family && !taken.test(address))
                        .filter(pool::assignsAutomatically)
                        .findFirst());
    }

    private Optional<Address> neverUsed(AddressRange range) {
        Address address = searchedUpTo.getOrDefault(range, range.first());
        while (taken.test(address) || used.contains(address)) {
            address = address.next();
        }
        searchedUpTo.put(range, address);
        return range.contains(address) ? Optional.of(address) : Optional.empty();
    }
}
