package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.ServiceAnnotations;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ObservedVip;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Warns of settings on a Service that have no effect: misspelled, invalid, or overridden. */
public final class SettingWarnings {
    private static final List<String> ANNOTATIONS =
            List.of(MetadataKeys.ADDRESSES, MetadataKeys.POOL, MetadataKeys.SHARING_KEY, MetadataKeys.PREFERRED_NODES);

    /** The limits of the VirtualIP's schema. */
    private static final int MOST_NODES = 50;

    private static final Pattern NODE_NAME =
            Pattern.compile("(?=.{1,253}$)[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private SettingWarnings() {}

    /** The plan with the Events added. */
    public static ServicePlanner.Plan amend(
            ServicePlanner.Plan plan, Observation observed, ServiceSnapshot sight, NodeView nodes) {
        Map<ServiceKey, List<ServiceStep>> events = new HashMap<>();
        for (ObservedService service : plan.services()) {
            if (service.wanted()) {
                Stream<String> overridden = Stream.ofNullable(
                                observed.vips().get(service.request().vip()))
                        .flatMap(vip -> overridden(service, vip, sight));
                events.put(
                        service.key(),
                        Stream.of(unknownKeys(service), preferredNodes(service, nodes), overridden)
                                .flatMap(Function.identity())
                                .<ServiceStep>map(note -> new ServiceStep.Tell(true, "SettingIgnored", note))
                                .toList());
            }
        }
        return plan.withEvents(events);
    }

    private static Stream<String> unknownKeys(ObservedService service) {
        Stream<String> annotations = service.annotations().keySet().stream()
                .filter(key -> !ANNOTATIONS.contains(key) && !key.equals(MetadataKeys.ASSIGNED))
                .filter(MetadataKeys::resemblesOurs)
                .map(key -> "the annotation '" + key + "' is unknown");
        Stream<String> labels = service.request().labels().entrySet().stream()
                .filter(label -> !(label.getKey().equals(MetadataKeys.EGRESS)
                        && List.of("true", "false").contains(label.getValue())))
                .filter(label -> MetadataKeys.resemblesOurs(label.getKey()))
                .map(label -> "the label '" + label.getKey() + "=" + label.getValue() + "' is unknown");
        return Stream.concat(annotations, labels)
                .sorted()
                .map(problem -> problem + ". A Service can have the annotations " + String.join(", ", ANNOTATIONS)
                        + ", and the label " + MetadataKeys.EGRESS + "=true");
    }

    /** Why these names cannot be a VirtualIP's preferred nodes. */
    static Optional<String> problemOfNodes(List<String> names) {
        if (names.size() > MOST_NODES) {
            return Optional.of("it has more than " + MOST_NODES + " nodes");
        } else if (Set.copyOf(names).size() < names.size()) {
            return Optional.of("it has a node twice");
        }
        return names.stream()
                .filter(NODE_NAME.asMatchPredicate().negate())
                .findFirst()
                .map(name -> "'" + name + "' is not a node name");
    }

    private static Stream<String> preferredNodes(ObservedService service, NodeView nodes) {
        String annotation = "the annotation " + MetadataKeys.PREFERRED_NODES;
        return problemOfNodes(service.preferredNodes())
                .map(problem ->
                        annotation + " is ignored, because " + problem + ". List node names, separated by commas")
                .or(() -> service.preferredNodes().stream()
                        .filter(node -> nodes.agents().confirmed()
                                && !nodes.agents().members().containsKey(node))
                        .findFirst()
                        .map(node -> annotation + " names '" + node + "', which is not a node with an agent"))
                .stream();
    }

    /** Requests that differ from what the Service has, and that the planner does not read. */
    private static Stream<String> overridden(ObservedService service, ObservedVip vip, ServiceSnapshot sight) {
        Map<String, String> requests = new TreeMap<>();
        ServiceAnnotations.ADDRESSES_ELSEWHERE.stream()
                .filter(service.annotations()::containsKey)
                .forEach(key -> requests.put(
                        "the annotation " + key, service.annotations().get(key)));
        sight.service(service.key())
                .map(resource -> resource.getSpec().getLoadBalancerIP())
                .filter(address -> service.annotations().containsKey(MetadataKeys.ADDRESSES))
                .ifPresent(address -> requests.put("spec.loadBalancerIP", address));
        Stream<String> addresses = requests.entrySet().stream()
                .filter(request -> Address.allValid(ServiceAnnotations.split(request.getValue())).stream()
                        .anyMatch(address -> !vip.addresses().contains(address)
                                && !service.wishes().contains(address)))
                .map(request -> request.getKey() + " is ignored. Remove it, or request the address with the annotation "
                        + MetadataKeys.ADDRESSES);
        Stream<String> pools = ServiceAnnotations.POOL_ANYWHERE.stream()
                .filter(key -> service.request().pool().isEmpty()
                        && service.annotations().containsKey(key))
                .filter(key -> !vip.pools()
                        .contains(service.annotations().getOrDefault(key, "").strip()))
                .map(key -> "the annotation " + key + " is ignored. Remove it, or request the pool with the annotation "
                        + MetadataKeys.POOL);
        return Stream.concat(addresses, pools);
    }
}
