package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.Claim;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A VirtualIP as far as its addresses go.
 *
 * @param service whose it is; empty if a person made it
 * @param leaving whether it is being deleted
 * @param served whether a node has it
 * @param sharedBy the value of {@link MetadataKeys#SHARED_BY}; empty if it has none
 */
public record ObservedVip(
        Claim claim,
        Optional<ServiceKey> service,
        VirtualIPSpec spec,
        long generation,
        boolean leaving,
        boolean served,
        String sharedBy) {
    public String name() {
        return claim.vip();
    }

    /** The pools of its addresses, each once. */
    public List<String> pools() {
        return addresses().stream().map(claim::pool).distinct().toList();
    }

    public List<Address> addresses() {
        return claim.wanted();
    }

    /** Whether it records this Service with the sharing key that the Service has now. */
    boolean recordsKeyOf(ObservedService user) {
        return service.map(owner -> user.key().relativeTo(owner.namespace()) + ":")
                .filter(name -> Stream.of(sharedBy.split(","))
                        .anyMatch(entry -> entry.startsWith(name) && entry.endsWith(":" + user.sharingKeyHash())))
                .isPresent();
    }

    /** Whether another namespace has had the address longer than this Service's. That namespace is the host. */
    public boolean isGuest(ServiceKey user) {
        return users().stream().limit(1).anyMatch(host -> !host.namespace().equals(user.namespace()));
    }

    /** The Services that it was last made for, those of the host first. */
    public List<ServiceKey> users() {
        return service.map(owner -> sharedBy.isEmpty()
                        ? List.of(owner)
                        : Stream.of(sharedBy.split(","))
                                .map(entry -> entry.split(":", 2)[0].split("/", 2))
                                .map(parts -> new ServiceKey(
                                        parts.length == 1 ? owner.namespace() : parts[0], parts[parts.length - 1]))
                                .toList())
                .orElse(List.of());
    }
}
