package dev.quorumvip.operator.service.plan;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Lets Services keep their addresses through a restore from a backup, which has no status and brings objects back in
 * any order.
 *
 * <ul>
 *   <li>A Service's addresses are copied to the annotation {@link MetadataKeys#ASSIGNED}, from which it gets them again.
 *   <li>A VirtualIP that appears without its Service waits for it.
 *   <li>A Service that appears with our finalizer but no annotation is from an old backup, and waits for
 *       its VirtualIP.
 * </ul>
 */
public final class RestoreGuard {
    static final Duration WAIT_FOR_SERVICE = Duration.ofMinutes(10);

    /** Shorter, because the Service has no address meanwhile, and the backup may have no VirtualIPs. */
    static final Duration WAIT_FOR_VIRTUAL_IP = Duration.ofMinutes(1);

    private static final ServiceStep WAITING = new ServiceStep.Tell(
            true,
            "WaitingForVirtualIP",
            "this Service seems to come from a backup. It waits up to a minute for its VirtualIP to be restored, and then gets"
                    + " a new address");

    private static final ServiceStep REVERTED = new ServiceStep.Tell(
            true,
            "EditReverted",
            "the operator maintains the annotation " + MetadataKeys.ASSIGNED + ". To request an address, set "
                    + MetadataKeys.ADDRESSES);

    /** The value of each Service's annotation when it last matched the status, by uid. */
    private final Map<String, String> agreed = new HashMap<>();

    /** The uids of objects that are known not to wait for their other half. */
    private final Set<String> complete = new HashSet<>();

    /** The plan without what has to wait, and with the annotations that have to be written. */
    public ServicePlanner.Plan amend(
            ServicePlanner.Plan plan, Collection<ObservedService> services, ServiceSnapshot sight, Instant now) {
        Map<ServiceKey, VirtualIP> vips = new HashMap<>();
        services.forEach(service -> sight.vip(service.request().vip()).ifPresent(vip -> vips.put(service.key(), vip)));
        observe(sight, vips);
        Map<ServiceKey, List<ServiceStep>> steps = new TreeMap<>(plan.steps());
        steps.values()
                .removeIf(all -> all.getFirst() instanceof ServiceStep.Collect(String name)
                        && sight.vip(name)
                                .filter(vip -> waits(vip, WAIT_FOR_SERVICE, now))
                                .isPresent());
        sight.services().forEach((key, service) -> {
            List<String> shown = ResourceReader.ingress(service);
            String recorded = service.getMetadata().getAnnotations().get(MetadataKeys.ASSIGNED);
            if (shown.isEmpty() && recorded == null && waits(service, WAIT_FOR_VIRTUAL_IP, now)) {
                steps.computeIfPresent(
                        key,
                        (same, all) ->
                                all.stream().anyMatch(ServiceStep.Create.class::isInstance) ? List.of(WAITING) : all);
            } else if (String.join(",", shown).equals(recorded)) {
                agreed.put(uid(service), recorded);
            } else if (ServicePolicy.isHeld(service) && !shown.isEmpty() && vips.containsKey(key)) {
                List<ServiceStep> all = new ArrayList<>(steps.getOrDefault(key, List.of()));
                if (all.stream().allMatch(ServiceStep.Tell.class::isInstance)) {
                    all.add(new ServiceStep.Remember(shown));
                    if (recorded != null && String.join(",", shown).equals(agreed.get(uid(service)))) {
                        all.add(REVERTED);
                    }
                    steps.put(key, all);
                }
            }
        });
        return plan.withSteps(steps);
    }

    private void observe(ServiceSnapshot sight, Map<ServiceKey, VirtualIP> vips) {
        Set<String> present =
                sight.vips().values().stream().map(RestoreGuard::uid).collect(Collectors.toCollection(HashSet::new));
        for (Service service : sight.services().values()) {
            present.add(uid(service));
            VirtualIP vip = vips.get(ResourceReader.key(service));
            if (vip != null) {
                complete.add(uid(vip));
            }
            if (vip != null || !ServicePolicy.isHeld(service)) {
                complete.add(uid(service));
            }
        }
        complete.retainAll(present);
        agreed.keySet().retainAll(present);
    }

    private boolean waits(HasMetadata object, Duration limit, Instant now) {
        return !complete.contains(uid(object))
                && now.isBefore(ResourceReader.made(object).plus(limit));
    }

    private static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }
}
