package dev.quorumvip.operator.service.plan;

import dev.quorumvip.api.VipStatus;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Events for Services that begin to share an address, and for those that have the same key and do not. */
public final class SharingNotices {
    private SharingNotices() {}

    /** The plan with the Events added. */
    public static ServicePlanner.Plan amend(ServicePlanner.Plan plan, Observation observed, NodeView nodes) {
        Map<ServiceKey, List<ServiceStep>> events = new HashMap<>();
        Map<ServiceKey, ObservedService> firstOfKey = new HashMap<>();
        for (ObservedService service : plan.services().stream()
                .filter(ObservedService::wanted)
                .sorted(ObservedService.BY_AGE)
                .toList()) {
            Optional<ServiceStep> separate = Optional.ofNullable(
                            service.annotations().get(MetadataKeys.SHARING_KEY))
                    .map(key -> firstOfKey.computeIfAbsent(service.key().sharing(key), name -> service))
                    .flatMap(first -> separate(service, first));
            events.put(
                    service.key(),
                    separate.or(() -> joined(service, plan, observed, nodes)).stream()
                            .toList());
        }
        return plan.withEvents(events);
    }

    private static Optional<ServiceStep> separate(ObservedService service, ObservedService first) {
        if (service.owner().equals(first.owner())
                || first.ingress().isEmpty()
                || service.ingress().isEmpty()
                || !service.hasFamilyOf(first)
                || !service.wishes().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ServiceStep.Tell(
                true,
                "AddressNotShared",
                "this Service keeps its address, although the Service '"
                        + first.key().name() + "' has the same sharing key."
                        + " To share that one's address, set the annotation " + MetadataKeys.ADDRESSES + " to "
                        + String.join(",", first.ingress())));
    }

    /** A Service that joins others has missed the Event that names the node. */
    private static Optional<ServiceStep> joined(
            ObservedService service, ServicePlanner.Plan plan, Observation observed, NodeView nodes) {
        String vip = service.request().vip();
        boolean shows = plan.steps().getOrDefault(service.key(), List.of()).stream()
                .anyMatch(step -> step instanceof ServiceStep.Show(List<String> addresses) && !addresses.isEmpty());
        return Optional.ofNullable(observed.vips().get(vip))
                .filter(made -> shows && made.users().stream().anyMatch(user -> !user.equals(service.key())))
                .flatMap(made -> nodes.agents().vip(vip))
                .map(VipStatus::holder)
                .map(holder -> new ServiceStep.Tell(
                        false,
                        "AddressShared",
                        "shares the VirtualIP '" + vip + "', which is bound by " + holder.name()));
    }
}
