package dev.quorumvip.operator.service;

import dev.quorumvip.allocation.AddressHistory;
import dev.quorumvip.allocation.PoolUse;
import dev.quorumvip.allocation.Refusal;
import dev.quorumvip.client.AgentCallException;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.quorum.QuorumView;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.service.observe.ConflictHistory;
import dev.quorumvip.operator.service.observe.EgressSources;
import dev.quorumvip.operator.service.observe.EndpointNodes;
import dev.quorumvip.operator.service.observe.ExternalAddresses;
import dev.quorumvip.operator.service.observe.NodeView;
import dev.quorumvip.operator.service.observe.Observation;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServiceInformers;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.service.plan.Debouncer;
import dev.quorumvip.operator.service.plan.OutageWarnings;
import dev.quorumvip.operator.service.plan.RestoreGuard;
import dev.quorumvip.operator.service.plan.ServicePlanner;
import dev.quorumvip.operator.service.plan.ServiceStep;
import dev.quorumvip.operator.service.plan.SettingWarnings;
import dev.quorumvip.operator.service.plan.SharingNotices;
import dev.quorumvip.operator.service.plan.TemplateGuard;
import dev.quorumvip.operator.service.write.PlanRunner;
import dev.quorumvip.operator.service.write.ServiceWrites;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Assigns addresses to Services. After a change, it reads the current state, gets a plan from {@link ServicePlanner},
 * and executes it with {@link PlanRunner}. All Services are reconciled together, so 500 new Services need one pass, and
 * no two get the same address.
 *
 * <p>A pass begins only when the informers have seen the previous pass's writes. The VirtualIPs are the only record of
 * allocations, so the address of a missing one would be allocated again.
 */
public final class ServiceController extends Loop {
    /**
     * The delay for batching changes. It also ensures that a pool is known when a Service that was applied with it is
     * reconciled.
     */
    private static final Duration GATHERING = Duration.ofMillis(100);

    /** The delay before a retry. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private static final Duration COMES_BACK_WITHIN = Duration.ofSeconds(2);
    private static final Duration GRAIN = Duration.ofMillis(5);

    private final ServicePolicy policy;
    private final ServiceInformers informers;
    private final ServiceWrites writes;
    private final MultiGauge free;
    private final Semaphore news = new Semaphore(1);
    private final Queue<VirtualIP> written = new ConcurrentLinkedQueue<>();
    private final Supplier<ExternalAddresses> surroundings;
    private final Supplier<List<String>> inside;
    private final BooleanSupplier mandate;
    private final PlanRunner runner;
    private final ConflictHistory strangers = new ConflictHistory();
    private final RestoreGuard backups = new RestoreGuard();
    private final ClassHints hints;
    private final VipUsers users;
    private final Supplier<Set<String>> withoutNetwork;
    private final InstantSource wall;
    private final Supplier<QuorumView> view;
    private final AgentSwitchboard agents;
    private final EndpointNodes endpoints;
    private final CheckExpediter expediter;
    private final Debouncer patience;
    private final OutageWarnings outages;
    private AddressHistory history = AddressHistory.NONE;
    private boolean watching;
    private Duration wait = Debouncer.IDLE;

    /**
     * Creates a controller without starting it.
     *
     * @param poster posts Events
     * @param view the agents' state
     * @param surroundings the addresses that nodes and other VIPs use
     * @param inside the networks that are exempt from egress NAT, the most important first
     * @param withoutNetwork the nodes that have the condition NetworkUnavailable
     * @param mandate whether no other replica can be leading
     * @param nanos a monotonic clock
     */
    public ServiceController(
            KubernetesClient client,
            ServicePolicy policy,
            EventPoster poster,
            Supplier<QuorumView> view,
            AgentSwitchboard agents,
            Supplier<ExternalAddresses> surroundings,
            Supplier<List<String>> inside,
            Supplier<Set<String>> withoutNetwork,
            BooleanSupplier mandate,
            LongSupplier nanos,
            InstantSource wall,
            MeterRegistry metrics) {
        super("service-keeper", nanos);
        this.policy = policy;
        this.surroundings = surroundings;
        this.inside = inside;
        this.wall = wall;
        this.hints = new ClassHints(poster);
        this.mandate = mandate;
        this.free = MultiGauge.builder("quorumvip.operator.pool.free.addresses")
                .description("Number of free addresses in a VirtualIPPool")
                .register(metrics);
        this.writes = new ServiceWrites(client, policy);
        this.runner = new PlanRunner(client, policy, poster, mandate, nanos, wall, written::add, this::progressed);
        this.view = view;
        this.agents = agents;
        this.patience = new Debouncer(nanos);
        this.outages = new OutageWarnings(patience);
        this.expediter = new CheckExpediter(this::agentOn);
        this.endpoints = new EndpointNodes(client, wall.instant(), this::endpointsChanged);
        this.informers = new ServiceInformers(client, policy, endpoints, news::release);
        this.users = new VipUsers(poster);
        this.withoutNetwork = withoutNetwork;
        poster.copyTo(notice -> {
            if (users.offer(notice)) {
                news.release();
            }
        });
    }

    /** Starts a pass soon, after a change that none of the controller's informers reports. */
    public void wake() {
        news.release();
    }

