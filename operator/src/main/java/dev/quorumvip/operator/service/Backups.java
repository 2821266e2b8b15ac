package dev.quorumvip.operator.service;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
 *   <li>A Service's addresses are copied to the annotation {@link Marks#ASSIGNED}, from which it gets them again.
 *   <li>A VirtualIP that appears without its Service waits for it.
 *   <li>A Service that appears with our finalizer but no annotation is from a backup of 0.2.0 or earlier, and waits for
 *       its VirtualIP.
 * </ul>
 */
final class Backups {
    static final Duration WAIT_FOR_SERVICE = Duration.ofMinutes(10);

    /** Shorter, because the Service has no address meanwhile, and the backup may have no VirtualIPs. */
    static final Duration WAIT_FOR_VIRTUAL_IP = Duration.ofMinutes(1);

    private static final ServiceStep WAITING = new ServiceStep.Tell(
            true,
            "WaitingForVirtualIP",
            "this Service seems to come from a backup. It waits up to a minute for its VirtualIP to be restored, and then gets"
                    + " a new address");

    /** The uids of objects that are known not to wait for their other half. */
    private final Set<String> complete = new HashSet<>();

    /** The plan without what has to wait, and with the annotations that have to be written. */
    ServicePlanner.Plan amend(ServicePlanner.Plan plan, ServiceSnapshot sight, Instant now) {
        observe(sight);
        Map<ServiceKey, List<ServiceStep>> steps = new TreeMap<>(plan.steps());
        steps.values()
                .removeIf(all -> all.getFirst() instanceof ServiceStep.Collect(String name)
                        && sight.vip(name)
                                .filter(vip -> waits(vip, WAIT_FOR_SERVICE, now))
                                .isPresent());
        sight.services().forEach((key, service) -> {
            List<String> shown = Facts.ingress(service);
            String recorded = service.getMetadata().getAnnotations().get(Marks.ASSIGNED);
            if (shown.isEmpty() && recorded == null && waits(service, WAIT_FOR_VIRTUAL_IP, now)) {
                steps.computeIfPresent(
                        key,
                        (same, all) ->
                                all.stream().anyMatch(ServiceStep.Create.class::isInstance) ? List.of(WAITING) : all);
            } else if (isServed(service, sight) && !String.join(",", shown).equals(recorded)) {
                List<ServiceStep> all = new ArrayList<>(steps.getOrDefault(key, List.of()));
                if (all.stream().allMatch(ServiceStep.Tell.class::isInstance)) {
                    all.add(new ServiceStep.Remember(shown));
                    steps.put(key, all);
                }
            }
        });
        return plan.withSteps(steps);
    }

    private static boolean isServed(Service service, ServiceSnapshot sight) {
        return ServicePolicy.isHeld(service)
                && !Facts.ingress(service).isEmpty()
                && sight.vips().containsKey(vipName(service, sight));
    }

    private void observe(ServiceSnapshot sight) {
        Set<String> present =
                sight.vips().values().stream().map(Backups::uid).collect(Collectors.toCollection(HashSet::new));
        for (Service service : sight.services().values()) {
            present.add(uid(service));
            VirtualIP vip = sight.vips().get(vipName(service, sight));
            if (vip != null) {
                complete.add(uid(vip));
            }
            if (vip != null || !ServicePolicy.isHeld(service)) {
                complete.add(uid(service));
            }
        }
        complete.retainAll(present);
    }

    private boolean waits(HasMetadata object, Duration limit, Instant now) {
        return !complete.contains(uid(object))
                && now.isBefore(Facts.made(object).plus(limit));
    }

    private static String vipName(Service service, ServiceSnapshot sight) {
        return Facts.owner(service, sight.vips().keySet()).vip();
    }

    private static String uid(HasMetadata object) {
        return object.getMetadata().getUid();
    }
}
