package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.allocation.Allocation;
import dev.quorumvip.allocation.AllocationPlanner;
import dev.quorumvip.allocation.Claim;
import dev.quorumvip.allocation.PoolUse;
import dev.quorumvip.allocation.Refusal;
import dev.quorumvip.allocation.Reservations;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.service.observe.EgressSources;
import dev.quorumvip.operator.service.observe.ExternalAddresses;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ObservedPool;
import dev.quorumvip.operator.service.observe.ObservedService;
import dev.quorumvip.operator.service.observe.ObservedVip;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.vip.ServiceKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the next steps for all Services from the observed state.
 *
 * <pre>
 * After a Service is ours: it gets our finalizer, and a VirtualIP with addresses.
 * After a node has them: the Service shows them in its status.
 * After another machine was found to have one, for longer than a moment: it gets another one, unless it asks for that one.
 * After it asks for something else, or its pool's template says something else: its VirtualIP is changed, unless
 *     the new template would interrupt a working address ({@link TemplateGuard}).
 * After it shares an address and asks for another: it stays with the others until it can have that one.
 * After it is ours no more, or is deleted: its VirtualIP is deleted, and once that is gone our finalizer is taken off.
 * </pre>
 */
public final class ServicePlanner {
    /**
     * What to do.
     *
     * @param steps for each Service, in this order; if one of them fails, those after it are not to be done
     * @param uses how much of each pool is given away then
     * @param history the addresses that have been in use by then
     * @param services each with the VirtualIP that it uses in this plan
     */
    public record Plan(
            Map<ServiceKey, List<ServiceStep>> steps,
            Map<String, PoolUse> uses,
            AddressHistory history,
            List<ObservedService> services) {
        /** This plan with Events before a Service's steps, because a failed write ends those. */
        Plan withEvents(Map<ServiceKey, List<ServiceStep>> events) {
            Map<ServiceKey, List<ServiceStep>> all = new TreeMap<>(steps);
            events.forEach((key, first) -> {
                if (!first.isEmpty()) {
                    all.merge(
                            key,
                            first,
                            (later, same) -> Stream.concat(first.stream(), later.stream())
                                    .toList());
                }
            });
            return withSteps(all);
        }

        Plan withSteps(Map<ServiceKey, List<ServiceStep>> others) {
            return new Plan(others, uses, history, services);
        }
    }

    private final Map<String, ObservedPool> pools;
    private final Map<String, ObservedVip> vips;
    private final ExternalAddresses surroundings;
    private final Sharing sharing;
    private final ShownAddresses shown;
    private final ServiceSpecs specs;
    private final TemplateGuard guard;

    /** The addresses that clients may use: those that are served, or that a Service shows or showed before a restore. */
    private final Set<Address> working = new HashSet<>();

    /** What is given to nobody, and whose each address is, as people are told. */
    private final Map<Address, String> strangers;

    private ServicePlanner(
            Observation observed,
            ExternalAddresses surroundings,
            ServicePolicy policy,
            EgressSources egress,
            TemplateGuard guard) {
        List<ObservedService> services = observed.services();
        this.pools = observed.pools();
        this.vips = observed.vips();
        this.sharing = new Sharing(observed);
        this.shown = new ShownAddresses(observed);
        this.specs = new ServiceSpecs(policy, egress, sharing, guard.nodes());
        this.guard = guard;
        services.forEach(service -> working.addAll(service.request().shown()));
        services.forEach(service -> working.addAll(service.request().remembered()));
        vips.values().stream()
                .filter(ObservedVip::served)
                .forEach(vip -> working.addAll(vip.claim().told()));
        this.surroundings = surroundings;
        Set<Address> insisted = services.stream()
                .map(ObservedService::request)
                .flatMap(
                        request -> Stream.concat(request.shown().stream(), Address.allValid(request.wished()).stream()))
                .collect(Collectors.toSet());
        this.strangers = surroundings.conflicts().entrySet().stream()
                .filter(conflict -> conflict.getValue().stays() && !insisted.contains(conflict.getKey()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        conflict -> "another machine, " + conflict.getValue().claimant()));
    }

    /** Those of VirtualIPs, and of VIPs without one, such as a control plane's own that was there before Kubernetes. */
    private Stream<Claim> claims() {
        return Stream.concat(
                vips.values().stream().map(shown::yielding),
                surroundings.claims().stream().filter(claim -> !vips.containsKey(claim.vip())));
    }

