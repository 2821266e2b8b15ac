package dev.quorumvip.operator.service.observe;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which VirtualIP each Service uses. Whether the Services of a group are compatible is the planner's decision.
 *
 * <ol>
 *   <li>A Service stays with the VirtualIP that records it, as long as its sharing key and its request fit the others'.
 *   <li>Otherwise it joins the Services with the same key that have the address that it requests or shows.
 *   <li>If it has no address of its own, it joins those with the same key in its namespace.
 *   <li>Otherwise it gets a VirtualIP of its own.
 * </ol>
 */
final class ServiceGroups {
    /** @param addresses those of the VirtualIP, or else those that it will ask for */
    private record Group(ServiceKey owner, List<Address> addresses, List<ObservedService> members) {}

    private final Map<ServiceKey, Group> groups = new LinkedHashMap<>();
    private final Map<Address, Group> byAddress = new HashMap<>();
    private final Map<ServiceKey, ObservedService> placed = new HashMap<>();
    private final Map<ServiceKey, ObservedVip> recorded = new HashMap<>();

    /** The first group of each namespace and key, by {@link ServiceKey#sharing}. */
    private final Map<ServiceKey, Group> byKey = new HashMap<>();

    ServiceGroups(Collection<ObservedVip> vips) {
        // A Service that has joined others is also recorded by its former VirtualIP, until that is gone.
        Comparator<ObservedVip> order = Comparator.comparing(ObservedVip::leaving)
                .thenComparing(vip -> vip.users().size() < 2)
                .thenComparing(ObservedVip::name);
        vips.stream()
                .sorted(order)
                .forEach(vip -> vip.service().ifPresent(owner -> {
                    open(owner, vip.addresses());
                    vip.users().forEach(user -> recorded.putIfAbsent(user, vip));
                }));
    }

    /** Whether a VirtualIP records this Service. */
    boolean isRecorded(ServiceKey service) {
        return recorded.containsKey(service);
    }

    /** The same Services, each with the owner of its VirtualIP. Can be called once. */
    List<ObservedService> assign(List<ObservedService> services) {
        List<ObservedService> wanted = services.stream()
                .filter(ObservedService::wanted)
                .sorted(Comparator.comparing(this::isGuest)
                        .thenComparing(service -> !keepsItsKey(service))
                        .thenComparing(service -> !isFounder(service))
                        .thenComparing(service -> service.ingress().isEmpty())
                        .thenComparing(ObservedService.BY_AGE))
                .toList();
        place(
                wanted,
                service -> current(service).filter(group -> isContent(service, group) && mayStay(service, group)));
        place(wanted, this::ownByAddress);
        place(
                wanted,
                service -> current(service).flatMap(group -> byAddress(service).or(() -> stay(service, group))));
        place(
                wanted,
                service -> byAddress(service)
                        .or(() -> service.wishes().isEmpty()
                                        && !unclaimed(service).isEmpty()
                                ? Optional.of(found(service))
                                : Optional.empty()));
        place(wanted, service -> service.wishes().isEmpty() ? Optional.empty() : Optional.of(join(service)));
        place(wanted, service -> Optional.of(join(service)));
        return services.stream()
                .map(service -> placed.containsKey(service.key())
                        ? placed.get(service.key())
                        : service.ownedBy(current(service).map(Group::owner).orElseGet(() -> lastOwner(service))))
                .toList();
    }

    /** After {@link #assign}: the Services that leave others with a working address, only because they request another. */
    Set<ServiceKey> departing() {
        return placed.values().stream()
                .filter(service -> !service.request().shown().isEmpty())
                .filter(service -> current(service)
                        .filter(group -> !group.owner().equals(service.owner())
                                && !group.members().isEmpty())
                        .filter(group ->
                                group.addresses().containsAll(service.request().shown()))
                        .filter(group -> !isContent(service, group) && mayStay(service, group))
                        .isPresent())
                .map(ObservedService::key)
                .collect(Collectors.toSet());
    }

    private void place(List<ObservedService> services, Function<ObservedService, Optional<Group>> rule) {
        for (ObservedService service : services) {
            if (!placed.containsKey(service.key())) {
                rule.apply(service).ifPresent(group -> {
                    group.members().add(service);
                    sharedName(service).ifPresent(name -> byKey.putIfAbsent(name, group));
                    placed.put(service.key(), service.ownedBy(group.owner()));
                });
            }
        }
    }

    private Optional<Group> current(ObservedService service) {
        return Optional.ofNullable(recorded.get(service.key()))
                .flatMap(ObservedVip::service)
                .map(groups::get);
    }

    /** A guest never keeps the address when the keys cease to match. */
    private boolean isGuest(ObservedService service) {
        return isRecorded(service.key())
                && Objects.requireNonNull(recorded.get(service.key())).isGuest(service.key());
    }

    private boolean keepsItsKey(ObservedService service) {
        return isRecorded(service.key())
                && Objects.requireNonNull(recorded.get(service.key())).recordsKeyOf(service);
    }

