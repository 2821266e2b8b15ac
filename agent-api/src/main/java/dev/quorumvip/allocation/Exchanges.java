package dev.quorumvip.allocation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Finds Services that ask for each other's addresses. They would wait for ever, unless one releases its own first. */
final class Exchanges {
    private Exchanges() {}

    /**
     * The VirtualIP that has to release its addresses, if every Service of the exchange then gets all that it asks for.
     *
     * @param wishes by VirtualIP, the addresses of requests that are valid but for an address being taken
     * @param holder the VirtualIP that has an address, or another name for whatever else has it; empty if it is free
     */
    static Optional<String> firstToRelease(
            Map<String, List<Address>> wishes, Function<Address, Optional<String>> holder) {
        Map<Address, Integer> demand = new HashMap<>();
        wishes.values().forEach(all -> all.forEach(address -> demand.merge(address, 1, Integer::sum)));
        SortedMap<String, List<String>> waitsFor = new TreeMap<>();
        wishes.forEach((vip, wished) -> {
            List<Address> blocked = wished.stream()
                    .filter(address -> holder.apply(address)
                            .filter(other -> !other.equals(vip))
                            .isPresent())
                    .toList();
            // A holder lets go only if it asks for another address of that family, and only one can have it next.
            boolean obtainable = wished.stream().allMatch(address -> Objects.equals(demand.get(address), 1))
                    && blocked.stream()
                            .allMatch(address ->
                                    wishes.getOrDefault(holder.apply(address).orElseThrow(), List.of()).stream()
                                            .anyMatch(other -> other.family() == address.family()));
            if (obtainable && !blocked.isEmpty()) {
                waitsFor.put(
                        vip,
                        blocked.stream()
                                .map(address -> holder.apply(address).orElseThrow())
                                .toList());
            }
        });
        boolean shrunk = true;
        while (shrunk) {
            shrunk = waitsFor.values().removeIf(others -> !waitsFor.keySet().containsAll(others));
        }
        if (waitsFor.isEmpty()) {
            return Optional.empty();
        }
        // Each one that is left waits for another that is left, so this walk ends in a cycle.
        Set<String> visited = new HashSet<>();
        String vip = waitsFor.firstKey();
        while (visited.add(vip)) {
            vip = Objects.requireNonNull(waitsFor.get(vip)).getFirst();
        }
        return Optional.of(vip);
    }
}
