package dev.quorumvip.operator.service.write;

import static dev.quorumvip.crd.ConditionType.ACCEPTED;
import static dev.quorumvip.crd.ConditionType.ADDRESSES_AVAILABLE;
import static dev.quorumvip.crd.ConditionType.OVERLAPPING;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.allocation.Family;
import dev.quorumvip.allocation.PoolUse;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPPoolStatus;
import dev.quorumvip.operator.service.observe.ObservedPool;
import dev.quorumvip.operator.vip.Conditions;
import dev.quorumvip.operator.vip.Conditions.Word;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a pool is told of itself. */
public final class PoolStatuses {
    private static final List<String> TYPES = List.of(ACCEPTED, ADDRESSES_AVAILABLE, OVERLAPPING);

    private PoolStatuses() {}

    public static VirtualIPPoolStatus of(
            VirtualIPPool pool, ObservedPool facts, PoolUse use, List<Address> used, Instant now) {
        List<Condition> before = Optional.ofNullable(pool.getStatus())
                .map(VirtualIPPoolStatus::conditions)
                .orElse(List.of());
        long generation = Objects.requireNonNullElse(pool.getMetadata().getGeneration(), 0L);
        return new VirtualIPPoolStatus(
                generation,
                String.join(",", pool.getSpec().addresses()),
                use.assigned(),
                use.free().get(Family.IPV4),
                use.free().get(Family.IPV6),
                Conditions.of(
                        TYPES,
                        Map.of(
                                ACCEPTED,
                                accepted(facts.problems()),
                                ADDRESSES_AVAILABLE,
                                available(use),
                                OVERLAPPING,
                                overlapping(use)),
                        before,
                        generation,
                        now),
                used.isEmpty() ? null : AddressHistory.format(used));
    }

    private static Word accepted(List<String> problems) {
        return problems.isEmpty()
                ? Word.yes("Accepted", "")
                : Word.no("InvalidAddresses", "invalid entries are ignored: " + String.join("; ", problems));
    }

    private static Word overlapping(PoolUse use) {
        return use.overlapping().isEmpty()
                ? Word.no("NoOverlap", "")
                : Word.yes(
                        "Overlap",
                        "this pool overlaps with '" + String.join("', '", use.overlapping())
                                + "'. The pool with the smaller range assigns the overlapping addresses. "
                                + "If the ranges have the same size, both pools assign them");
    }

    private static Word available(PoolUse use) {
        String exhausted = use.free().entrySet().stream()
                .filter(free -> free.getValue() == 0)
                .map(free -> free.getKey().toString())
                .sorted()
                .collect(Collectors.joining(" and no "));
        return exhausted.isEmpty() && !use.free().isEmpty()
                ? Word.yes("Available", "")
                : Word.no("Exhausted", "no " + (exhausted.isEmpty() ? "" : exhausted + " ") + "address is left");
    }
}
