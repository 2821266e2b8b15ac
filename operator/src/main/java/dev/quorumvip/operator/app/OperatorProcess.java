package dev.quorumvip.operator.app;

import dev.quorumvip.client.ClientTls;
import dev.quorumvip.operator.leadership.Leadership;
import dev.quorumvip.operator.leadership.Term;
import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.operator.secrets.SecretKeeper;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One replica of the operator: a Kubernetes client, the probes, and a {@link ReconcilingTerm} while it leads. */
public final class OperatorProcess {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorProcess.class);

    private static final String LEASE = "quorum-vip-operator";

    /** The initial backoff. It doubles up to 32 times this value, so a server that is back is noticed within 2 s. */
    private static final int WATCH_AGAIN_MILLIS = 50;

    private static final int REQUEST_MILLIS = 5_000;

    /**
     * The ping interval of the watch connections. Without pings, a silently dropped connection (behind a load balancer,
     * or after a power failure) would go unnoticed for minutes. It is closed after two intervals, which leaves time to
     * renew the Lease on another connection.
     */
    private static final int PING_MILLIS = 3_000;

    /** The operator cannot start. */
    public static final class StartException extends Exception {
        private static final long serialVersionUID = 1L;

        StartException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private final OperatorSettings settings;
    private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final CountDownLatch stopped = new CountDownLatch(1);

    /** The shutdown actions of the started components, in reverse order. */
    private final Deque<Runnable> ends = new ArrayDeque<>();

    private volatile @Nullable Leadership leadership;
    private volatile @Nullable Term alone;
    private volatile @Nullable SecretKeeper secrets;

    public OperatorProcess(OperatorSettings settings) {
        this.settings = settings;
    }

    public synchronized void start() throws StartException {
        new JvmMemoryMetrics().bindTo(metrics);
        new JvmGcMetrics().bindTo(metrics);
        new JvmThreadMetrics().bindTo(metrics);
        new ProcessorMetrics().bindTo(metrics);
        KubernetesClient kubernetes = kubernetes();
        ends.push(kubernetes::close);
        SecretKeeper keeper = new SecretKeeper(
                kubernetes,
                settings.namespace(),
                settings.secrets(),
                settings.tlsValidity(),
                InstantSource.system(),
                System::nanoTime);
        Optional<ClientTls> identity = Optional.empty();
        if (settings.tls().isPresent()) {
            try {
                AgentTls tls = new AgentTls(identity(settings.tls().get(), keeper), metrics);
                ends.push(tls::close);
                identity = Optional.of(tls.client());
            } catch (TlsFilesException e) {
                throw new StartException(String.valueOf(e.getMessage()), e);
            }
        }
        if (!settings.secrets().none()) {
            keeper.start();
            secrets = keeper;
            ends.push(keeper::close);
        }
        Optional<ClientTls> shown = identity;
        ProbeServer server;
        try {
            server = new ProbeServer(settings.httpPort(), this::notLive, this::notReady, metrics);
        } catch (IOException e) {
            throw new StartException("cannot listen on port " + settings.httpPort() + ": " + e.getMessage(), e);
        }
        ends.push(server::close);
        WarmUp.begin(kubernetes, shown, server.port());
        if (settings.leaderElection()) {
            Leadership contending = new Leadership(
                    kubernetes,
                    settings.namespace(),
                    LEASE,
                    settings.identity(),
                    mandate -> new ReconcilingTerm(kubernetes, settings, shown, metrics, keeper::causes, mandate),
                    System::nanoTime);
            contending.start();
            leadership = contending;
            ends.push(contending::close);
        } else {
            Term term = new ReconcilingTerm(kubernetes, settings, shown, metrics, keeper::causes, () -> true);
            term.start();
            alone = term;
            ends.push(term::shutDown);
        }
        LOG.atInfo()
                .addKeyValue("namespace", settings.namespace())
                .addKeyValue("identity", settings.identity())
                .addKeyValue("http_port", server.port())
                .log("operator started");
    }

    /** If the Pod is older than its Secret, the Secret is not mounted for a while. */
    private TlsFiles identity(TlsFiles mounted, SecretKeeper keeper) throws StartException {
        if (settings.secrets().tls().isEmpty() || Files.exists(mounted.certificate())) {
            return mounted;
        }
        try {
            return keeper.files();
        } catch (KubernetesClientException | IOException e) {
            throw new StartException("the operator's certificate is missing and cannot be created: " + Reason.of(e), e);
        }
    }

    /** A client for the service account, or for KUBECONFIG. */
    public static KubernetesClient connect() {
        Config config = new ConfigBuilder(Config.autoConfigure(null))
                .withWatchReconnectInterval(WATCH_AGAIN_MILLIS)
                .withWebsocketPingInterval(PING_MILLIS)
                .withRequestTimeout(REQUEST_MILLIS)
                .withConnectionTimeout(REQUEST_MILLIS)
                .withRequestRetryBackoffLimit(0)
                .build();
        return new KubernetesClientBuilder().withConfig(config).build();
    }

    private KubernetesClient kubernetes() throws StartException {
        try {
            return connect();
        } catch (RuntimeException e) {
            // Fabric8 propagates its parsers' exceptions.
            throw new StartException(
                    "cannot use the Kubernetes API (check the service account or KUBECONFIG): " + Reason.of(e), e);
        }
    }

    /** Stops all components. Returns false if they were already stopped. */
    public synchronized boolean stop() {
        if (stopped.getCount() == 0) {
            return false;
        }
        LOG.info("operator stopping");
        ends.forEach(Runnable::run);
        stopped.countDown();
        return true;
    }

    public void awaitStop() throws InterruptedException {
        stopped.await();
    }

    private Optional<String> notLive() {
        Leadership contending = leadership;
        Term acting = alone;
        SecretKeeper keeper = secrets;
        if ((acting != null && !acting.live()) || (keeper != null && !keeper.live())) {
            return Optional.of("the operator has stopped reconciling");
        }
        return contending == null ? Optional.empty() : contending.trouble();
    }

    /** A standby replica is ready too. */
    private Optional<String> notReady() {
        return leadership == null && alone == null ? Optional.of("the operator is starting") : Optional.empty();
    }

    /** How long a call to an agent may take. */
    public static final Duration AGENT_CALL = Duration.ofSeconds(4);
}
