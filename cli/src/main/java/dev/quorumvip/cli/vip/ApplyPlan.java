package dev.quorumvip.cli.vip;

import dev.quorumvip.api.ApplyRequest;
import dev.quorumvip.api.IpText;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.client.VipClient;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of {@code quorumvip apply} as requests. Usually there is one. More changes than fit into one are split, but
 * changes that concern the same address always stay together.
 */
final class ApplyPlan {
    /** An agent takes 64 KiB in a request, and twice that in a log entry. */
    private static final int REQUEST_BYTES = 60_000;

    /** What a change and its condition take besides their names and the definition. */
    private static final int OVERHEAD = 60;

    /**
     * @param revision that of {@code before}; {@link VipClient#ABSENT} if the VIP is new or is being deleted
     * @param after null to delete the VIP
     */
    record Change(
            String name,
            long revision,
            @Nullable VipSpec before,
            @Nullable VipSpec after) {
        private Stream<InetAddress> addresses() {
            return Stream.of(before, after)
                    .filter(Objects::nonNull)
                    .flatMap(spec -> Objects.requireNonNull(spec.addresses()).stream())
                    .map(address -> IpText.parse(address.replaceFirst("/.*", "")));
        }

        private int bytes() {
            return OVERHEAD + 2 * name.length() + (after == null ? 0 : Json.bytes(after).length);
        }
    }

    private record Group(List<Change> changes, Set<InetAddress> addresses) {}

    private final List<Group> groups = new ArrayList<>();

    void add(Change change) {
        Group merged = new Group(
                new ArrayList<>(List.of(change)),
                new HashSet<>(change.addresses().toList()));
        for (Group other : List.copyOf(groups)) {
            if (!Collections.disjoint(other.addresses(), merged.addresses())) {
                merged.changes().addAll(other.changes());
                merged.addresses().addAll(other.addresses());
                groups.remove(other);
            }
        }
        groups.add(merged);
    }

    List<ApplyRequest> requests(boolean dryRun) {
        List<ApplyRequest> requests = new ArrayList<>();
        int room = 0;
        for (Group group : groups) {
            int bytes = group.changes().stream().mapToInt(Change::bytes).sum();
            if (bytes > room) {
                requests.add(new ApplyRequest(new TreeMap<>(), new ArrayList<>(), dryRun, new TreeMap<>()));
                room = REQUEST_BYTES;
            }
            room -= bytes;
            for (Change change : group.changes()) {
                Objects.requireNonNull(requests.getLast().ifRevisions()).put(change.name(), change.revision());
                if (change.after() == null) {
                    requests.getLast().delete().add(change.name());
                } else {
                    requests.getLast().set().put(change.name(), change.after());
                }
            }
        }
        return requests;
    }
}