    /** The next steps. */
    public static Plan plan(
            Observation observed,
            ExternalAddresses surroundings,
            ServicePolicy policy,
            EgressSources egress,
            AddressHistory history,
            TemplateGuard guard) {
        List<ObservedService> services = observed.services();
        ServicePlanner planner = new ServicePlanner(observed, surroundings, policy, egress, guard);
        AllocationPlanner.Plan allocated = AllocationPlanner.plan(
                observed.pools().values().stream().map(ObservedPool::pool).toList(),
                planner.claims()
                        .map(claim -> claim.without(planner.strangers.keySet()))
                        .toList(),
                new Reservations(
                        planner.withoutOwner(),
                        planner.shown.owners(),
                        observed.externalIps(),
                        guard.nodes()::allSubnets),
                planner.working,
                history,
                planner.sharing.speakers().stream()
                        .filter(service -> !planner.isNameTaken(service))
                        .map(ObservedService::request)
                        .toList());
        Map<ServiceKey, List<ServiceStep>> staying = new HashMap<>();
        services.stream()
                .filter(service -> observed.departing().contains(service.key()))
                .forEach(service -> planner.whyItStays(service, allocated.allocations())
                        .ifPresent(warning -> staying.put(service.key(), List.of(warning))));
        if (!staying.isEmpty()) {
            // This ends, because a Service that requests what it shows does not depart.
            return plan(observed.withStaying(staying.keySet()), surroundings, policy, egress, history, guard)
                    .withEvents(staying);
        }
        Map<ServiceKey, List<ServiceStep>> steps = new TreeMap<>();
        for (ObservedService service : services) {
            steps.put(service.key(), planner.next(service, allocated.allocations()));
        }
        planner.orphans(services).forEach(steps::put);
        steps.values().removeIf(List::isEmpty);
        return new Plan(steps, allocated.uses(), allocated.history(), services);
    }

    /** The warning for a departing Service that cannot have the address that it requests. */
    private Optional<ServiceStep> whyItStays(ObservedService service, Map<String, Allocation> allocations) {
        List<Address> kept = service.request().shown();
        return sharing.refusal(service)
                .<ServiceStep>map(why -> new ServiceStep.Tell(
                        true, "AddressNotShared", why + ". The Service keeps " + text(kept) + " for now"))
                .or(() -> allocations.get(service.request().vip()) instanceof Allocation.Refused refused
                                && !refused.addresses().containsAll(service.wishes())
                        ? Optional.of(warning(refused, service, kept))
                        : Optional.empty());
    }

    private static ServiceStep warning(Allocation.Refused refused, ObservedService service, List<Address> kept) {
        return new ServiceStep.Tell(
                true,
                refused.why().reason(),
                refused.message() + (kept.isEmpty() ? "" : "; the Service keeps " + text(kept) + " for now") + ". "
                        + AllocationAdvice.of(refused.why(), service.request().vip()));
    }

    /** Addresses that no VIP has, and that none may be given. */
    private Map<Address, String> withoutOwner() {
        Map<Address, String> owners = new HashMap<>(strangers);
        owners.putAll(surroundings.nodes());
        return owners;
    }

    /** Whether its VirtualIP's name is that of one which somebody made for something else. */
    private boolean isNameTaken(ObservedService service) {
        ObservedVip vip = vips.get(service.request().vip());
        return vip != null && !vip.service().equals(Optional.of(service.owner()));
    }

    private List<ServiceStep> next(ObservedService service, Map<String, Allocation> allocations) {
        if (!service.wanted()) {
            return end(service);
        }
        Optional<String> refusal = sharing.refusal(service);
        if (refusal.isPresent()) {
            List<ServiceStep> steps = new ArrayList<>();
            if (!service.request().remembered().containsAll(service.request().shown())) {
                // Otherwise it would get another address as soon as its status is empty.
                steps.add(new ServiceStep.Remember(service.ingress()));
            }
            // While it shows the address, kube-proxy would take the other Service's traffic to it.
            if (steps.isEmpty()) {
                steps.addAll(showing(service, List.of()));
            }
            steps.add(new ServiceStep.Tell(true, "AddressNotShared", refusal.get()));
            return steps;
        }
        String name = service.request().vip();
        Allocation allocation = allocations.get(name);
        return allocation == null
                ? List.of(new ServiceStep.Tell(
                        true,
                        "VirtualIPNameTaken",
                        "VirtualIP '" + name
                                + "' already exists and does not belong to this Service: rename the Service, or "
                                + AllocationAdvice.ASK + "delete the VirtualIP"))
                : serve(service, allocation);
    }

