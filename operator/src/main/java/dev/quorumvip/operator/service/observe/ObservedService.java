package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressUse;
import dev.quorumvip.allocation.AllocationRequest;
import dev.quorumvip.allocation.ServiceAnnotations;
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
        return other.equals(owner) ? this : with(other, request.withVip(other.vip()));
    }

    ObservedService requestingShown() {
        return with(owner, request.forShown());
    }

    private ObservedService with(ServiceKey newOwner, AllocationRequest newRequest) {
        return new ObservedService(
                key, newOwner, ports, wanted, deleted, held, newRequest, selector, healthPort, ingress, annotations);
    }

    private ServiceAnnotations requests() {
        return new ServiceAnnotations(annotations);
    }

    /** Whether the annotations of both permit them to share an address. */
    boolean permitsSharingWith(ObservedService other) {
        return requests().permitSharingWith(other.requests());
    }

    /** The key under which it shares an address. */
    public Optional<String> sharingKey() {
        return requests().sharingKey();
    }

    /** The form in which a VirtualIP records the sharing key. */
    public String sharingKeyHash() {
        return ServiceKey.hash(sharingKey().orElse(""));
    }

    /** The valid addresses that it requests. */
    public List<Address> wishes() {
        return Address.allValid(request.wished());
    }

    /** The addresses that it shows, or else those that it showed last. */
    public List<Address> former() {
        return request.shown().isEmpty() ? request.remembered() : request.shown();
    }

    /** The entries of its annotation {@link MetadataKeys#PREFERRED_NODES}, which may be invalid. */
    public List<String> preferredNodes() {
        return requests().list(MetadataKeys.PREFERRED_NODES);
    }

    /** Why one address cannot serve both Services. */
    public Optional<String> conflictWith(ObservedService other) {
        return use().conflictWith(other.use())
                .map(why -> "this Service cannot share the address of the Service '"
                        + other.key.relativeTo(key.namespace()) + "': " + why);
    }

    private AddressUse use() {
        return new AddressUse(key.namespace(), ports, healthPort.isPresent(), selector);
    }

    /** Whether both are in the same namespace. */
    public boolean isNeighborOf(ObservedService other) {
        return key.namespace().equals(other.key.namespace());
    }

    /** Whether the two have an IP family in common. */
    public boolean hasFamilyOf(ObservedService other) {
        return request.families().stream().anyMatch(other.request().families()::contains);
    }
}
