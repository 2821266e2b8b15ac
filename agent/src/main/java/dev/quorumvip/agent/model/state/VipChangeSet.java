package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Changes of several VIPs that take effect atomically. A new VIP that has an address of a deleted one replaces it by a rename, so
 * that the address stays served. No other address can pass between VIPs in one step, because its holder has to release it first.
 *
 * @param set the VIPs to create or change
 */
public record VipChangeSet(SortedMap<String, VipDefinition> set, SortedSet<String> delete) {
    /** The first change that the log would refuse. */
    public record Refusal(String vip, RefusalCause cause) {}

    /** @param present the cluster's current VIPs */
    public Command.Transaction transaction(Map<String, VipDefinition> present) {
        return new Command.Transaction(List.copyOf(changes(present).values()));
    }

    /** Dry-runs the changes on a state that contains only these VIPs. */
    public Optional<Refusal> refusal(Map<String, VipDefinition> present) {
        ClusterState before = stateWith(present);
        ClusterState after = before;
        for (Map.Entry<String, Command> change : changes(present).entrySet()) {
            ClusterState.Applied applied = after.apply(change.getValue());
            // No VIP is held here, so an earlier change frees its addresses immediately, unlike in the real cluster.
            for (Outcome outcome : List.of(before.apply(change.getValue()).outcome(), applied.outcome())) {
                if (outcome instanceof Outcome.Refused(RefusalCause cause)) {
                    return Optional.of(new Refusal(change.getKey(), cause));
                }
            }
            after = applied.state();
        }
        return Optional.empty();
    }

    /** Each change is valid by itself, so their order does not matter. */
    private SortedMap<String, Command> changes(Map<String, VipDefinition> present) {
        SortedMap<String, Command> changes = new TreeMap<>();
        Set<String> deleted = new TreeSet<>(delete);
        set.forEach((name, definition) -> {
            Optional<String> former = present.containsKey(name)
                    ? Optional.empty()
                    : deleted.stream()
                            .filter(other -> shareAnAddress(present.get(other), definition))
                            .findFirst();
            former.ifPresent(deleted::remove);
            changes.put(
                    name,
                    former.<Command>map(other -> new Command.RenameVip(other, name, definition))
                            .orElseGet(() -> new Command.SetVip(name, definition)));
        });
        deleted.forEach(name -> changes.put(name, new Command.DeleteVip(name)));
        return changes;
    }

    private static boolean shareAnAddress(@Nullable VipDefinition one, VipDefinition other) {
        return one != null
                && one.addresses().stream()
                        .anyMatch(a -> other.addresses().stream()
                                .anyMatch(b -> a.ip().equals(b.ip())
                                        && !SharedAddresses.allowed(
                                                a.ip(), one.interfaceChoice(), other.interfaceChoice())));
    }

    private static ClusterState stateWith(Map<String, VipDefinition> vips) {
        ClusterState state = ClusterState.unfounded()
                .apply(new Command.Found(new UUID(0, 0), new NodeId(1), "check", ClusterAddress.parse("127.0.0.1:1")))
                .state();
        for (Map.Entry<String, VipDefinition> vip : vips.entrySet()) {
            state = state.apply(new Command.SetVip(vip.getKey(), vip.getValue()))
                    .state();
        }
        return state;
    }
}
