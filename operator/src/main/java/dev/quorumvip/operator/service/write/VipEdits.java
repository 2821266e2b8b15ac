package dev.quorumvip.operator.service.write;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.service.plan.ServicePlanner;
import dev.quorumvip.operator.service.plan.ServiceStep;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognizes users' edits of a Service's VirtualIP, which the operator reverts. Edits while no operator runs are missed. */
final class VipEdits {
    /** The last generation of each VirtualIP that the operator wrote or had no reason to change, by uid. */
    private final Map<String, Long> agreed = new ConcurrentHashMap<>();

    void observe(ServicePlanner.Plan plan, ServiceSnapshot sight) {
        Set<String> changing = plan.steps().values().stream()
                .flatMap(List::stream)
                .flatMap(step -> step instanceof ServiceStep.Change change ? Stream.of(change.vip()) : Stream.empty())
                .collect(Collectors.toSet());
        agreed.keySet()
                .retainAll(sight.vips().values().stream().map(VipEdits::uid).collect(Collectors.toSet()));
        sight.vips().forEach((name, vip) -> {
            if (!changing.contains(name)) {
                written(vip);
            }
        });
    }

    /** Records a VirtualIP as the operator wants it, and returns it. */
    VirtualIP written(VirtualIP vip) {
        agreed.put(uid(vip), generation(vip));
        return vip;
    }

    /** The Event for a change of this VirtualIP; empty unless it undoes a user's edit. */
    Optional<Notice> reversal(VirtualIP vip, Instant now) {
        String name = vip.getMetadata().getName();
        return Optional.ofNullable(agreed.get(uid(vip)))
                .filter(generation -> generation < generation(vip))
                .map(generation -> new Notice(
                        name,
                        "edit/" + generation(vip),
                        true,
                        "EditReverted",
                        "Revert",
                        "an edit of the VirtualIP '" + name
                                + "' was reverted, because it belongs to a Service. Change the"
                                + " Service's annotations or the template of its VirtualIPPool instead",
                        now));
    }

    private static String uid(VirtualIP vip) {
        return String.valueOf(vip.getMetadata().getUid());
    }

    private static long generation(VirtualIP vip) {
        return Objects.requireNonNullElse(vip.getMetadata().getGeneration(), 0L);
    }
}
