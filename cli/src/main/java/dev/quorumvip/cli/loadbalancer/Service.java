package dev.quorumvip.cli.loadbalancer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A Service of type LoadBalancer, read with the annotations that the operator understands. */
record Service(Resource resource, Map<String, String> namespaceLabels) {
    private static final String KUBE_VIP_ADDRESSES = "kube-vip.io/loadbalancerIPs";
    private static final String SAME_KEY = "give both the same annotation quorumvip.io/allow-shared-ip";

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
    List<InetAddress> shown() {
        return addresses(
                "status.loadBalancer.ingress",
                resource.json()
                        .at("/status/loadBalancer/ingress")
                        .valueStream()
                        .map(each -> each.path("ip").asText()));
    }

    /** At most one address for each family. */
    List<InetAddress> requested() {
        List<InetAddress> requested = new ArrayList<>();
        Stream<String> texts = Stream.of(
                        annotation("quorumvip.io/addresses"),
                        Optional.of(resource.spec().path("loadBalancerIP").asText()),
                        annotation("metallb.io/loadBalancerIPs", "metallb.universe.tf/loadBalancerIPs"),
                        annotation(KUBE_VIP_ADDRESSES))
                .flatMap(Optional::stream)
                .flatMap(list -> Stream.of(list.split(",")));
        for (InetAddress ip : addresses("the requested address", texts)) {
            if (requested.stream().noneMatch(first -> first.getClass() == ip.getClass())) {
                requested.add(ip);
            }
        }
        return requested;
    }

    Optional<String> requestedPool() {
        return annotation("quorumvip.io/pool", "metallb.io/address-pool", "metallb.universe.tf/address-pool");
    }

    /** Why the two Services cannot have one address, although both show it. */
    Optional<String> sharingConflict(Service other) {
        boolean local = policy().equals("Local");
        String conflict = null;
        if (!sharingKey().equals(other.sharingKey())) {
            conflict = SAME_KEY;
        } else if (ports().stream().anyMatch(other.ports()::contains)) {
            conflict = "give them different ports";
        } else if (!policy().equals(other.policy())) {
            conflict = "give both the same externalTrafficPolicy";
        } else if (local
                && (selector().isEmpty()
                        || !selector().equals(other.selector())
                        || !namespace().equals(other.namespace()))) {
            conflict = "use externalTrafficPolicy Cluster, or one namespace and one selector";
        } else if (sharingKey().isEmpty()
                && (annotation(KUBE_VIP_ADDRESSES).isEmpty()
                        || other.annotation(KUBE_VIP_ADDRESSES).isEmpty())) {
            // A common request suffices only while both show the address, and changing a Service's type clears its
            // status.
            conflict = SAME_KEY;
        }
        return Optional.ofNullable(conflict);
    }

    /** The value of the first of these annotations that is set. */
    Optional<String> annotation(String... names) {
        JsonNode annotations = resource.json().at("/metadata/annotations");
        return Stream.of(names)
                .map(name -> annotations.path(name).asText().strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private Optional<String> sharingKey() {
        return annotation(
                "quorumvip.io/allow-shared-ip", "metallb.io/allow-shared-ip", "metallb.universe.tf/allow-shared-ip");
    }

    private String policy() {
        return resource.spec().path("externalTrafficPolicy").asText("Cluster");
    }

    private JsonNode selector() {
        return resource.spec().path("selector");
    }

    private Set<String> ports() {
        return resource.spec()
                .path("ports")
                .valueStream()
                .map(port ->
                        port.path("port").asText() + "/" + port.path("protocol").asText("TCP"))
                .collect(Collectors.toSet());
    }

    private List<InetAddress> addresses(String field, Stream<String> texts) {
        try {
            return texts.map(String::strip)
                    .filter(text -> !text.isEmpty())
                    .map(IpText::parse)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw resource.invalid(field, e);
        }
    }

    @Override
    public String toString() {
        return namespace() + "/" + resource.name();
    }
}
