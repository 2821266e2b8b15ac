package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ObservedPool;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ObservedVip;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Admits the Services of each group to their common VirtualIP, as far as they are compatible. Most groups have one Service. Of
 * two that are not compatible, the host's stays, so that a guest from another namespace cannot take a port from it. Otherwise
 * the one stays that has not changed since it was admitted.
 */
final class Sharing {
    private final Observation observed;
    private final Map<String, List<ObservedService>> groups = new HashMap<>();
    private final Map<ServiceKey, String> refusals = new HashMap<>();

    Sharing(Observation observed) {
        this.observed = observed;
        Comparator<ObservedService> byRight = Comparator.comparing(this::isGuest)
                .thenComparing(service -> !isUnchanged(service))
                .thenComparing(service -> !isAdmitted(service))
                .thenComparing(service -> service.ingress().isEmpty())
                .thenComparing(ObservedService.BY_AGE);
        Map<String, List<ObservedService>> candidates = observed.services().stream()
                .filter(ObservedService::wanted)
                .collect(Collectors.groupingBy(service -> service.request().vip()));
        candidates.forEach((vip, services) -> {
            List<ObservedService> group = new ArrayList<>();
            services.stream()
                    .sorted(byRight)
                    .forEach(service -> group.stream()
                            .flatMap(other -> obstacle(service, other).stream())
                            .findFirst()
                            .ifPresentOrElse(why -> refusals.put(service.key(), why), () -> group.add(service)));
            // A guest from another namespace never decides on the address or its nodes.
            group.sort(Comparator.comparing(this::isGuest).thenComparing(ObservedService.BY_AGE));
            groups.put(vip, group);
        });
    }

    private boolean isGuest(ObservedService service) {
        return vip(service)
                .map(vip -> vip.isGuest(service.key()))
                .orElseGet(
                        () -> !service.key().namespace().equals(service.owner().namespace()));
    }

    private Optional<ObservedVip> vip(ObservedService service) {
        return Optional.ofNullable(observed.vips().get(service.request().vip()));
    }

    private boolean isAdmitted(ObservedService service) {
        return vip(service).filter(vip -> vip.users().contains(service.key())).isPresent();
    }

    private boolean isUnchanged(ObservedService service) {
        return vip(service)
                .filter(vip -> List.of(vip.sharedBy().split(",")).contains(terms(service)))
                .isPresent();
    }

    /** A Service's name, a hash of what it needs from the address, and a hash of its sharing key. */
    private static String terms(ObservedService service) {
        Object local = service.healthPort().isPresent() ? new TreeMap<>(service.selector()) : "";
        return service.key().relativeTo(service.owner().namespace()) + ":"
                + ServiceKey.hash(new TreeSet<>(service.ports()) + "/" + local) + ":" + service.sharingKeyHash();
    }

    /** The value of {@code MetadataKeys#SHARED_BY} for this Service's VirtualIP; empty if that is its own. */
    String sharedBy(ObservedService service) {
        List<ObservedService> group = together(service);
        return service.owner().equals(service.key()) && group.size() == 1
                ? ""
                : group.stream().map(Sharing::terms).collect(Collectors.joining(","));
    }

    private Optional<String> obstacle(ObservedService service, ObservedService other) {
        // No edit of a pool ends the sharing of a working address.
        if (!service.isNeighborOf(other) && !isAdmitted(service) && !isAllowedAcrossNamespaces(service)) {
            return Optional.of("this Service cannot share the address of the Service '" + other.key()
                    + "', which is in another namespace. " + AllocationAdvice.ACROSS_NAMESPACES);
        }
        return service.conflictWith(other).map(why -> why + ". " + AllocationAdvice.NOT_SHARED);
    }

    private boolean isAllowedAcrossNamespaces(ObservedService service) {
        List<Address> addresses = service.wishes().isEmpty() ? service.former() : service.wishes();
        return observed.pools().values().stream()
                .map(ObservedPool::pool)
                .filter(pool -> vip(service)
                        .map(vip -> vip.pools().contains(pool.name()))
                        .orElseGet(() -> addresses.stream().anyMatch(pool::contains)))
                .anyMatch(pool -> pool.access().sharesAcrossNamespaces() && pool.isFor(service.request()));
    }

    /** The Service whose request counts for each group. */
    List<ObservedService> speakers() {
        Comparator<ObservedService> order = Comparator.comparing(this::isGuest)
                .thenComparing(service -> !requestsAnotherAddress(service))
                .thenComparing(service -> -service.request().families().size())
                .thenComparing(service -> service.request().wished().isEmpty())
                .thenComparing(service -> service.former().isEmpty())
                .thenComparing(ObservedService.BY_AGE);
        return groups.values().stream()
                .map(group -> Collections.min(group, order))
                .toList();
    }

    private boolean requestsAnotherAddress(ObservedService service) {
        return !vip(service).map(ObservedVip::addresses).orElse(List.of()).containsAll(service.wishes());
    }

    /** Why a Service cannot have the address that it would share, and what to do. */
    Optional<String> refusal(ObservedService service) {
        return Optional.ofNullable(refusals.get(service.key()));
    }

    /** Whether its steps create and change the VirtualIP. */
    boolean leads(ObservedService service) {
        return together(service).getFirst().key().equals(service.key());
    }

    /** The Services that are admitted to its VirtualIP. */
    List<ObservedService> together(ObservedService service) {
        return groups.getOrDefault(service.request().vip(), List.of(service));
    }

    /** Whether a Service needs this VirtualIP. */
    boolean isWanted(String vip) {
        return groups.containsKey(vip);
    }
}
