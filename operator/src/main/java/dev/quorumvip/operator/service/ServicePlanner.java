package dev.quorumvip.operator.service;

import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.allocation.Address;
import dev.quorumvip.operator.allocation.AddressHistory;
import dev.quorumvip.operator.allocation.Allocation;
import dev.quorumvip.operator.allocation.AllocationPlanner;
import dev.quorumvip.operator.allocation.Claim;
import dev.quorumvip.operator.allocation.PoolUse;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what is to be done for all Services, from what there is.
 *
 * <pre>
 * After a Service is ours: it gets our finalizer, and a VirtualIP with addresses.
 * After a node has them: the Service shows them in its status.
 * After another machine was found to have one, for longer than a moment: it gets another one, unless it asks for that one.
 * After it asks for something else, or its pool's template says something else: its VirtualIP is changed, unless
 *     the new template would interrupt a working address ({@link TemplateGuard}).
 * After it is ours no more, or is deleted: its VirtualIP is deleted, and once that is gone our finalizer is taken off.
 * </pre>
 */
final class ServicePlanner {
    /**
     * What to do.
     *
     * @param steps for each Service, in this order; if one of them fails, those after it are not to be done
     * @param uses how much of each pool is given away then
     * @param history the addresses that have been in use by then
     */
    record Plan(Map<ServiceKey, List<ServiceStep>> steps, Map<String, PoolUse> uses, AddressHistory history) {
        Plan withSteps(Map<ServiceKey, List<ServiceStep>> others) {
            return new Plan(others, uses, history);
        }
    }

    private final Map<String, PoolFacts> pools;
    private final Map<String, VipFacts> vips;
    private final Surroundings surroundings;
    private final Sharing sharing;
    private final ServiceSpecs specs;
    private final TemplateGuard guard;

    /** The addresses that clients may use: those that are served, or that a Service shows or showed before a restore. */
    private final Set<Address> working = new HashSet<>();

    /** What is given to nobody, and whose each address is, as people are told. */
    private final Map<Address, String> strangers;