    private void endpointsChanged(ServiceKey service, String node) {
        users.localVip(service).ifPresent(vip -> expediter.expedite(vip, node));
    }

    private Optional<AgentApi> agentOn(String node) {
        return view.get().agents().stream()
                .filter(sight ->
                        sight.agent().node().equals(node) && sight.standing().isPresent())
                .findFirst()
                .map(sight -> agents.to(sight.agent()));
    }

    private Map<String, List<String>> subnetsOf(String node) {
        progressed();
        Optional<AgentApi> agent = agentOn(node);
        try {
            return agent.isPresent() ? agent.get().subnets() : Map.of();
        } catch (AgentCallException e) {
            return Map.of();
        }
    }

    @Override
    public void close() {
        super.close();
        runner.close();
        informers.close();
        expediter.close();
        // Clears the gauge, because another replica may report it next.
        free.register(List.of(), true);
    }

    @Override
    protected void turn() throws InterruptedException {
        if (!watching) {
            watching = true;
            informers.start();
        }
        news.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS);
        Thread.sleep(GATHERING);
        news.drainPermits();
        if (!mandate.getAsBoolean()) {
            wait = SOON;
        } else if (!informers.upToDate()) {
            warnPendingServices();
            wait = SOON;
        } else if (!hasAllComeBack()) {
            wait = Duration.ZERO;
        } else {
            wait = look();
        }
    }

    /** While an informer fails, no Service gets an address. */
    private void warnPendingServices() {
        if (patience.lasts("informers") && !informers.failure().isEmpty()) {
            ServiceStep.Tell warning = new ServiceStep.Tell(
                    true,
                    "RequestFailed",
                    "the operator cannot watch VirtualIPPools, VirtualIPs, EndpointSlices or Namespaces, so it assigns no addresses."
                            + " Ask a cluster administrator to apply the chart's CRDs and RBAC rules. The error: "
                            + informers.failure());
            informers.sight().services().values().stream()
                    .filter(service -> ResourceReader.ingress(service).isEmpty())
                    .forEach(service -> runner.tell(service, warning));
        }
        patience.endPass();
    }

    /**
     * Waits briefly until the informer has seen every written VirtualIP. Returns false on a timeout, for example
     * without an API server. A stale Service delays only its own steps ({@code WrittenServices}), and a write to a
     * stale pool is refused.
     */
    private boolean hasAllComeBack() throws InterruptedException {
        long begun = nanos.getAsLong();
        for (VirtualIP vip = written.peek(); vip != null; vip = written.peek()) {
            while (!informers.hasSeen(vip)) {
                Thread.sleep(GRAIN);
                if (nanos.getAsLong() - begun > COMES_BACK_WITHIN.toNanos()) {
                    if (isGone(vip)) {
                        break;
                    }
                    return false;
                }
            }
            written.remove();
        }
        return true;
    }

    private boolean isGone(VirtualIP vip) {
        try {
            return writes.isGone(vip);
        } catch (KubernetesClientException e) {
            return false;
        }
    }

    /** Reconciles all Services. Returns the delay until the next pass if nothing changes. */
    private Duration look() throws InterruptedException {
        ServiceSnapshot sight = informers.sight();
        ExternalAddresses around = strangers.judged(surroundings.get(), nanos.getAsLong());
        Observation observed = Observation.of(sight, policy);
        Map<String, Map<String, List<String>>> subnets = new HashMap<>();
        NodeView nodes = new NodeView(
                view.get(),
                endpoints::of,
                withoutNetwork.get(),
                node -> subnets.computeIfAbsent(node, this::subnetsOf));
        sight.pools().forEach((name, pool) -> history = history.restoring(name, ResourceReader.usedAddresses(pool)));
        ServicePlanner.Plan plan = ServicePlanner.plan(
                observed,
                around,
                policy,
                EgressSources.of(informers.slices(), inside.get()),
                history,
                new TemplateGuard(nodes, patience));
        users.update(plan.services(), sight);
        history = plan.history();
        free.register(rows(plan.uses()), true);
        ServicePlanner.Plan amended = backups.amend(plan, plan.services(), sight, wall.instant());
        amended = outages.amend(amended, plan.services(), sight, nodes);
        amended = SettingWarnings.amend(amended, observed, sight, nodes);
        amended = SharingNotices.amend(amended, observed, nodes);
        Duration again = Collections.min(List.of(patience.endPass(), runner.run(amended, sight)));
        boolean hintsDue = hints.post(informers.unserved(), wall.instant());
        // Only a later pass can tell whether a conflict persists.
        boolean passing = around.conflicts().values().stream().anyMatch(conflict -> !conflict.stays());
        // An exchange continues when the agents have deleted a VIP, which no informer reports.
        boolean exchanging = plan.steps().values().stream()
                .flatMap(List::stream)
                .anyMatch(step ->
                        step instanceof ServiceStep.Tell tell && tell.reason().equals(Refusal.EXCHANGING.reason()));
        return (passing || hintsDue || exchanging) && again.compareTo(SOON) > 0 ? SOON : again;
    }

    private static List<MultiGauge.Row<?>> rows(Map<String, PoolUse> uses) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        uses.forEach((pool, use) -> use.free()
                .forEach((family, count) ->
                        rows.add(MultiGauge.Row.of(Tags.of("pool", pool, "family", family.toString()), count))));
        return rows;
    }
}