    private List<ServiceStep> serve(ObservedService service, Allocation allocation) {
        ObservedVip vip = vips.get(service.request().vip());
        if (vip != null && vip.leaving()) {
            // Somebody deleted it. It is made anew when it is gone, with the same addresses if they are still free.
            return List.of();
        }
        List<ServiceStep> steps = new ArrayList<>();
        List<Address> addresses = allocation.addresses();
        if (allocation instanceof Allocation.Given) {
            if (!service.held()) {
                steps.add(new ServiceStep.Hold());
            }
            steps.addAll(conflicts(vip));
        }
        if (!sharing.leads(service)) {
            // Another Service's steps change the VirtualIP.
        } else if (!addresses.isEmpty()) {
            steps.addAll(have(service, vip, allocation));
        } else if (vip != null && vip.addresses().stream().noneMatch(strangers::containsKey)) {
            // Without an alternative, it keeps asking for an address that another machine has.
            steps.add(new ServiceStep.Delete(vip.name()));
        }
        // An operator that has just started has not heard from the agents yet.
        boolean passing = isWaitingForAgents(allocation) && !guard.patience().lasts("subnets");
        if (allocation instanceof Allocation.Refused refused && !passing) {
            steps.add(warning(refused, service, addresses));
        }
        if (vip == null) {
            steps.addAll(renumbered(service, addresses));
        }
        // A Service that comes from another load balancer keeps its status while it waits, which reserves the address.
        boolean waits = addresses.isEmpty()
                && !service.held()
                && !(allocation instanceof Allocation.Refused refused && refused.why() == Refusal.EXCHANGING);
        steps.addAll(
                waits || isWaitingForAgents(allocation) ? showOwn(service, addresses) : show(service, vip, addresses));
        return steps;
    }

    private static boolean isWaitingForAgents(Allocation allocation) {
        return allocation instanceof Allocation.Refused refused && refused.why() == Refusal.SUBNETS_UNKNOWN;
    }

    /** The warning for a Service that gets other addresses than it had, without having requested them. */
    private List<ServiceStep> renumbered(ObservedService service, List<Address> addresses) {
        return service.former().stream()
                .filter(address -> !addresses.isEmpty() && !addresses.contains(address))
                .filter(address -> service.wishes().stream().noneMatch(wish -> wish.family() == address.family()))
                .<ServiceStep>map(address -> new ServiceStep.Tell(
                        true,
                        "AddressChanged",
                        "this Service cannot keep " + address + ", which is in use, or not offered to it by any"
                                + " VirtualIPPool. It gets " + text(addresses) + ". " + AllocationAdvice.REGAIN))
                .toList();
    }

    private List<ServiceStep> conflicts(@Nullable ObservedVip vip) {
        return Stream.ofNullable(vip)
                .flatMap(made -> made.addresses().stream())
                .flatMap(address -> Optional.ofNullable(surroundings.conflicts().get(address))
                        .map(ExternalAddresses.Conflict::claimant)
                        .or(() -> shown.foreignOwner(address))
                        .map(claimant -> claimant + " already uses " + address + ". " + AllocationAdvice.CONFLICT)
                        .stream())
                .<ServiceStep>map(note -> new ServiceStep.Tell(true, "AddressConflict", note))
                .limit(1)
                .toList();
    }

