package dev.quorumvip.elect;

import dev.quorumvip.agent.linux.clock.MonotonicRawClock;
import dev.quorumvip.agent.model.AgentVersion;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.net.rest.RestServer;
import dev.quorumvip.agent.runtime.CloseStack;
import dev.quorumvip.agent.runtime.StopHook;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.agent.runtime.metrics.ElectMetrics;
import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.HttpConsulPort;
import dev.quorumvip.elect.election.ElectionEvent;
import dev.quorumvip.elect.election.ElectionRules;
import dev.quorumvip.elect.hold.VipHold;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs an elector in this process until SIGTERM, SIGINT or a fault. */
public final class ElectLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(ElectLifecycle.class);

    /** How long shutdown waits for the lock to be released. The whole shutdown may take five seconds. */
    private static final Duration RELEASE = Duration.ofMillis(4_500);

    /** The maximum timeout for a request to one Consul agent. */
    private static final Duration LONGEST_ANSWER = Duration.ofMillis(2_500);

    private static final int FAILED = 1;

    private final ElectConfig config;
    private final IntConsumer halt;
    private final CloseStack resources = new CloseStack();
    private final AtomicReference<@Nullable Elector> running = new AtomicReference<>();
    private final AtomicReference<@Nullable BoundVip> boundVip = new AtomicReference<>();

    private ElectLifecycle(ElectConfig config, IntConsumer halt) {
        this.config = config;
        this.halt = halt;
    }

    /**
     * Runs in the foreground. After a signal, the process exits with status 0.
     *
     * @param halt exits the process without running shutdown hooks
     * @return the exit status if the elector could not start or has failed. The reason has been logged
     */
    public static int run(ElectConfig config, IntConsumer halt) {
        ElectLifecycle process = new ElectLifecycle(config, halt);
        return new StopHook(process::stop, halt).run(process::run, process.resources::close);
    }

    private int run() {
        // There is no status to report a failed task in, so it is only logged.
        resources.add(Threads.supervise(this::fault, (thread, cause) -> {}));
        try {
            if (start().ended().get()) {
                return 0;
            }
        } catch (ElectStartException e) {
            LOG.atError().addKeyValue("reason", e.getMessage()).log("the elector cannot start");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            LOG.atError().setCause(e).log("stopping the elector because of an unexpected error");
        }
        return FAILED;
    }

    private Elector start() throws ElectStartException {
        MonotonicRawClock clock = new MonotonicRawClock();
        SecureRandom random = new SecureRandom();
        PrometheusMeterRegistry registry = AgentMetrics.newRegistry();
        ElectMetrics metrics = new ElectMetrics(registry, AgentVersion.text(), this::sinceRenewal);
        HttpConsulPort port =
                resources.add(new HttpConsulPort(config.endpoints(), config.token(), config.auth(), config.tls()));
        Duration answer = config.ttl().dividedBy(4);
        ConsulClient consul = new ConsulClient(
                port,
                clock,
                config.key(),
                config.tenancy(),
                answer.compareTo(LONGEST_ANSWER) < 0 ? answer : LONGEST_ANSWER);
        SessionOpener opener =
                new SessionOpener(consul, config, LocalHost::of, HexFormat.of().toHexDigits(random.nextLong()));
        ElectionRules rules = ElectionRules.keyOnly(config.hostname(), config.ttl());
        @Nullable BoundVip vip = null;
        if (config.bind().isPresent()) {
            vip = resources.add(new BoundVip(config, config.bind().get(), clock, new VipListener(metrics)));
            boundVip.set(vip);
            rules = ElectionRules.holdingVip(
                    config.hostname(),
                    config.ttl(),
                    vip.timing().lease().leaseDuration(),
                    vip.timing().plan().bindWindow(),
                    config.lockDelay());
        }
        Optional<VipHold> hold = Optional.ofNullable(vip).map(BoundVip::hold);
        Elector elector =
                resources.add(new Elector(config, rules, consul, opener, clock, random, hold, metrics, this::fault));
        running.set(elector);
        if (vip != null) {
            vip.listen(elector::run);
        }
        if (config.bindHttp().isPresent()) {
            try {
                resources
                        .add(RestServer.ofProbes(config.bindHttp().get().resolve(), elector, registry))
                        .start();
            } catch (IOException e) {
                throw new ElectStartException(
                        "cannot listen on --bind-http " + config.bindHttp().get() + ": " + e.getMessage(), e);
            }
        }
        LOG.atInfo()
                .addKeyValue("key", config.key())
                .addKeyValue("hostname", config.hostname())
                .addKeyValue("endpoints", CommaList.of(config.endpoints()))
                .addKeyValue("check", config.checkId().orElse(""))
                .addKeyValue("ttl_ms", config.ttl().toMillis())
                .addKeyValue("lock_delay_ms", config.lockDelay().toMillis())
                .log("the elector starts");
        elector.start();
        return elector;
    }

    private double sinceRenewal() {
        Elector elector = running.get();
        return elector == null ? Double.NaN : elector.sinceRenewal();
    }

    private void stop() {
        Elector elector = running.get();
        if (elector != null) {
            elector.stop();
            try {
                elector.ended().get(RELEASE.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                LOG.warn("Consul did not answer in time. The session will end when its TTL expires");
            }
        }
        resources.close();
    }

    /** Removes the VIP and exits. The service manager should restart the process. */
    private void fault(String what, Throwable cause) {
        Elector elector = running.get();
        if (elector != null) {
            elector.abort();
        }
        BoundVip vip = boundVip.get();
        if (vip != null) {
            Threads.attempt(vip::abandon);
        }
        LOG.atError().setCause(cause).log(what);
        halt.accept(FAILED);
    }

    /** Forwards the VIP's state changes. Called on the elector's thread. */
    private final class VipListener implements VipHold.Listener {
        private final ElectMetrics metrics;

        VipListener(ElectMetrics metrics) {
            this.metrics = metrics;
        }

        @Override
        public void bound(boolean bound) {
            metrics.bound(bound);
        }

        @Override
        public void able(boolean able, String why) {
            tell(new ElectionEvent.Able(able, why));
        }

        @Override
        public void cannotHold(String why) {
            LOG.atWarn().addKeyValue("reason", why).log("this node cannot hold the VIP: releasing the lock");
            tell(new ElectionEvent.CannotHold(why));
        }

        @Override
        public void fault(String what, Exception cause) {
            ElectLifecycle.this.fault(what, cause);
        }

        /** Queues an event, which the elector handles after the current one. */
        private void tell(ElectionEvent event) {
            Elector elector = running.get();
            if (elector != null) {
                elector.tell(event);
            }
        }
    }
}
