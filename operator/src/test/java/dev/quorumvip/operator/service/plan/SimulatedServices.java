package dev.quorumvip.operator.service.plan;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.service.observe.EgressSources;
import dev.quorumvip.operator.service.observe.ExternalAddresses;
import dev.quorumvip.operator.service.observe.MetadataKeys;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.service.write.PoolStatuses;
import dev.quorumvip.operator.service.write.ServiceWrites;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The objects of an API server, the operator's passes over them, and agents that serve what they are told. */
final class SimulatedServices {
    /** Another machine has this address. */
    static final Address FOREIGN = Address.parse("192.0.2.3");

    private static final KubernetesSerialization JSON = new KubernetesSerialization();

    final Map<String, VirtualIPPool> pools = new TreeMap<>();
    final Map<ServiceKey, Service> services = new TreeMap<>();
    final Map<String, VirtualIP> vips = new TreeMap<>();

    /** The Events of the last pass. */
    final List<ServiceStep.Tell> events = new ArrayList<>();

    /** The labels of each namespace. */
    final Map<String, Map<String, String>> namespaces = new TreeMap<>();

    ServicePolicy policy = new ServicePolicy(false, false, false);
    QuorumView agents = Samples.confirmed(List.of(Samples.member(1, Map.of(), false, true)));
    Set<String> withoutNetwork = Set.of();

    /** The steps of the last pass, for failure messages. */
    Map<ServiceKey, List<ServiceStep>> lastSteps = Map.of();

    private long nanos;
    private final Debouncer debouncer = new Debouncer(() -> nanos);
    private AddressHistory history = AddressHistory.NONE;
    private RestoreGuard backups = new RestoreGuard();
    private Map<Address, ExternalAddresses.Conflict> conflicts = Map.of();

    void restartOperator() {
        history = AddressHistory.NONE;
        backups = new RestoreGuard();
        conflicts = Map.of();
    }

    /**
     * Runs one pass, and returns whether it wanted to write anything.
     *
     * @param succeeds decides whether a write succeeds
     */
    boolean pass(BooleanSupplier succeeds) {
        events.clear();
        debouncer.endPass();
        nanos += Debouncer.SETTLED.toNanos();
        pools.forEach((name, pool) -> history = history.restoring(name, ResourceReader.usedAddresses(pool)));
        NodeView nodes = new NodeView(
                agents, service -> Set.of(), withoutNetwork, node -> Map.of("eth0", List.of("192.0.2.0/24")));
        ServiceSnapshot sight = ServiceSnapshot.of(services.values(), policy, pools, vips, namespaces);
        Observation observed = Observation.of(sight, policy);
        ServicePlanner.Plan plan = ServicePlanner.plan(
                observed,
                new ExternalAddresses(Map.of(), List.of(), conflicts),
                policy,
                new EgressSources(Map.of(), List.of()),
                history,
                new TemplateGuard(nodes, debouncer));
        history = plan.history();
        plan.uses().forEach((name, use) -> {
            VirtualIPPool pool = Objects.requireNonNull(pools.get(name));
            pool.setStatus(PoolStatuses.of(pool, ResourceReader.of(pool), use, history.of(name), Instant.EPOCH));
        });
        ServicePlanner.Plan amended = backups.amend(plan, plan.services(), sight, Instant.MAX.minusSeconds(3_600));
        Map<ServiceKey, List<ServiceStep>> steps = SharingNotices.amend(
                        SettingWarnings.amend(amended, observed, sight, nodes), observed, nodes)
                .steps();
        lastSteps = steps;
        steps.forEach((key, all) ->
                all.stream().takeWhile(step -> succeeds.getAsBoolean()).forEach(step -> write(key, step)));
        return !steps.values().stream().flatMap(List::stream).allMatch(ServiceStep.Tell.class::isInstance);
    }

    private void write(ServiceKey key, ServiceStep step) {
        // The steps for an orphaned VirtualIP have no Service.
        Service service = services.getOrDefault(key, new Service());
        switch (step) {
            case ServiceStep.Hold() -> service.getMetadata().setFinalizers(List.of(MetadataKeys.FINALIZER));
            case ServiceStep.Release() -> services.remove(key);
            case ServiceStep.Create(var owner, var from, var spec, var sharedBy) -> {
                VirtualIP vip = new VirtualIP();
                vip.getMetadata().setName(owner.vip());
                vip.getMetadata().setUid(owner.vip());
                vip.getMetadata().setLabels(owner.labels());
                vip.getMetadata().setAnnotations(Map.of(MetadataKeys.SHARED_BY, sharedBy));
                vips.put(owner.vip(), vip);
                change(vip, from, spec);
            }
            case ServiceStep.Change(var vip, var from, var spec) ->
                change(Objects.requireNonNull(vips.get(vip)), from, spec);
            case ServiceStep.Delete(var vip) -> delete(vip);
            case ServiceStep.Collect(var vip) -> delete(vip);
            case ServiceStep.Show(var addresses) ->
                service.getStatus()
                        .getLoadBalancer()
                        .setIngress(addresses.stream()
                                .map(ip -> new LoadBalancerIngressBuilder()
                                        .withIp(ip)
                                        .build())
                                .toList());
            case ServiceStep.Remember(var addresses) ->
                service.getMetadata().getAnnotations().put(MetadataKeys.ASSIGNED, String.join(",", addresses));
            case ServiceStep.Tell tell -> events.add(tell);
            case ServiceStep.RecordSharing(var vip, var sharedBy) ->
                Objects.requireNonNull(vips.get(vip))
                        .getMetadata()
                        .setAnnotations(Map.of(MetadataKeys.SHARED_BY, sharedBy));
        }
    }

    private void delete(String vip) {
        Objects.requireNonNull(vips.get(vip)).getMetadata().setDeletionTimestamp(Instant.EPOCH.toString());
    }

    private static void change(VirtualIP vip, List<String> from, VirtualIPSpec spec) {
        vip.getMetadata().setLabels(ServiceWrites.labelled(vip.getMetadata().getLabels(), from));
        vip.getMetadata()
                .setGeneration(Objects.requireNonNullElse(vip.getMetadata().getGeneration(), 0L) + 1);
        vip.setSpec(spec);
    }

    /** The agents catch up with the VirtualIPs. */
    void serve() {
        vips.values().removeIf(vip -> vip.getMetadata().getDeletionTimestamp() != null);
        for (VirtualIP vip : new ArrayList<>(vips.values())) {
            boolean conflict = Address.allValid(vip.getSpec().addresses()).contains(FOREIGN);
            if (conflict) {
                conflicts = Map.of(FOREIGN, new ExternalAddresses.Conflict("02:00:00:00:00:09", true));
            }
            Map<String, Object> ready = new HashMap<>(Map.of("type", "Ready", "status", conflict ? "False" : "True"));
            ready.put("observedGeneration", vip.getMetadata().getGeneration());
            vip.setStatus(JSON.convertValue(
                    Map.of("revision", 1, "addresses", vip.getSpec().addresses(), "conditions", List.of(ready)),
                    VirtualIPStatus.class));
        }
    }
}
