package dev.quorumvip.operator.service;

import dev.quorumvip.crd.HealthCheck;
import dev.quorumvip.crd.HttpCheck;
import dev.quorumvip.crd.HttpMethod;
import dev.quorumvip.crd.HttpScheme;
import dev.quorumvip.crd.NodeExpression;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPTemplate;
import dev.quorumvip.operator.allocation.Address;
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
import java.util.OptionalInt;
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
 * After it asks for something else, or its pool's template says something else: its VirtualIP is changed.
 * After it is ours no more, or is deleted: its VirtualIP is deleted, and once that is gone our finalizer is taken off.
 * </pre>
 */
final class ServicePlanner {
    /** Where agents ask their own node: kube-proxy may serve its health checks at that address alone. */
    private static final String NODE = "node.quorumvip";

    /**
     * A handover takes some milliseconds, and a node without endpoints serves nobody: so two failures are enough, and one
     * success.
     */
    private static final int FAILURES = 2;

    private static final int SUCCESSES = 1;

    /** The definition of VirtualIPs has no room for more. */
    private static final int MOST_PORTS = 256;

    /**
     * What to do.
     *
     * @param steps for each Service, in this order; if one of them fails, those after it are not to be done
     * @param uses how much of each pool is given away then
     */
    record Plan(Map<ServiceKey, List<ServiceStep>> steps, Map<String, PoolUse> uses) {}

    private final Map<String, PoolFacts> pools;
    private final Map<String, VipFacts> vips;
    private final Surroundings surroundings;
    private final ServicePolicy policy;
    private final EgressFacts egress;
    private final Sharing sharing;

    /** What is given to nobody, and whose each address is, as people are told. */
    private final Map<Address, String> strangers;

    private ServicePlanner(
            Collection<ServiceFacts> services,
            Map<String, PoolFacts> pools,
            Map<String, VipFacts> vips,
            Surroundings surroundings,
            ServicePolicy policy,
            EgressFacts egress) {
        this.policy = policy;
        this.egress = egress;
        this.sharing = new Sharing(services, vips);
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
            EgressFacts egress) {
        ServicePlanner planner = new ServicePlanner(
                services,
                pools.stream().collect(Collectors.toMap(pool -> pool.pool().name(), Function.identity())),
                vips.stream().collect(Collectors.toMap(VipFacts::name, Function.identity())),
                surroundings,
                policy,
                egress);
        AllocationPlanner.Plan allocated = AllocationPlanner.plan(
                pools.stream().map(PoolFacts::pool).toList(),
                planner.claims()
                        .map(claim -> claim.without(planner.strangers.keySet()))
                        .toList(),
                planner.withoutOwner(),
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
        return new Plan(steps, allocated.uses());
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
            steps.add(new ServiceStep.Tell(true, "AddressNotShared", refusal.get()));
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
        switch (allocation) {
            case Allocation.Given(List<Address> addresses, String pool) -> {
                if (!service.held()) {
                    steps.add(new ServiceStep.Hold());
                }
                VirtualIPTemplate template =
                        Objects.requireNonNull(pools.get(pool)).template();
                steps.addAll(conflicts(vip));
                if (sharing.leads(service)) {
                    steps.addAll(have(service, vip, pool, spec(service, vip, template, addresses), addresses));
                }
            }
            case Allocation.Refused(var why, String message, List<Address> kept, String pool) -> {
                if (vip == null || !sharing.leads(service)) {
                    // There is nothing to change, or another Service has it changed.
                } else if (kept.isEmpty()) {
                    // With nothing better it goes on to ask for an address that another machine has.
                    if (vip.addresses().stream().noneMatch(strangers::containsKey)) {
                        steps.add(new ServiceStep.Delete(vip.name()));
                    }
                } else {
                    VirtualIPTemplate template = Optional.ofNullable(pools.get(pool))
                            .map(PoolFacts::template)
                            .orElseGet(() -> VirtualIPTemplate.of(vip.spec()));
                    steps.addAll(have(service, vip, pool, spec(service, vip, template, kept), kept));
                }
                steps.add(new ServiceStep.Tell(
                        true,
                        why.reason(),
                        message + (kept.isEmpty() ? "" : "; the Service keeps " + text(kept) + " for now")));
            }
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
                                        .claimant() + " already uses " + address))
                .limit(1)
                .toList();
    }

    private List<ServiceStep> have(
            ServiceFacts service, @Nullable VipFacts vip, String pool, VirtualIPSpec spec, List<Address> addresses) {
        String name = service.request().vip();
        ServiceStep.Tell assigned = new ServiceStep.Tell(
                false,
                "AddressAssigned",
                "assigned " + text(addresses) + " from the VirtualIPPool '" + pool + "' (VirtualIP '" + name + "')");
        if (vip == null) {
            return List.of(new ServiceStep.Create(service.owner(), pool, spec), assigned);
        }
        if (vip.spec().equals(spec) && vip.claim().pool().equals(pool)) {
            String sharedBy = sharing.sharedBy(service);
            return sharedBy.equals(vip.sharedBy()) ? List.of() : List.of(new ServiceStep.RecordSharing(name, sharedBy));
        }
        ServiceStep change = new ServiceStep.Change(name, pool, spec);
        return vip.addresses().equals(addresses) ? List.of(change) : List.of(change, assigned);
    }

    /**
     * Whether it is paused is a person's to say, on the VirtualIP itself. One that was made before nodes were excluded, or ports
     * limited, stays as it is: an upgrade changes nothing for clients.
     */
    private VirtualIPSpec spec(
            ServiceFacts service, @Nullable VipFacts vip, VirtualIPTemplate template, List<Address> addresses) {
        return template.with(
                addresses.stream().map(Address::cidr).toList(),
                policy.excluding()
                        && (vip == null || vip.spec().nodeExpressions().contains(NodeExpression.NOT_EXCLUDED)),
                localEndpoints(service.healthPort()),
                vip != null && vip.spec().paused(),
                policy.portsOnly() && (vip == null || !vip.spec().ports().isEmpty()) ? ports(service) : List.of(),
                egress.of(sharing.together(service)));
    }

    /** In an order that does not change. A Service with more ports than a VirtualIP can name is not limited. */
    private List<String> ports(ServiceFacts service) {
        List<String> ports = sharing.together(service).stream()
                .flatMap(each -> each.ports().stream())
                .distinct()
                .sorted()
                .toList();
        return ports.size() > MOST_PORTS ? List.of() : ports;
    }

    /** kube-proxy answers 200 on nodes with ready endpoints, and 503 on the others. */
    private static List<HealthCheck> localEndpoints(OptionalInt port) {
        if (port.isEmpty()) {
            return List.of();
        }
        HttpCheck http = new HttpCheck(
                port.getAsInt(),
                HttpScheme.HTTP,
                NODE,
                "/healthz",
                HttpMethod.GET,
                Map.of(),
                null,
                List.of("200"),
                null,
                null);
        return List.of(new HealthCheck(
                VirtualIPTemplate.LOCAL_ENDPOINTS, http, null, null, "1s", null, FAILURES, SUCCESSES, "0s", null));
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
