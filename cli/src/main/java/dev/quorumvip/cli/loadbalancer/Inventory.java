package dev.quorumvip.cli.loadbalancer;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The resources that the user has listed. */
record Inventory(List<Resource> resources) {
    List<Resource> ofKind(String kind) {
        return resources.stream().filter(resource -> resource.is(kind)).toList();
    }

    /** The labels of each namespace that was listed, or that has a listed Service. */
    Map<String, Map<String, String>> namespaces() {
        Map<String, Map<String, String>> labels = new TreeMap<>();
        ofKind("Service").forEach(service -> labels.put(Service.namespaceOf(service), new TreeMap<>()));
        ofKind("Namespace").forEach(namespace -> labels.put(namespace.name(), namespace.labels()));
        labels.forEach((name, own) -> own.put("kubernetes.io/metadata.name", name));
        return labels;
    }

    /** The Services of type LoadBalancer, oldest first. */
    List<Service> services() {
        Map<String, Map<String, String>> namespaces = namespaces();
        return ofKind("Service").stream()
                .filter(service -> service.spec().path("type").asText().equals("LoadBalancer"))
                .sorted(Comparator.comparing(service ->
                        service.json().at("/metadata/creationTimestamp").asText()))
                .map(service -> new Service(service, namespaces.getOrDefault(Service.namespaceOf(service), Map.of())))
                .toList();
    }
}