    /** The steps that create or update the VirtualIP. */
    private List<ServiceStep> have(ObservedService service, @Nullable ObservedVip vip, Allocation allocation) {
        String name = service.request().vip();
        List<Address> addresses = allocation.addresses();
        List<String> from = allocation.pools();
        ServiceStep.Tell assigned = new ServiceStep.Tell(
                false,
                "AddressAssigned",
                "assigned " + text(addresses) + " from the VirtualIPPool '" + String.join("' and '", from)
                        + "' (VirtualIP '" + name + "')");
        VirtualIPTemplate template = Optional.ofNullable(pools.get(from.getFirst()))
                .map(ObservedPool::template)
                .orElseGet(
                        () -> VirtualIPTemplate.of(Objects.requireNonNull(vip).spec()));
        VirtualIPSpec spec = specs.of(service, vip, template, addresses);
        if (vip == null) {
            return List.of(new ServiceStep.Create(service.owner(), from, spec, sharing.sharedBy(service)), assigned);
        }
        List<ServiceStep> steps = new ArrayList<>();
        if (!spec.equals(vip.spec())
                && addresses.stream().filter(working::contains).anyMatch(vip.addresses()::contains)) {
            TemplateGuard.Verdict verdict = guard.review(service, vip, from.getFirst(), template, spec);
            spec = specs.of(service, vip, verdict.template(), addresses);
            verdict.warning().ifPresent(steps::add);
        }
        String sharedBy = sharing.sharedBy(service);
        if (!vip.spec().equals(spec) || !vip.pools().equals(from)) {
            steps.add(new ServiceStep.Change(name, from, spec));
        } else if (!sharedBy.equals(vip.sharedBy())) {
            steps.add(new ServiceStep.RecordSharing(name, sharedBy));
        }
        if (!vip.addresses().equals(addresses)) {
            steps.add(assigned);
        }
        return steps;
    }

    /**
     * From what is shown kube-proxy takes the traffic on every node, also if another machine has it. So an address is shown
     * only when a node has claimed it without a conflict. Until then the Service shows those that it had, unless they are
     * another's by now.
     */
    private List<ServiceStep> show(ObservedService service, @Nullable ObservedVip vip, List<Address> addresses) {
        if (addresses.isEmpty()
                || (vip != null
                        && vip.claim().told().containsAll(addresses)
                        && (vip.served() || service.request().shown().containsAll(addresses)))) {
            return showing(service, addresses);
        }
        return showOwn(service, addresses);
    }

    /** Removes only the addresses of others from the status. */
    private List<ServiceStep> showOwn(ObservedService service, List<Address> addresses) {
        List<Address> before = service.request().shown();
        List<Address> left = before.stream()
                .filter(address -> addresses.contains(address) || !isOfAnother(address, service))
                .toList();
        return left.equals(before) ? List.of() : showing(service, left);
    }

    private boolean isOfAnother(Address address, ObservedService service) {
        return surroundings.nodes().containsKey(address)
                || claims().anyMatch(claim -> claim.has(address)
                        && !claim.vip().equals(service.request().vip()));
    }

    private static List<ServiceStep> showing(ObservedService service, List<Address> addresses) {
        List<String> texts = addresses.stream().map(Address::toString).toList();
        return service.ingress().equals(texts) ? List.of() : List.of(new ServiceStep.Show(texts));
    }

    private List<ServiceStep> end(ObservedService service) {
        ObservedVip vip = vips.get(service.request().vip());
        if (vip == null || isNameTaken(service)) {
            return service.held() ? List.of(new ServiceStep.Release()) : List.of();
        }
        List<ServiceStep> steps = new ArrayList<>();
        // Its status may be another controller's by now, whose Service it has become.
        if (!service.deleted() && service.request().shown().stream().anyMatch(vip.claim()::has)) {
            steps.add(new ServiceStep.Show(List.of()));
        }
        if (sharing.isWanted(vip.name())) {
            // Others go on with it.
            steps.add(new ServiceStep.Release());
        } else if (!vip.leaving()) {
            steps.add(new ServiceStep.Delete(vip.name()));
        }
        return steps;
    }

    /** VirtualIPs whose Service has joined others, or was deleted after a user had removed our finalizer. */
    private Map<ServiceKey, List<ServiceStep>> orphans(Collection<ObservedService> services) {
        Set<ServiceKey> there =
                services.stream().map(ObservedService::owner).collect(Collectors.toCollection(HashSet::new));
        Set<ServiceKey> left = services.stream().map(ObservedService::key).collect(Collectors.toSet());
        Map<ServiceKey, List<ServiceStep>> steps = new HashMap<>();
        vips.values().stream()
                .filter(vip -> !vip.leaving())
                .forEach(vip -> vip.service()
                        .filter(key -> !there.contains(key))
                        .ifPresent(key -> steps.put(
                                key,
                                List.of(
                                        left.contains(key)
                                                ? new ServiceStep.Delete(vip.name())
                                                : new ServiceStep.Collect(vip.name())))));
        return steps;
    }

    private static String text(List<Address> addresses) {
        return addresses.stream().map(Address::toString).collect(Collectors.joining(" and "));
    }
}
