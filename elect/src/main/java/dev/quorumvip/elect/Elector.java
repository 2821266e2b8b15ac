package dev.quorumvip.elect;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.net.rest.Probes;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.metrics.ElectMetrics;
import dev.quorumvip.api.Readiness;
import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.election.ElectionAction;
import dev.quorumvip.elect.election.ElectionEvent;
import dev.quorumvip.elect.election.ElectionMachine;
import dev.quorumvip.elect.election.ElectionRules;
import dev.quorumvip.elect.hold.VipHold;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Runs an election. One thread, the loop, owns the {@link ElectionMachine} and the VIP. */
final class Elector implements Probes, AutoCloseable {
    /** If the loop does nothing for longer, it is stuck. */
    private static final Duration ALIVE_WITHIN = Duration.ofSeconds(5);

    private static final Duration PULSE = Duration.ofSeconds(1);

    private final ConsulRequests requests;
    private final Duration heartbeat;
    private final MonotonicClock clock;
    private final ElectMetrics metrics;
    private final ElectionLog log;
    private final ElectionMachine machine;
    private final Optional<VipHold> vip;
    private final BiConsumer<String, Throwable> faults;
    private final ScheduledThreadPoolExecutor loop;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private @Nullable ScheduledFuture<?> wake;
    private @Nullable ScheduledFuture<?> tick;
    private volatile long pulse;
    private volatile boolean takesPart;
    private volatile boolean aborted;

    /**
     * @param vip the VIP to hold while this node leads, with {@code --bind}
     * @param faults is told about bugs, which end the program
     */
    Elector(
            ElectConfig config,
            ElectionRules rules,
            ConsulClient consul,
            SessionOpener opener,
            MonotonicClock clock,
            RandomGenerator random,
            Optional<VipHold> vip,
            ElectMetrics metrics,
            BiConsumer<String, Throwable> faults) {
        this.clock = clock;
        this.metrics = metrics;
        this.vip = vip;
        this.log = new ElectionLog(config);
        this.machine = new ElectionMachine(rules, random, clock.nanos());
        this.faults = faults;
        this.heartbeat = opener.heartbeat();
        this.loop = Threads.scheduler("elect");
        this.loop.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        this.loop.setRemoveOnCancelPolicy(true);
        this.loop.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        this.pulse = clock.nanos();
        this.requests = new ConsulRequests(config, rules, consul, opener, log, this::run, this::step, ended, faults);
    }

    void start() {
        tell(new ElectionEvent.Tick());
        every(PULSE, () -> pulse = clock.nanos());
        if (!heartbeat.isZero()) {
            // The loop sends these reports, so that they stop when the loop is stuck.
            every(heartbeat, requests::alive);
        }
        vip.ifPresent(held -> run(() -> {
            held.useTimer(delay -> tickAfter(held, delay));
            tickAfter(held, held.tick());
        }));
    }

    /** Releases the lock and ends the session. Any thread may call this. */
    void stop() {
        log.stopping();
        tell(new ElectionEvent.Stop());
    }

    /** Starts no more work on the loop, which would add a removed VIP again. Any thread may call this. */
    void abort() {
        aborted = true;
    }

    /** Completes when nothing is left to do: with true after {@link #stop}, or with false if the key is not a lock. */
    CompletableFuture<Boolean> ended() {
        return ended;
    }

    /** Any thread may call this. */
    void tell(ElectionEvent event) {
        run(() -> step(event));
    }

    /** Runs work on the loop. Any thread may call this. After {@link #close} it does nothing. */
    void run(Runnable work) {
        loop.execute(guarded(work));
    }

    private void every(Duration interval, Runnable work) {
        var unused = loop.scheduleWithFixedDelay(guarded(work), 0, interval.toNanos(), TimeUnit.NANOSECONDS);
    }

    private Runnable guarded(Runnable work) {
        return () -> {
            try {
                if (!aborted) {
                    work.run();
                }
            } catch (RuntimeException | Error e) {
                faults.accept("the elector's loop failed", e);
            }
        };
    }

    private void step(ElectionEvent event) {
        List<ElectionAction> actions = machine.step(event, clock.nanos());
        actions.forEach(this::act);
        takesPart = machine.takesPart();
        metrics.takesPart(takesPart);
    }

    private void act(ElectionAction action) {
        switch (action) {
            case ElectionAction.Open open -> requests.open();
            case ElectionAction.Renew(String session) -> requests.renew(session);
            case ElectionAction.Watch(String session, long index) -> requests.watch(session, index);
            case ElectionAction.Acquire(String session) -> requests.acquire(session);
            case ElectionAction.Prove(String session) -> requests.prove(session);
            case ElectionAction.Rewrite(String session) -> requests.rewrite(session);
            case ElectionAction.Lead(String session, long provenAt) -> {
                vip.ifPresent(held -> held.lead(provenAt));
                metrics.leads(true);
                log.acquired(session);
            }
            case ElectionAction.Extend(long provenAt) -> vip.ifPresent(held -> held.extend(provenAt));
            case ElectionAction.Resign(String why) -> {
                vip.ifPresent(held -> held.resign(why));
                metrics.leads(false);
                log.lost(why);
            }
            case ElectionAction.Release(String session, boolean previousIsOver) ->
                requests.release(session, previousIsOver);
            case ElectionAction.ReleaseAndEnd(String session, boolean previousIsOver) ->
                requests.releaseAndEnd(session, previousIsOver);
            case ElectionAction.End end -> requests.end();
            case ElectionAction.TellOpenFailed(ConsulException why, long retryNanos) -> {
                count(why);
                log.openFailed(why, Duration.ofNanos(retryNanos));
            }
            case ElectionAction.TellTrouble(String what, ConsulException why) -> {
                count(why);
                log.trouble(what, why);
            }
            case ElectionAction.TellConflict(long flags) -> log.conflict(flags);
            case ElectionAction.TellTooSlow slow -> log.tooSlow();
            case ElectionAction.TellHolder(String holder) -> log.holder(holder);
            case ElectionAction.WakeAt(long nanos) -> wakeAt(nanos);
        }
    }

    private void count(ConsulException why) {
        metrics.trouble(why.trouble().name().toLowerCase(Locale.ROOT));
    }

    private void wakeAt(long nanos) {
        if (wake != null) {
            wake.cancel(false);
        }
        long delay = Math.max(0, nanos - clock.nanos());
        wake = loop.schedule(guarded(() -> step(new ElectionEvent.Tick())), delay, TimeUnit.NANOSECONDS);
    }

    private void tickAfter(VipHold held, long delayNanos) {
        if (tick != null) {
            tick.cancel(false);
        }
        tick = loop.schedule(guarded(() -> tickAfter(held, held.tick())), delayNanos, TimeUnit.NANOSECONDS);
    }

    /** Seconds since the last successful renewal was sent, or NaN. */
    double sinceRenewal() {
        OptionalLong at = requests.renewedAt();
        return at.isEmpty() ? Double.NaN : (clock.nanos() - at.getAsLong()) / 1e9;
    }

    @Override
    public boolean live() {
        return clock.nanos() - pulse < ALIVE_WITHIN.toNanos();
    }

    @Override
    public Readiness ready() {
        return takesPart ? Readiness.yes() : Readiness.no(List.of("the elector has no confirmed Consul session"));
    }

    /** Removes the VIP from the interface, and ends the loop. */
    @Override
    public void close() {
        try {
            loop.submit(() -> vip.ifPresent(held -> held.resign("the elector ends")))
                    .get(2, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            faults.accept("the VIP could not be released", e);
        } finally {
            loop.shutdownNow();
        }
    }
}
