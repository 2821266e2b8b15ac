package dev.quorumvip.operator.service;

import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.ResourceReader;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Posts one Event on each Service that stays pending because it does not name our class. */
final class ClassHints {
    /** Another load balancer has assigned an address by then, or added its finalizer. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final String HINT =
            "no load balancer has assigned an address to this Service. To use a VirtualIPPool, recreate the Service with spec.loadBalancerClass: "
                    + MetadataKeys.CLASS
                    + ". Alternatively, a cluster administrator can set the chart value services.withoutClass=true";

    private final EventPoster poster;
    private final Set<String> hinted = new HashSet<>();

    ClassHints(EventPoster poster) {
        this.poster = poster;
    }

    /** Returns whether a Service is still too young for the hint. */
    boolean post(List<Service> unserved, Instant now) {
        hinted.retainAll(
                unserved.stream().map(service -> service.getMetadata().getUid()).collect(Collectors.toSet()));
        for (Service service : unserved) {
            if (now.isAfter(ResourceReader.made(service).plus(PATIENCE))
                    && hinted.add(service.getMetadata().getUid())) {
                poster.tell(service, hint(service, now));
            }
        }
        return hinted.size() < unserved.size();
    }

    private static Notice hint(Service service, Instant now) {
        String name = service.getMetadata().getName();
        String named = service.getSpec().getLoadBalancerClass();
        return named == null
                ? new Notice(name, "class", false, "NoLoadBalancerClass", "Ignore", HINT, now)
                : new Notice(
                        name,
                        "class",
                        true,
                        "UnknownLoadBalancerClass",
                        "Ignore",
                        "no load balancer serves the class '" + named
                                + "'. Recreate the Service with spec.loadBalancerClass: " + MetadataKeys.CLASS,
                        now);
    }
}
