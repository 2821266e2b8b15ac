package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AllocationPlanner;
import dev.quorumvip.allocation.Claim;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ObservedVip;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The addresses in the status of Services. Such an address is never given to another Service, whoever wrote it. */
final class ShownAddresses {
    private final Observation observed;
    private final Map<Address, List<ObservedService>> ours = new HashMap<>();

    ShownAddresses(Observation observed) {
        this.observed = observed;
        observed.services().stream()
                .sorted(ObservedService.BY_AGE)
                .forEach(service -> service.request()
                        .shown()
                        .forEach(address -> ours.computeIfAbsent(address, first -> new ArrayList<>())
                                .add(service)));
    }

    /** The owner of each address, as shown to users. */
    Map<Address, String> owners() {
        Map<Address, String> owners = new HashMap<>();
        ours.forEach((address, services) -> owners.put(
                address, AllocationPlanner.owner(services.getFirst().request().vip())));
        observed.foreign()
                .keySet()
                .forEach(address -> owners.put(address, foreignOwner(address).orElseThrow()));
        return owners;
    }

    /** The Service of another load balancer that shows an address. */
    Optional<String> foreignOwner(Address address) {
        return Optional.ofNullable(observed.foreign().get(address))
                .map(service -> "the Service '" + service + "' of another load balancer");
    }

    /** A VirtualIP's claim without the addresses that other Services show and its own do not. */
    Claim yielding(ObservedVip vip) {
        if (vip.service().isEmpty()) {
            return vip.claim();
        }
        return vip.claim()
                .without(vip.addresses().stream()
                        .filter(address -> isLost(address, vip))
                        .collect(Collectors.toSet()));
    }

    private boolean isLost(Address address, ObservedVip vip) {
        List<ObservedService> showing = ours.getOrDefault(address, List.of());
        boolean own =
                showing.stream().anyMatch(service -> service.request().vip().equals(vip.name()));
        // A Service of ours that shows an address which another one already serves is the one to yield.
        return !own && (observed.foreign().containsKey(address) || (!showing.isEmpty() && !vip.served()));
    }
}
