package dev.quorumvip.operator.service;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.operator.allocation.Address;
import dev.quorumvip.operator.allocation.AddressHistory;
import dev.quorumvip.operator.quorum.QuorumView;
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

    private AddressHistory history = AddressHistory.NONE;
    private Backups backups = new Backups();
    private Map<Address, Surroundings.Conflict> conflicts = Map.of();

    void restartOperator() {
        history = AddressHistory.NONE;
        backups = new Backups();
        conflicts = Map.of();
    }

    /**
     * Runs one pass, and returns whether it wanted to write anything.
     *
     * @param succeeds decides whether a write succeeds
     */
    boolean pass(BooleanSupplier succeeds) {
        events.clear();
        ServicePolicy policy = new ServicePolicy(false, false, false);
        pools.forEach((name, pool) -> history = history.restoring(name, Facts.usedAddresses(pool)));
        NodeView nodes = new NodeView(QuorumView.NOTHING, service -> Set.of(), node -> Map.of());
        ServicePlanner.Plan plan = ServicePlanner.plan(
                services.values().stream()
                        .map(service -> Facts.of(service, policy.isWanted(service), vips.keySet()))
                        .toList(),
                pools.values().stream().map(Facts::of).toList(),
                vips.values().stream().map(Facts::of).toList(),
                new Surroundings(Map.of(), List.of(), conflicts),
                policy,
                new EgressFacts(Map.of(), List.of()),
                history,
                new TemplateGuard(nodes, new Patience(() -> 0)));
        history = plan.history();
        plan.uses().forEach((name, use) -> {
            VirtualIPPool pool = Objects.requireNonNull(pools.get(name));
            pool.setStatus(PoolStatuses.of(pool, Facts.of(pool), use, history.of(name), Instant.EPOCH));
        });
        Map<ServiceKey, List<ServiceStep>> steps = backups.amend(
                        plan, new ServiceSnapshot(services, pools, vips), Instant.MAX.minusSeconds(3_600))
                .steps();
        steps.forEach((key, all) ->
                all.stream().takeWhile(step -> succeeds.getAsBoolean()).forEach(step -> write(key, step)));
        return !steps.values().stream().flatMap(List::stream).allMatch(ServiceStep.Tell.class::isInstance);
    }

    private void write(ServiceKey key, ServiceStep step) {
        Service service = Objects.requireNonNull(services.get(key));
        switch (step) {
            case ServiceStep.Hold() -> service.getMetadata().setFinalizers(List.of(Marks.FINALIZER));
            case ServiceStep.Release() -> services.remove(key);
            case ServiceStep.Create(var owner, var from, var spec) -> {
                VirtualIP vip = new VirtualIP();
                vip.getMetadata().setName(owner.vip());
                vip.getMetadata().setUid(owner.vip());
                vip.getMetadata().setLabels(owner.labels());
                vips.put(owner.vip(), vip);
                change(vip, from, spec);
            }
            case ServiceStep.Change(var vip, var from, var spec) ->
                change(Objects.requireNonNull(vips.get(vip)), from, spec);
            case ServiceStep.Delete(var vip) ->
                Objects.requireNonNull(vips.get(vip)).getMetadata().setDeletionTimestamp(Instant.EPOCH.toString());
            case ServiceStep.Show(var addresses) ->
                service.getStatus()
                        .getLoadBalancer()
                        .setIngress(addresses.stream()
                                .map(ip -> new LoadBalancerIngressBuilder()
                                        .withIp(ip)
                                        .build())
                                .toList());
            case ServiceStep.Remember(var addresses) ->
                service.getMetadata().getAnnotations().put(Marks.ASSIGNED, String.join(",", addresses));
            case ServiceStep.Tell tell -> events.add(tell);
            case ServiceStep.Collect _, ServiceStep.RecordSharing _ -> throw new AssertionError(step);
        }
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
            boolean conflict = Facts.addresses(vip.getSpec().addresses()).contains(FOREIGN);
            if (conflict) {
                conflicts = Map.of(FOREIGN, new Surroundings.Conflict("02:00:00:00:00:09", true));
            }
            Map<String, Object> ready = new HashMap<>(Map.of("type", "Ready", "status", conflict ? "False" : "True"));
            ready.put("observedGeneration", vip.getMetadata().getGeneration());
            vip.setStatus(JSON.convertValue(
                    Map.of("revision", 1, "addresses", vip.getSpec().addresses(), "conditions", List.of(ready)),
                    VirtualIPStatus.class));
        }
    }
}
