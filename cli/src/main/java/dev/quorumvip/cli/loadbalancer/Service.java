package dev.quorumvip.cli.loadbalancer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressUse;
import dev.quorumvip.allocation.AllocationRequest;
import dev.quorumvip.allocation.Family;
import dev.quorumvip.allocation.Pool;
import dev.quorumvip.allocation.ServiceAnnotations;
import dev.quorumvip.allocation.Tenant;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A Service of type LoadBalancer, read with the annotations that the operator understands. */
record Service(Resource resource, Map<String, String> namespaceLabels) {
    static String namespaceOf(Resource resource) {
        return resource.json().at("/metadata/namespace").asText("default");
    }

    String namespace() {
        return namespaceOf(resource);
    }

    String loadBalancerClass() {
        return resource.spec().path("loadBalancerClass").asText();
    }

    /** The addresses that the other load balancer has written into the status. */
    List<Address> shown() {
        return Address.allValid(resource.json()
                .at("/status/loadBalancer/ingress")
                .valueStream()
                .map(each -> each.path("ip").asText())
                .toList());
    }

    ServiceAnnotations annotations() {
        return new ServiceAnnotations(Resource.textMap(resource.json().at("/metadata/annotations")));
    }

    /** What the operator will allocate for it. */
    AllocationRequest request(List<Pool> pools) {
        List<Family> families = Family.ofService(Resource.texts(resource.spec().path("ipFamilies")));
        return new AllocationRequest(
                toString(),
                Tenant.of(namespace(), namespaceLabels, pools),
                resource.labels(),
                families,
                true,
                annotations().addresses(resource.spec().path("loadBalancerIP").asText(), families, false),
                annotations().pool(false),
                shown(),
                List.of(),
                Instant.EPOCH);
    }

    /** Why the two Services cannot have one address, although both show it. */
    Optional<String> sharingConflict(Service other) {
        // A common request suffices only while both show the address, and changing a Service's type clears its status.
        return use().conflictWith(other.use())
                .or(() -> annotations().permitSharingWith(other.annotations())
                        ? Optional.empty()
                        : Optional.of("give both the same annotation " + ServiceAnnotations.SHARING_KEY));
    }

    private AddressUse use() {
        JsonNode spec = resource.spec();
        return new AddressUse(
                namespace(),
                spec.path("ports")
                        .valueStream()
                        .map(port -> port.path("port").asText() + "/"
                                + port.path("protocol").asText("TCP"))
                        .collect(Collectors.toSet()),
                spec.path("externalTrafficPolicy").asText().equals("Local"),
                Resource.textMap(spec.path("selector")));
    }

    @Override
    public String toString() {
        return namespace() + "/" + resource.name();
    }
}