    private ServicePlanner(
            Collection<ServiceFacts> services,
            Map<String, PoolFacts> pools,
            Map<String, VipFacts> vips,
            Surroundings surroundings,
            ServicePolicy policy,
            EgressFacts egress,
            TemplateGuard guard) {
        this.sharing = new Sharing(services, vips);
        this.specs = new ServiceSpecs(policy, egress, sharing);
        this.guard = guard;
        services.forEach(service -> working.addAll(service.request().shown()));
        services.forEach(service -> working.addAll(service.request().remembered()));
        vips.values().stream()
                .filter(VipFacts::served)
                .forEach(vip -> working.addAll(vip.claim().told()));
        this.pools = pools;
        this.vips = vips;
        this.surroundings = surroundings;
        Set<Address> insisted = services.stream()
                .map(ServiceFacts::request)
                .flatMap(request -> Stream.concat(request.shown().stream(), Facts.addresses(request.wished()).stream()))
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
                vips.values().stream().map(VipFacts::claim),
                surroundings.claims().stream().filter(claim -> !vips.containsKey(claim.vip())));
    }

    /**
     * The next steps.
     *
     * @param services those that are ours, or were
     */
    static Plan plan(
            Collection<ServiceFacts> services,
            Collection<PoolFacts> pools,
            Collection<VipFacts> vips,
            Surroundings surroundings,
            ServicePolicy policy,
            EgressFacts egress,
            AddressHistory history,
            TemplateGuard guard) {
        ServicePlanner planner = new ServicePlanner(
                services,
                pools.stream().collect(Collectors.toMap(pool -> pool.pool().name(), Function.identity())),
                vips.stream().collect(Collectors.toMap(VipFacts::name, Function.identity())),
                surroundings,
                policy,
                egress,
                guard);
        AllocationPlanner.Plan allocated = AllocationPlanner.plan(
                pools.stream().map(PoolFacts::pool).toList(),
                planner.claims()
                        .map(claim -> claim.without(planner.strangers.keySet()))
                        .toList(),
                planner.withoutOwner(),
                planner.working,
                history,
                planner.sharing.speakers().stream()
                        .filter(service -> !planner.isNameTaken(service))
                        .map(ServiceFacts::request)
                        .toList());
        Map<ServiceKey, List<ServiceStep>> steps = new TreeMap<>();
        for (ServiceFacts service : services) {
            steps.put(service.key(), planner.next(service, allocated.allocations()));
        }
        planner.orphans(services).forEach(steps::put);
        steps.values().removeIf(List::isEmpty);
        return new Plan(steps, allocated.uses(), allocated.history());
    }

    /** Addresses that no VIP has, and that none may be given. */
    private Map<Address, String> withoutOwner() {
        Map<Address, String> owners = new HashMap<>(strangers);
        owners.putAll(surroundings.nodes());
        return owners;
    }

    /** Whether its VirtualIP's name is that of one which somebody made for something else. */
    private boolean isNameTaken(ServiceFacts service) {
        VipFacts vip = vips.get(service.request().vip());
        return vip != null && !vip.service().equals(Optional.of(service.owner()));
    }

    private List<ServiceStep> next(ServiceFacts service, Map<String, Allocation> allocations) {
        if (!service.wanted()) {
            return end(service);
        }
        Optional<String> refusal = sharing.refusal(service);
        if (refusal.isPresent()) {
            // While it shows the address, kube-proxy would take the other Service's traffic to it.
            List<ServiceStep> steps = new ArrayList<>(showing(service, List.of()));
            steps.add(new ServiceStep.Tell(true, "AddressNotShared", refusal.get() + ". " + Advice.NOT_SHARED));
            return steps;
        }
        String name = service.request().vip();
        Allocation allocation = allocations.get(name);
        return allocation == null
                ? List.of(
                        new ServiceStep.Tell(
                                true,
                                "VirtualIPNameTaken",
                                "VirtualIP '" + name
                                        + "' already exists and does not belong to this Service: delete the VirtualIP or the Service"))
                : serve(service, allocation);
    }

    private List<ServiceStep> serve(ServiceFacts service, Allocation allocation) {
        VipFacts vip = vips.get(service.request().vip());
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
        if (allocation instanceof Allocation.Refused refused) {
            String kept = addresses.isEmpty() ? "" : "; the Service keeps " + text(addresses) + " for now";
            steps.add(new ServiceStep.Tell(
                    true,
                    refused.why().reason(),
                    refused.message() + kept + ". "
                            + Advice.of(refused.why(), service.request().vip())));
        }
        steps.addAll(show(service, vip, allocation.addresses()));
        return steps;
    }

    private List<ServiceStep> conflicts(@Nullable VipFacts vip) {
        return Stream.ofNullable(vip)
                .flatMap(made -> made.addresses().stream())
                .filter(surroundings.conflicts()::containsKey)
                .<ServiceStep>map(address -> new ServiceStep.Tell(
                        true,
                        "AddressConflict",
                        Objects.requireNonNull(surroundings.conflicts().get(address))
                                        .claimant() + " already uses " + address + ". " + Advice.CONFLICT))
                .limit(1)
                .toList();
    }

    /** The steps that create or update the VirtualIP. */
    private List<ServiceStep> have(ServiceFacts service, @Nullable VipFacts vip, Allocation allocation) {
        String name = service.request().vip();
        List<Address> addresses = allocation.addresses();
        List<String> from = allocation.pools();
        ServiceStep.Tell assigned = new ServiceStep.Tell(
                false,
                "AddressAssigned",
                "assigned " + text(addresses) + " from the VirtualIPPool '" + String.join("' and '", from)
                        + "' (VirtualIP '" + name + "')");
        VirtualIPTemplate template = Optional.ofNullable(pools.get(from.getFirst()))
                .map(PoolFacts::template)
                .orElseGet(
                        () -> VirtualIPTemplate.of(Objects.requireNonNull(vip).spec()));
        VirtualIPSpec spec = specs.of(service, vip, template, addresses);
        if (vip == null) {
            return List.of(new ServiceStep.Create(service.owner(), from, spec), assigned);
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
    private List<ServiceStep> show(ServiceFacts service, @Nullable VipFacts vip, List<Address> addresses) {
        if (addresses.isEmpty()
                || (vip != null
                        && vip.claim().told().containsAll(addresses)
                        && (vip.served() || service.request().shown().containsAll(addresses)))) {
            return showing(service, addresses);
        }
        List<Address> shown = service.request().shown();
        List<Address> left = shown.stream()
                .filter(address -> addresses.contains(address) || !isOfAnother(address, service))
                .toList();
        return left.equals(shown) ? List.of() : showing(service, left);
    }

    private boolean isOfAnother(Address address, ServiceFacts service) {
        return surroundings.nodes().containsKey(address)
                || claims().anyMatch(claim -> claim.has(address)
                        && !claim.vip().equals(service.request().vip()));
    }

    private static List<ServiceStep> showing(ServiceFacts service, List<Address> addresses) {
        List<String> texts = addresses.stream().map(Address::toString).toList();
        return service.ingress().equals(texts) ? List.of() : List.of(new ServiceStep.Show(texts));
    }

    private List<ServiceStep> end(ServiceFacts service) {
        VipFacts vip = vips.get(service.request().vip());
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

    /** VirtualIPs whose Service went without us: somebody took the finalizer off. */
    private Map<ServiceKey, List<ServiceStep>> orphans(Collection<ServiceFacts> services) {
        Set<ServiceKey> there =
                services.stream().map(ServiceFacts::owner).collect(Collectors.toCollection(HashSet::new));
        Map<ServiceKey, List<ServiceStep>> steps = new HashMap<>();
        vips.values().stream()
                .filter(vip -> !vip.leaving())
                .forEach(vip -> vip.service()
                        .filter(key -> !there.contains(key))
                        .ifPresent(key -> steps.put(key, List.of(new ServiceStep.Collect(vip.name())))));
        return steps;
    }

    private static String text(List<Address> addresses) {
        return addresses.stream().map(Address::toString).collect(Collectors.joining(" and "));
    }
}
