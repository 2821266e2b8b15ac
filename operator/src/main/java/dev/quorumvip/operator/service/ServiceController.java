package dev.quorumvip.operator.service;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.allocation.PoolUse;
import dev.quorumvip.operator.allocation.Refusal;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.loops.Loop;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Gives Services their addresses: after a change it reads all that there is, asks {@link ServicePlanner} what to do, and has
 * {@link PlanRunner} do it. All Services are looked at together, so that 500 new ones are one look and not 500, and no two can
 * be given the same address.
 *
 * <p>A look begins only when what the last one wrote has come back from the API server: the VirtualIPs are the only record of
 * who has which address, and one that is missing would be given away again.
 */
public final class ServiceController extends Loop {
    /**
     * Changes that come together are looked at together, and a pool that was applied with its first Service is known when that
     * is looked at.
     */
    private static final Duration GATHERING = Duration.ofMillis(100);

    /** Until it may be possible to look. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private static final Duration COMES_BACK_WITHIN = Duration.ofSeconds(2);
    private static final Duration GRAIN = Duration.ofMillis(5);

    private final ServicePolicy policy;
    private final ServiceInformers informers;
    private final ServiceWrites writes;
    private final MultiGauge free;
    private final Semaphore news = new Semaphore(1);
    private final Queue<VirtualIP> written = new ConcurrentLinkedQueue<>();
    private final Supplier<Surroundings> surroundings;
    private final Supplier<List<String>> inside;
    private final BooleanSupplier mandate;
    private final PlanRunner runner;
    private final Strangers strangers = new Strangers();
    private final Backups backups = new Backups();
    private final ClassHints hints;
    private final InstantSource wall;
    private boolean watching;
    private Duration wait = PlanRunner.WITHOUT_CHANGE;

    /**
     * A keeper that does nothing yet.
     *
     * @param poster tells people
     * @param surroundings what else has addresses
     * @param inside networks to which Pods never leave with a Service's address, the most important first
     * @param mandate whether no other replica can be leading
     * @param nanos a monotonic clock
     */
    public ServiceController(
            KubernetesClient client,
            ServicePolicy policy,
            EventPoster poster,
            Supplier<Surroundings> surroundings,
            Supplier<List<String>> inside,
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
        this.informers = new ServiceInformers(client, policy, news::release);
    }

    @Override
    public void close() {
        super.close();
        runner.close();
        informers.close();
        // The next one to tell may be another replica.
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
        if (!informers.upToDate() || !mandate.getAsBoolean()) {
            wait = SOON;
        } else if (!hasAllComeBack()) {
            wait = Duration.ZERO;
        } else {
            wait = look();
        }
    }

    /**
     * Waits a moment until the informer knows of every VirtualIP that was written; false while it does not, as without an API
     * server. A Service or a pool that is not known as it is now does no harm: what is written to it once too often changes
     * nothing, or is refused.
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

    /** Looks at everything, and has done what is to be done; says when to look again if nothing changes. */
    private Duration look() throws InterruptedException {
        ServiceSnapshot sight = informers.sight();
        Surroundings around = strangers.judged(surroundings.get(), nanos.getAsLong());
        ServicePlanner.Plan plan = ServicePlanner.plan(
                sight.services().values().stream()
                        .map(service -> Facts.of(
                                service, policy.isWanted(service), sight.vips().keySet()))
                        .toList(),
                sight.pools().values().stream().map(Facts::of).toList(),
                sight.vips().values().stream().map(Facts::of).toList(),
                around,
                policy,
                EgressFacts.of(informers.slices(), inside.get()));
        free.register(rows(plan.uses()), true);
        Duration again = runner.run(backups.amend(plan, sight, wall.instant()), sight);
        boolean hintsDue = hints.post(informers.unserved(), wall.instant());
        // Whether a conflict stays is known only when it is looked at again.
        boolean passing = around.conflicts().values().stream().anyMatch(conflict -> !conflict.stays());
        // An exchange goes on when the agents have forgotten a VIP, which no informer reports.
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
