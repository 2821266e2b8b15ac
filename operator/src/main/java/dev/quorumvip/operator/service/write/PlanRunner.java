package dev.quorumvip.operator.service.write;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.allocation.PoolUse;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPPoolStatus;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.events.EventPoster;
import dev.quorumvip.operator.events.Notice;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.service.observe.ResourceReader;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import dev.quorumvip.operator.service.observe.ServiceSnapshot;
import dev.quorumvip.operator.service.plan.Debouncer;
import dev.quorumvip.operator.service.plan.ServicePlanner;
import dev.quorumvip.operator.service.plan.ServiceStep;
import dev.quorumvip.operator.vip.ServiceKey;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what was planned: for each Service its steps, and for each pool its status. All of them at the same time, as far as the
 * API server is to be asked for that, and each with pauses of its own.
 */
public final class PlanRunner implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PlanRunner.class);

    /** Until what was overtaken by another's change is known, or there is a turn. */
    private static final Duration SOON = Duration.ofSeconds(1);

    /** Kubernetes forgets Events after an hour. */
    private static final Duration TELL_AGAIN = Duration.ofMinutes(30);

    /** Services are independent of each other, but the API server is not only ours. */
    private static final int WRITES_AT_ONCE = 8;

    /** Half of them for what failed the last time: the server may hang over each of those until it is given up. */
    private static final int RETRIES_AT_ONCE = 4;

    private static final Duration RETRYING = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final ServiceWrites writes;
    private final EventPoster poster;
    private final BooleanSupplier mandate;
    private final InstantSource wall;
    private final Consumer<VirtualIP> written;
    private final Runnable progress;
    private final WriteSchedule attempts;
    private final WrittenServices services;
    private final Semaphore turns = new Semaphore(WRITES_AT_ONCE);
    private final Semaphore retries = new Semaphore(RETRIES_AT_ONCE);
    private final Map<ServiceKey, Set<String>> complaints = new ConcurrentHashMap<>();
    private final Map<String, String> failures = new ConcurrentHashMap<>();
    private final VipEdits edits = new VipEdits();
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();

    /**
     * One that has done nothing yet.
     *
     * @param poster tells people
     * @param mandate whether no other replica can be leading
     * @param nanos a monotonic clock
     * @param written is given each VirtualIP as the API server has it after a write
     * @param progress is run whenever a Service or a pool has had its turn, by several threads
     */
    public PlanRunner(
            KubernetesClient client,
            ServicePolicy policy,
            EventPoster poster,
            BooleanSupplier mandate,
            LongSupplier nanos,
            InstantSource wall,
            Consumer<VirtualIP> written,
            Runnable progress) {
        this.client = client;
        this.writes = new ServiceWrites(client, policy);
        this.poster = poster;
        this.mandate = mandate;
        this.wall = wall;
        this.written = written;
        this.progress = progress;
        this.attempts = new WriteSchedule(nanos);
        this.services = new WrittenServices(nanos);
    }

    /** Returns when all was tried once; says when to look again if nothing changes. */
    public Duration run(ServicePlanner.Plan plan, ServiceSnapshot sight) throws InterruptedException {
        complaints.keySet().retainAll(plan.steps().keySet());
        attempts.forgetOld();
        services.forgetSeen(sight);
        edits.observe(plan, sight);
        List<Callable<Duration>> work = new ArrayList<>();
        plan.steps().forEach((key, steps) -> work.add(() -> inTurn(key.toString(), () -> carryOut(key, sight, steps))));
        plan.uses()
                .forEach((pool, use) -> work.add(() -> inTurn(
                        named(pool),
                        () -> tell(sight.pool(pool), use, plan.history().of(pool)))));
        Duration again = Debouncer.IDLE;
        for (Future<Duration> done : workers.invokeAll(work)) {
            try {
                again = Collections.min(List.of(again, done.get()));
            } catch (ExecutionException e) {
                // The others are to be served all the same.
                LOG.atError().setCause(e.getCause()).log("a Service or a pool could not be processed");
            }
        }
        return again;
    }

    @Override
    public void close() {
        workers.shutdownNow();
    }

    private static String named(String pool) {
        return "the VirtualIPPool " + pool;
    }

    /** One that failed the last time has its turn in another look if there are too many of them: the others wait for this one. */
    private Duration inTurn(String whose, Supplier<Duration> work) throws InterruptedException {
        if (!attempts.isFailing(whose)) {
            return inTurn(work);
        }
        if (!retries.tryAcquire(RETRYING.toNanos(), TimeUnit.NANOSECONDS)) {
            return SOON;
        }
        try {
            return inTurn(work);
        } finally {
            retries.release();
        }
    }

    /** A look can take long with a server that hangs, so the mandate may have ended meanwhile. */
    private Duration inTurn(Supplier<Duration> work) throws InterruptedException {
        turns.acquire();
        try {
            return mandate.getAsBoolean() ? work.get() : SOON;
        } finally {
            turns.release();
            progress.run();
        }
    }

    /**
     * One step after the other, up to the first that fails; the next look says what is still to be done. Answers with when that
     * is to be.
     */
    private Duration carryOut(ServiceKey key, ServiceSnapshot sight, List<ServiceStep> steps) {
        if (services.isStale(key)) {
            return SOON;
        }
        String version = sight.service(key)
                .map(service -> service.getMetadata().getResourceVersion())
                .orElse("");
        Duration pause = attempts.pause(key.toString(), steps, version);
        if (pause.isPositive()) {
            return pause;
        }
        boolean complains = false;
        for (ServiceStep step : steps) {
            try {
                carryOut(key, sight, step);
            } catch (KubernetesClientException e) {
                if (attempts.isFailing(key.toString()) && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    sight.service(key).ifPresent(service -> tell(service, failure(step, Reason.of(e))));
                }
                return failed(e, describe(step), key.toString(), steps, version);
            } catch (RuntimeException e) {
                sight.service(key).ifPresent(service -> tell(service, failure(step, e.toString())));
                throw e;
            }
            complains |= step instanceof ServiceStep.Tell tell && tell.warning();
        }
        failures.remove(key.toString());
        if (!complains) {
            complaints.remove(key);
            attempts.succeeded(key.toString(), steps);
        }
        return Debouncer.IDLE;
    }

    private static ServiceStep.Tell failure(ServiceStep step, String why) {
        return new ServiceStep.Tell(
                true,
                "RequestFailed",
                "the " + describe(step)
                        + " failed, and will be retried. Ask a cluster administrator to check that admission policies, quotas and RBAC allow"
                        + " it, and that the chart's CRDs are applied. The error: " + why);
    }

    private static String describe(ServiceStep step) {
        return switch (step) {
            case ServiceStep.Hold _, ServiceStep.Release _ -> "update of the Service's finalizers";
            case ServiceStep.Show _ -> "update of the Service's status";
            case ServiceStep.Remember _ -> "update of the Service's annotations";
            case ServiceStep.Create _ -> "creation of the VirtualIP";
            case ServiceStep.Change _, ServiceStep.RecordSharing _ -> "update of the VirtualIP";
            case ServiceStep.Delete _, ServiceStep.Collect _ -> "deletion of the VirtualIP";
            case ServiceStep.Tell _ -> "creation of an Event";
        };
    }

    /** Tells people, and answers with when to look again. */
    private Duration failed(KubernetesClientException e, String step, String whose, Object what, String version) {
        if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
            // What is to be done is decided anew as soon as the other's change is known.
            return SOON;
        }
        String why = Reason.of(e);
        boolean overtaken = e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
        boolean closing = Thread.currentThread().isInterrupted();
        if (!overtaken && !closing && !why.equals(failures.put(whose, why))) {
            LOG.atWarn()
                    .addKeyValue("of", whose)
                    .addKeyValue("wanted", step)
                    .addKeyValue("reason", why)
                    .log("a request to the API server failed; trying again");
        }
        return attempts.failed(whose, what, version);
    }

    private void carryOut(ServiceKey key, ServiceSnapshot sight, ServiceStep step) {
        Optional<Service> service = sight.service(key);
        switch (step) {
            case ServiceStep.Hold() -> services.add(writes.hold(service.orElseThrow(), true));
            case ServiceStep.Release() -> services.add(writes.hold(service.orElseThrow(), false));
            case ServiceStep.Show(List<String> addresses) ->
                services.add(writes.show(service.orElseThrow(), addresses));
            case ServiceStep.Create(ServiceKey owner, List<String> pools, VirtualIPSpec spec, String sharedBy) ->
                written.accept(edits.written(writes.create(owner, pools, spec, sharedBy)));
            case ServiceStep.Change(String vip, List<String> pools, VirtualIPSpec spec) ->
                change(service, sight.vip(vip).orElseThrow(), pools, spec);
            case ServiceStep.RecordSharing(String vip, String sharedBy) ->
                written.accept(writes.recordSharing(sight.vip(vip).orElseThrow(), sharedBy));
            case ServiceStep.Remember(List<String> addresses) ->
                services.add(writes.remember(service.orElseThrow(), addresses));
            case ServiceStep.Delete(String vip) -> delete(key, sight, vip, "deleting the Service's VirtualIP");
            case ServiceStep.Collect(String vip) -> {
                if (!writes.isOurs(key)) {
                    delete(key, sight, vip, "deleting a VirtualIP whose Service no longer exists");
                }
            }
            case ServiceStep.Tell tell -> service.ifPresent(about -> tell(about, tell));
        }
    }

    private void change(Optional<Service> service, VirtualIP vip, List<String> pools, VirtualIPSpec spec) {
        Optional<Notice> reverted = edits.reversal(vip, wall.instant());
        written.accept(edits.written(writes.change(vip, pools, spec)));
        reverted.ifPresent(notice -> {
            poster.tell(notice);
            service.ifPresent(about -> poster.tell(about, notice));
        });
    }

    private void delete(ServiceKey key, ServiceSnapshot sight, String vip, String why) {
        writes.delete(sight.vip(vip).orElseThrow());
        LOG.atInfo().addKeyValue("service", key).addKeyValue("vip", vip).log(why);
    }

    /** What is wrong is told once, and again while it lasts; by the same name, so that another operator does not repeat it. */
    public void tell(Service service, ServiceStep.Tell tell) {
        Instant now = wall.instant();
        String period = "/" + now.getEpochSecond() / TELL_AGAIN.toSeconds();
        String key = tell.note() + (tell.warning() ? period : "/" + now);
        if (tell.warning()) {
            Set<String> posted = complaints.computeIfAbsent(ResourceReader.key(service), first -> new HashSet<>());
            posted.removeIf(earlier -> !earlier.endsWith(period));
            if (!posted.add(key)) {
                return;
            }
        }
        poster.tell(
                service,
                new Notice(
                        service.getMetadata().getName(),
                        key,
                        tell.warning(),
                        tell.reason(),
                        "AssignAddress",
                        tell.note(),
                        now));
    }

    private Duration tell(VirtualIPPool pool, PoolUse use, List<Address> used) {
        VirtualIPPoolStatus status = PoolStatuses.of(pool, ResourceReader.of(pool), use, used, wall.instant());
        if (status.equals(pool.getStatus())) {
            return Debouncer.IDLE;
        }
        String what = named(pool.getMetadata().getName());
        String version = pool.getMetadata().getResourceVersion();
        Duration pause = attempts.pause(what, use, version);
        if (pause.isPositive()) {
            return pause;
        }
        VirtualIPPool now = new VirtualIPPool();
        now.setMetadata(pool.getMetadata());
        now.setSpec(pool.getSpec());
        now.setStatus(status);
        try {
            client.resource(now).updateStatus();
            failures.remove(what);
            return Debouncer.IDLE;
        } catch (KubernetesClientException e) {
            return failed(e, "update of the pool's status", what, use, version);
        }
    }
}