    /** Whether the VirtualIP is named after this Service or its key. */
    private boolean isFounder(ObservedService service) {
        return current(service)
                .map(Group::owner)
                .filter(owner ->
                        owner.equals(service.key()) || sharedName(service).equals(Optional.of(owner)))
                .isPresent();
    }

    private static boolean isContent(ObservedService service, Group group) {
        return group.addresses().containsAll(service.wishes());
    }

    private static boolean mayStay(ObservedService service, Group group) {
        return group.members().stream()
                .allMatch(
                        other -> service.sharingKey().equals(other.sharingKey()) || service.permitsSharingWith(other));
    }

    private static Optional<Group> stay(ObservedService service, Group group) {
        return Optional.of(group).filter(same -> group.members().isEmpty() || mayRenumber(service, group));
    }

    /** A request of one Service renumbers all with its key, unless they request addresses or are in other namespaces. */
    private static boolean mayRenumber(ObservedService service, Group group) {
        return service.sharingKey().isPresent()
                && group.members().stream()
                        .allMatch(other -> other.sharingKey().equals(service.sharingKey())
                                && other.isNeighborOf(service)
                                && other.wishes().stream().allMatch(service.wishes()::contains));
    }

    /** A VirtualIP that is named after the Service's key, has its address, and does not record it. */
    private Optional<Group> ownByAddress(ObservedService service) {
        return sharedName(service)
                .map(groups::get)
                .filter(group ->
                        group.members().isEmpty() && claimed(service).stream().anyMatch(group.addresses()::contains));
    }

    private Optional<Group> byAddress(ObservedService service) {
        // A Service does not give up a working address for a group that would refuse it.
        boolean working =
                current(service).filter(group -> group.members().isEmpty()).isPresent();
        return claimed(service).stream()
                .flatMap(address -> Stream.ofNullable(byAddress.get(address)))
                .filter(group -> !group.members().isEmpty())
                .filter(group -> group.members().stream()
                        .allMatch(other -> mayShare(service, other)
                                && (!working
                                        || (other.isNeighborOf(service)
                                                && service.conflictWith(other).isEmpty()))))
                .findFirst();
    }

    private static boolean mayShare(ObservedService service, ObservedService other) {
        if (service.permitsSharingWith(other)) {
            return true;
        } else if (service.sharingKey().isPresent() || other.sharingKey().isPresent()) {
            return false;
        }
        // kube-vip also shares an address that both have in spec.loadBalancerIP. Across namespaces only the status
        // proves that, because users can write the annotation that records former addresses.
        List<Address> had = service.isNeighborOf(other)
                ? service.former()
                : service.request().shown();
        return service.wishes().stream()
                .anyMatch(address -> had.contains(address)
                        && other.former().contains(address)
                        && other.wishes().contains(address));
    }

    /** With MetalLB's annotation, a key only permits sharing, and another requested address means another group. */
    private Group join(ObservedService service) {
        return byAddress(service)
                .or(() -> sharedName(service)
                        .map(byKey::get)
                        .filter(group -> group.members().stream().allMatch(service::hasFamilyOf))
                        .filter(group -> service.wishes().isEmpty()
                                || (service.annotations().containsKey(MetadataKeys.SHARING_KEY)
                                        && !service.former().containsAll(service.wishes())
                                        && mayRenumber(service, group))))
                .orElseGet(() -> found(service));
    }

    private Group found(ObservedService service) {
        List<Address> addresses = service.wishes().isEmpty() ? unclaimed(service) : service.wishes();
        boolean keepsFormer = service.wishes().isEmpty() && !addresses.isEmpty();
        Stream<ServiceKey> names = Stream.of(
                        sharedName(service).stream(),
                        Stream.of(service.key()),
                        Stream.iterate(1, number -> number + 1)
                                .limit(groups.size() + 1L)
                                .map(number -> service.key().sharing(service.key() + "/" + number)))
                .flatMap(Function.identity());
        ServiceKey owner = names.filter(name -> {
                    Group group = groups.get(name);
                    return group == null
                            || (group.members().isEmpty()
                                    && (!keepsFormer || addresses.stream().anyMatch(group.addresses()::contains)));
                })
                .findFirst()
                .orElseThrow();
        return Optional.ofNullable(groups.get(owner)).orElseGet(() -> open(owner, addresses));
    }

    private Group open(ServiceKey owner, List<Address> addresses) {
        Group group = new Group(owner, addresses, new ArrayList<>());
        groups.put(owner, group);
        addresses.forEach(address -> byAddress.putIfAbsent(address, group));
        return group;
    }

    private static List<Address> claimed(ObservedService service) {
        return service.wishes().isEmpty() ? service.former() : service.wishes();
    }

    /** Its former addresses that no other Service has. */
    private List<Address> unclaimed(ObservedService service) {
        return service.former().stream()
                .filter(address -> !byAddress.containsKey(address)
                        || byAddress.get(address).members().isEmpty())
                .toList();
    }

    private ServiceKey lastOwner(ObservedService service) {
        return sharedName(service).orElse(service.key());
    }

    private static Optional<ServiceKey> sharedName(ObservedService service) {
        return service.sharingKey().map(service.key()::sharing);
    }
}
