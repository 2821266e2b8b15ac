package dev.quorumvip.operator.service.observe;

import dev.quorumvip.operator.allocation.Address;
import dev.quorumvip.operator.allocation.AllocationRequest;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The parts of a Service that concern its addresses.
 *
 * @param owner the owner of its VirtualIP: the Service itself, or the group with which it shares an address
 * @param ports such as {@code 53/UDP}
 * @param wanted whether it is a LoadBalancer of our class that is not being deleted
 * @param deleted whether it is being deleted
 * @param held whether it has our finalizer
 * @param selector the labels of its Pods
 * @param healthPort where each node says whether it has endpoints; empty if any node may take its traffic
 * @param ingress the addresses in its status
 */
public record ObservedService(
        ServiceKey key,
        ServiceKey owner,
        Set<String> ports,
        boolean wanted,
        boolean deleted,
        boolean held,
        AllocationRequest request,
        Map<String, String> selector,
        OptionalInt healthPort,
        List<String> ingress,
        Map<String, String> annotations) {
    public static final Comparator<ObservedService> BY_AGE = Comparator.comparing(
                    (ObservedService service) -> service.request().since())
            .thenComparing(ObservedService::key);

    public ObservedService {
        ports = Set.copyOf(ports);
        selector = Map.copyOf(selector);
        ingress = List.copyOf(ingress);
        annotations = Map.copyOf(annotations);
    }

    ObservedService ownedBy(ServiceKey other) {
        return other.equals(owner)
                ? this
                : new ObservedService(
                        key,
                        other,
                        ports,
                        wanted,
                        deleted,
                        held,
                        request.withVip(other.vip()),
                        selector,
                        healthPort,
                        ingress,
                        annotations);
    }

    /** The key under which it shares an address. */
    public Optional<String> sharingKey() {
        return ResourceReader.first(annotations, MetadataKeys.SHARED);
    }

    /** The form in which a VirtualIP records the sharing key. */
    public String sharingKeyHash() {
        return ServiceKey.hash(sharingKey().orElse(""));
    }

    /** The valid addresses that it requests. */
    public List<Address> wishes() {
        return ResourceReader.addresses(request.wished());
    }

    /** The addresses that it shows, or else those that it showed last. */
    public List<Address> former() {
        return request.shown().isEmpty() ? request.remembered() : request.shown();
    }

    /** The entries of its annotation {@link MetadataKeys#PREFERRED_NODES}, which may be invalid. */
    public List<String> preferredNodes() {
        return ResourceReader.split(annotations.getOrDefault(MetadataKeys.PREFERRED_NODES, ""));
    }

    /** Why one address cannot serve both Services. */
    public Optional<String> conflictWith(ObservedService other) {
        String name = other.key.relativeTo(key.namespace());
        boolean local = healthPort.isPresent();
        if (local != other.healthPort.isPresent()) {
            return Optional.of("this Service cannot share the address of the Service '" + name
                    + "', because the two have a different externalTrafficPolicy");
        }
        // One node has the address, so it must have endpoints of both.
        if (local && (selector.isEmpty() || !selector.equals(other.selector) || !isNeighborOf(other))) {
            return Optional.of(
                    "this Service and '" + name + "' do not select the same Pods. Services with"
                            + " externalTrafficPolicy Local can share an address only within a namespace, and if their selectors are equal and not empty");
        }
        return ports.stream()
                .filter(other.ports::contains)
                .min(Comparator.naturalOrder())
                .map(port -> "the Service '" + name + "' already uses port " + port + " of the shared address");
    }

    /** Whether both are in the same namespace. */
    public boolean isNeighborOf(ObservedService other) {
        return key.namespace().equals(other.key.namespace());
    }
}
