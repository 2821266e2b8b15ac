package dev.quorumvip.operator.service;

import dev.quorumvip.operator.vip.ServiceKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Which Services have a VirtualIP together: those that name the same key, as far as they are compatible. Most have one
 * of their own. Of two that are not compatible, the one stays that has not changed since it was admitted.
 */
final class Sharing {
    private static final Comparator<ServiceFacts> BY_AGE = Comparator.comparing(
                    (ServiceFacts service) -> service.request().since())
            .thenComparing(ServiceFacts::key);

    private final Map<String, List<ServiceFacts>> groups = new HashMap<>();
    private final Map<ServiceKey, String> refusals = new HashMap<>();

    Sharing(Collection<ServiceFacts> services, Map<String, VipFacts> vips) {
        Comparator<ServiceFacts> byRight = Comparator.comparing((ServiceFacts service) -> !isUnchanged(service, vips))
                .thenComparing(service -> service.ingress().isEmpty())
                .thenComparing(BY_AGE);
        services.stream().filter(ServiceFacts::wanted).sorted(byRight).forEach(service -> {
            List<ServiceFacts> group = groups.computeIfAbsent(service.request().vip(), vip -> new ArrayList<>());
            group.stream()
                    .flatMap(other -> obstacle(service, other).stream())
                    .findFirst()
                    .ifPresentOrElse(why -> refusals.put(service.key(), why), () -> group.add(service));
        });
        groups.values().forEach(group -> group.sort(BY_AGE));
    }

    private static boolean isUnchanged(ServiceFacts service, Map<String, VipFacts> vips) {
        VipFacts vip = vips.get(service.request().vip());
        return vip != null
                && !vip.sharedBy().isEmpty()
                && List.of(vip.sharedBy().split(",")).contains(terms(service));
    }

    /** A Service's name, and a hash of all that decides with which others it can share. */
    private static String terms(ServiceFacts service) {
        Object local = service.healthPort().isPresent() ? new TreeMap<>(service.selector()) : "";
        return service.key().name() + ":" + ServiceKey.hash(new TreeSet<>(service.ports()) + "/" + local);
    }

    /** The value of {@link Marks#SHARED_BY} for this Service's VirtualIP; empty if that is its own. */
    String sharedBy(ServiceFacts service) {
        return service.owner().equals(service.key())
                ? ""
                : together(service).stream().map(Sharing::terms).collect(Collectors.joining(","));
    }

    private static Optional<String> obstacle(ServiceFacts service, ServiceFacts other) {
        boolean local = service.healthPort().isPresent();
        if (local != other.healthPort().isPresent()) {
            return Optional.of("this Service cannot share the address of the Service '"
                    + other.key().name() + "', because the two have a different externalTrafficPolicy");
        }
        // One node has the address, so it must have endpoints of both.
        if (local && (service.selector().isEmpty() || !service.selector().equals(other.selector()))) {
            return Optional.of(
                    "this Service and '" + other.key().name() + "' do not have the same selector. Services with"
                            + " externalTrafficPolicy Local can share an address only if their selectors are equal and not empty");
        }
        return service.ports().stream()
                .filter(other.ports()::contains)
                .findFirst()
                .map(port -> "the Service '" + other.key().name() + "' already uses port " + port
                        + " of the shared address");
    }

    /** Who asks for each group: the first of it that wishes an address, or else the first. */
    List<ServiceFacts> speakers() {
        return groups.values().stream()
                .map(group -> group.stream()
                        .filter(service -> !service.request().wished().isEmpty())
                        .findFirst()
                        .orElse(group.getFirst()))
                .toList();
    }

    /** Why a Service cannot have the address that it would share. */
    Optional<String> refusal(ServiceFacts service) {
        return Optional.ofNullable(refusals.get(service.key()));
    }

    /** Whether it is the one for which the VirtualIP is made and changed. */
    boolean leads(ServiceFacts service) {
        return groups.getOrDefault(service.request().vip(), List.of()).stream()
                .findFirst()
                .filter(service::equals)
                .isPresent();
    }

    /** All that have the VirtualIP together. */
    List<ServiceFacts> together(ServiceFacts service) {
        return groups.getOrDefault(service.request().vip(), List.of(service));
    }

    /** Whether a Service is to have this VirtualIP. */
    boolean isWanted(String vip) {
        return groups.containsKey(vip);
    }
}
