package dev.quorumvip.allocation;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Allocates addresses to all Services at once, from the pools and the existing VirtualIPs.
 *
 * <p>A Service's working address changes only if the Service requests another address or pool, or if its pool is deleted.
 * Even then it stays while there is no replacement. No edit of a pool changes it (docs/adr/0023-services-of-type-loadbalancer.md). No
 * address is allocated twice, or while another Service shows it. Two VirtualIPs may still get the same address if two operators were briefly active. The
 * address then belongs to the one that the agents accepted, or else {@link Claim#BY_RIGHT} decides. The other one gets
 * a new address.
 *
 * <p>Where pools overlap, only the narrower range assigns an address. A Service keeps an address that it already has.
 */
public final class AllocationPlanner {
    private final List<Pool> pools;

    /** The same pools, each with only the addresses that it may assign. */
    private final List<Pool> assigning;

    /** The requested addresses that can be allocated once they are free, by VirtualIP. */
    private final Map<String, List<Address>> validWishes = new HashMap<>();

    private final Map<String, Claim> claims = new HashMap<>();

    /** The owner of each address, as shown to users. */
    private final Map<Address, String> taken = new HashMap<>();

    private final Set<Address> working;
    private final Map<String, FreeAddresses> supplies = new HashMap<>();
    private final AddressHistory history;
    private final Reservations reserved;

    private AllocationPlanner(
            Collection<Pool> pools,
            Collection<Claim> claims,
            Reservations reserved,
            Set<Address> working,
            AddressHistory history) {
        this.working = working;
        this.reserved = reserved;
        this.history = history.with(pools, inUse(claims, List.of()));
        this.pools = pools.stream().sorted(Pool.ORDER).toList();
        this.assigning = Pool.assigning(pools);
        List<Claim> byRight = claims.stream().sorted(Claim.BY_RIGHT).toList();
        byRight.forEach(claim -> this.claims.put(claim.vip(), claim));
        byRight.forEach(claim -> claim.told().forEach(address -> taken.putIfAbsent(address, owner(claim.vip()))));
        // The agents refuse a node's address as a VIP.
        reserved.machines().forEach(taken::putIfAbsent);
        byRight.forEach(claim -> claim.wanted().forEach(address -> taken.putIfAbsent(address, owner(claim.vip()))));
        reserved.shown().forEach(taken::putIfAbsent);
    }

    private Set<Address> inUse(Collection<Claim> claims, Collection<Allocation> allocations) {
        Set<Address> used = new HashSet<>(reserved.shown().keySet());
        claims.forEach(claim -> used.addAll(claim.wanted()));
        claims.forEach(claim -> used.addAll(claim.told()));
        allocations.forEach(allocation -> used.addAll(allocation.addresses()));
        return used;
    }

    /** The owner of a VirtualIP's addresses, as shown to users. */
    public static String owner(String vip) {
        return "the VirtualIP '" + vip + "'";
    }

    /**
     * The result of planning.
     *
     * @param allocations by the name of the VirtualIP
     * @param uses by the name of the pool, including the new allocations
     * @param history including the new allocations
     */
    public record Plan(Map<String, Allocation> allocations, Map<String, PoolUse> uses, AddressHistory history) {}

    /**
     * Answers every request.
     *
     * @param working the addresses that are served or have been published, so that clients may use them
     */
    public static Plan plan(
            Collection<Pool> pools,
            Collection<Claim> claims,
            Reservations reserved,
            Set<Address> working,
            AddressHistory history,
            Collection<AllocationRequest> requests) {
        AllocationPlanner planner = new AllocationPlanner(pools, claims, reserved, working, history);
        Map<String, Allocation> allocations = new LinkedHashMap<>();
        planner.inTurn(requests).forEach(request -> allocations.put(request.vip(), planner.answer(request)));
        planner.firstToRelease()
                .ifPresent(vip -> allocations.put(
                        vip,
                        new Allocation.Refused(
                                Refusal.EXCHANGING,
                                "this Service is exchanging addresses with another Service, "
                                        + "and has no address until the exchange is complete",
                                List.of(),
                                List.of())));
        Map<String, PoolUse> uses = new HashMap<>();
        planner.pools.forEach(pool -> uses.put(pool.name(), PoolUse.of(pool, pools, planner.taken.keySet())));
        return new Plan(allocations, uses, planner.history.with(pools, planner.inUse(claims, allocations.values())));
    }

    /** Requests for a specific address come first, so that no other request takes that address. */
    private List<AllocationRequest> inTurn(Collection<AllocationRequest> requests) {
        return requests.stream()
                .sorted(Comparator.comparing(
                                (AllocationRequest request) -> request.wished().isEmpty())
                        .thenComparing(request -> request.shown().isEmpty())
                        .thenComparing(request -> request.remembered().stream()
                                .noneMatch(mayGet(request).and(free(request))))
                        .thenComparing(AllocationRequest::since)
                        .thenComparing(AllocationRequest::vip))
                .toList();
    }

    private Optional<String> firstToRelease() {
        Map<String, String> vips =
                validWishes.keySet().stream().collect(Collectors.toMap(AllocationPlanner::owner, vip -> vip));
        return Exchanges.firstToRelease(
                validWishes,
                address -> Optional.ofNullable(taken.get(address)).map(owner -> vips.getOrDefault(owner, owner)));
    }

    /** The request cannot be met. */
    private static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1L;

        private final Refusal why;

        RefusedException(Refusal why, String message) {
            super(message);
            this.why = why;
        }
    }

    private Allocation answer(AllocationRequest request) {
        List<Address> had = had(request);
        try {
            Map<Family, Address> wishes = wishes(request);
            List<Pool> candidates = candidates(request);
            Predicate<Address> usable = free(request).and(Predicate.not(subnetEnds(request, had, wishes)::contains));
            List<Address> given = new ArrayList<>();
            List<Family> missing = new ArrayList<>();
            for (Family family : request.families()) {
                Optional<Address> address = Optional.ofNullable(wishes.get(family))
                        .or(() -> first(had, family, fits(request).or(stays(request))))
                        .or(() -> first(request.shown(), family, fits(request).and(usable)))
                        .or(() -> first(
                                request.remembered(), family, mayGet(request).and(usable)))
                        .or(() -> nextFree(candidates, family));
                address.ifPresentOrElse(given::add, () -> missing.add(family));
            }
            if (given.isEmpty() || (request.allFamilies() && !missing.isEmpty())) {
                throw nothingLeft(candidates, missing);
            }
            given.forEach(address -> taken.put(address, owner(request.vip())));
            List<Address> kept = had.stream()
                    .filter(address -> missing.contains(address.family()) && !isLeft(address, request))
                    .toList();
            List<Address> all = inOrder(request, Stream.concat(given.stream(), kept.stream()));
            List<String> from = all.stream()
                    .map(address -> poolOf(address, request))
                    .distinct()
                    .toList();
            Optional<RefusedException> problem = kept.isEmpty()
                    ? all.stream()
                            .flatMap(address -> withdrawn(address, request).stream())
                            .findFirst()
                    : Optional.of(nothingLeft(candidates, missing));
            return problem.map(e -> refused(e, all, from)).orElseGet(() -> new Allocation.Given(all, from));
        } catch (RefusedException e) {
            return refused(
                    e,
                    had,
                    had.stream()
                            .map(address -> poolBefore(address, request))
                            .distinct()
                            .toList());
        }
    }

    /**
     * The network and broadcast addresses among those that the Service would get from the ends of a pool's CIDR. Throws if
     * it requests one.
     */
    private Set<Address> subnetEnds(AllocationRequest request, List<Address> had, Map<Family, Address> wishes)
            throws RefusedException {
        List<Address> doubtful = Stream.of(wishes.values(), request.shown(), request.remembered())
                .flatMap(Collection::stream)
                .filter(address -> !had.contains(address))
                .filter(fits(request))
                .filter(address -> pools.stream().noneMatch(pool -> pool.assignsAutomatically(address)))
                .toList();
        if (doubtful.isEmpty()) {
            return Set.of();
        }
        List<AddressRange> subnets = reserved.subnets().get();
        if (subnets.isEmpty()) {
            throw new RefusedException(
                    Refusal.SUBNETS_UNKNOWN,
                    doubtful.getFirst()
                            + " may be a network or broadcast address, and no agent has reported its subnets yet");
        }
        Set<Address> ends = doubtful.stream()
                .filter(address -> subnets.stream().anyMatch(subnet -> isEnd(address, subnet)))
                .collect(Collectors.toSet());
        for (Address address : wishes.values()) {
            if (ends.contains(address)) {
                throw new RefusedException(
                        Refusal.INVALID_WISH, address + " is the network or broadcast address of a node's subnet");
            }
        }
        return ends;
    }

    /** A link of two hosts has neither (RFC 3021), and IPv6 has no broadcast address. */
    private static boolean isEnd(Address address, AddressRange subnet) {
        return subnet.size().compareTo(BigInteger.TWO) > 0
                && (address.equals(subnet.first())
                        || (address.family() == Family.IPV4 && address.equals(subnet.last())));
    }

    private static Allocation refused(RefusedException e, List<Address> addresses, List<String> pools) {
        return new Allocation.Refused(e.why, String.valueOf(e.getMessage()), addresses, pools);
    }

    /** Whether the request keeps an address and its pool, whatever that pool offers now. */
    private Predicate<Address> stays(AllocationRequest request) {
        return address -> home(address, request).isPresent();
    }

    /** The pool that assigned a working address, unless it was deleted or the Service requests another pool. */
    private Optional<Pool> home(Address address, AllocationRequest request) {
        String name = poolBefore(address, request);
        return pools.stream()
                .filter(pool -> working.contains(address) && pool.name().equals(name) && request.accepts(pool))
                .findFirst();
    }

    /** The warning for an address that stays, although its pool would not assign it to this Service any more. */
    private Optional<RefusedException> withdrawn(Address address, AllocationRequest request) {
        return home(address, request)
                .filter(pool -> !pool.contains(address) || !pool.isFor(request))
                .map(pool -> new RefusedException(
                        Refusal.KEPT,
                        (pool.contains(address)
                                        ? "this Service is no longer allowed to use"
                                        : address + " is no longer in")
                                + " the VirtualIPPool '" + pool.name() + "'"));
    }

    private static List<Address> inOrder(AllocationRequest request, Stream<Address> addresses) {
        return addresses
                .sorted(Comparator.comparing(address -> request.families().indexOf(address.family())))
                .toList();
    }

    /** The request's current addresses, one per family, except those to which another VirtualIP has a better claim. */
    private List<Address> had(AllocationRequest request) {
        List<Address> wanted = Optional.ofNullable(claims.get(request.vip()))
                .map(Claim::wanted)
                .orElse(List.of());
        return request.families().stream()
                .flatMap(family -> first(wanted, family, free(request)).stream())
                .toList();
    }

    /** Whether an address is unallocated, or already belongs to this request. */
    private Predicate<Address> free(AllocationRequest request) {
        String own = owner(request.vip());
        return address -> taken.getOrDefault(address, own).equals(own);
    }

    /** Whether the request may keep an address, even if its pool no longer assigns addresses automatically. */
    private Predicate<Address> fits(AllocationRequest request) {
        return address -> offering(pools, address, request).findAny().isPresent();
    }

    /** Whether it may be given an address that it does not have yet. */
    private Predicate<Address> mayGet(AllocationRequest request) {
        return address -> offering(assigning, address, request).findAny().isPresent();
    }

    private static Stream<Pool> offering(List<Pool> pools, Address address, AllocationRequest request) {
        return pools.stream().filter(pool -> pool.offers(address, request));
    }

    /** Whether the Service gives up the address by requesting a different pool. */
    private boolean isLeft(Address address, AllocationRequest request) {
        return pools.stream().anyMatch(pool -> !request.accepts(pool) && pool.contains(address));
    }

    private static Optional<Address> first(List<Address> addresses, Family family, Predicate<Address> which) {
        return addresses.stream()
                .filter(address -> address.family() == family)
                .filter(which)
                .findFirst();
    }

    /** The requested addresses. Throws if one of them is invalid or unavailable. */
    private Map<Family, Address> wishes(AllocationRequest request) throws RefusedException {
        Map<Family, Address> wishes = new EnumMap<>(Family.class);
        for (String text : request.wished()) {
            Address address;
            try {
                address = Address.parse(text);
            } catch (IllegalArgumentException e) {
                throw new RefusedException(Refusal.INVALID_WISH, String.valueOf(e.getMessage()));
            }
            if (!request.families().contains(address.family())) {
                throw new RefusedException(
                        Refusal.INVALID_WISH,
                        "the Service requests " + address + ", but its ipFamilies do not include " + address.family());
            }
            if (wishes.putIfAbsent(address.family(), address) != null) {
                throw new RefusedException(
                        Refusal.INVALID_WISH, "a Service can request only one " + address.family() + " address");
            }
            refuseUnlessItMayHave(address, request);
        }
        validWishes.put(request.vip(), List.copyOf(wishes.values()));
        for (Address address : wishes.values()) {
            if (!free(request).test(address)) {
                throw new RefusedException(Refusal.ADDRESS_TAKEN, address + " belongs to " + taken.get(address));
            }
        }
        return wishes;
    }

    private void refuseUnlessItMayHave(Address address, AllocationRequest request) throws RefusedException {
        boolean has = had(request).contains(address) || request.shown().contains(address);
        if (!(has ? fits(request) : mayGet(request)).test(address)) {
            // Checks a named pool first, so that the error message is about that pool.
            refuseUnlessItMayUse(request);
            Optional<Pool> others = assigning.stream()
                    .filter(pool -> pool.contains(address)
                            && (request.accepts(pool) || fits(request).test(address)))
                    .findFirst();
            throw others.isPresent()
                    ? new RefusedException(
                            Refusal.POOL_NOT_ALLOWED,
                            address + " belongs to the pool '" + others.get().name()
                                    + "', which this Service is not allowed to use")
                    : new RefusedException(
                            Refusal.OUTSIDE_POOLS,
                            address + " is not in any VirtualIPPool"
                                    + request.pool()
                                            .map(pool -> " named '" + pool + "'")
                                            .orElse(""));
        }
    }

    private void refuseUnlessItMayUse(AllocationRequest request) throws RefusedException {
        if (request.pool().isEmpty()) {
            return;
        }
        String name = request.pool().get();
        Pool named = pools.stream()
                .filter(pool -> pool.name().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new RefusedException(Refusal.NO_SUCH_POOL, "the VirtualIPPool '" + name + "' does not exist"));
        if (!named.isFor(request)) {
            throw new RefusedException(
                    Refusal.POOL_NOT_ALLOWED, "this Service is not allowed to use the VirtualIPPool '" + name + "'");
        }
    }

    /** The pools for addresses that the Service does not request explicitly, the most suitable first. */
    private List<Pool> candidates(AllocationRequest request) throws RefusedException {
        refuseUnlessItMayUse(request);
        return assigning.stream()
                .filter(pool -> request.accepts(pool) && pool.isFor(request))
                .filter(pool -> pool.autoAssign() || request.pool().isPresent())
                // Takes both addresses of a Service from one pool if possible.
                .sorted(Comparator.comparing(pool -> !pool.covers(request.families())))
                .toList();
    }

    private Optional<Address> nextFree(List<Pool> candidates, Family family) {
        return candidates.stream()
                .map(pool ->
                        supplies.computeIfAbsent(pool.name(), name -> new FreeAddresses(pool, history, this::isInUse)))
                .flatMap(supply -> supply.next(family).stream())
                .findFirst();
    }

    private boolean isInUse(Address address) {
        return taken.containsKey(address) || reserved.externalIps().contains(address);
    }

    private static RefusedException nothingLeft(List<Pool> candidates, List<Family> missing) {
        if (candidates.isEmpty()) {
            return new RefusedException(
                    Refusal.NO_POOL, "no VirtualIPPool assigns addresses to this Service automatically");
        }
        String families = missing.stream().map(Family::toString).collect(Collectors.joining(" and no "));
        String names = candidates.stream().map(pool -> "'" + pool.name() + "'").collect(Collectors.joining(", "));
        return new RefusedException(
                Refusal.NO_ADDRESS_LEFT,
                "no " + families + " address is left in "
                        + (candidates.size() == 1 ? "the VirtualIPPool " : "the VirtualIPPools ") + names);
    }

    /** The pool that assigned the address, or else the first one that could. */
    private String poolOf(Address address, AllocationRequest request) {
        String before = poolBefore(address, request);
        return Stream.of(
                        home(address, request).stream(),
                        offering(assigning, address, request),
                        offering(pools, address, request))
                .flatMap(Function.identity())
                .min(Comparator.comparing(pool -> !pool.name().equals(before)))
                .map(Pool::name)
                .orElse(before);
    }

    private String poolBefore(Address address, AllocationRequest request) {
        return Optional.ofNullable(claims.get(request.vip()))
                .map(claim -> claim.pool(address))
                .orElse("");
    }
}
