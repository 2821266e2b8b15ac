package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.tls.TlsIdentity;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Serves the REST API on one address, with a virtual thread for each request. {@link HttpLimits} bounds the resources that a
 * single client can use. With TLS, the handshake runs on the request's thread, and counts towards the request's read timeout.
 */
public final class RestServer implements AutoCloseable {
    private static final int BACKLOG = 64;

    private static final Duration ENDING = Duration.ofMillis(250);

    private final InetSocketAddress bind;
    private final Router router;
    private final Optional<TlsIdentity> tls;
    private final Optional<LongPredicate> administrators;
    private final Supplier<Duration> handling;
    private final WriteTimeout writes;
    private final Duration ending;
    private final StreamLimiter streams = new StreamLimiter(HttpLimits.STREAMS);
    private @Nullable HttpServer server;
    private @Nullable ExecutorService executor;

    /**
     * Creates the server for an agent's API.
     *
     * @param bind the listen address; port 0 selects a free port
     * @param metrics the registry that {@code /metrics} exposes
     * @param tls the server's certificate and the trusted clients. If empty, the server uses plain HTTP
     * @param administrators without TLS, the uids of the local users who may make changes. If empty, every client may
     */
    public RestServer(
            InetSocketAddress bind,
            ControlPlane plane,
            PrometheusMeterRegistry metrics,
            Optional<TlsIdentity> tls,
            Optional<LongPredicate> administrators) {
        this(
                bind,
                routes(plane, metrics, HttpLimits.HEARTBEAT),
                tls,
                administrators,
                () -> HttpLimits.HANDLING.plus(plane.slowDiskAllowance()),
                HttpLimits.WRITING,
                ENDING);
    }

    /**
     * @param handling how long a handler may take
     * @param writing how long a client may take to read a response, or one write of a stream
     * @param ending how long {@link #close} waits for streams to finish
     */
    RestServer(
            InetSocketAddress bind,
            Router router,
            Optional<TlsIdentity> tls,
            Optional<LongPredicate> administrators,
            Supplier<Duration> handling,
            Duration writing,
            Duration ending) {
        this.bind = bind;
        this.tls = tls;
        this.administrators = administrators;
        this.router = router;
        this.handling = handling;
        this.writes = new WriteTimeout(writing);
        this.ending = ending;
    }

    /** Creates a server with only probes and metrics, over unauthenticated HTTP, for a process that is not an agent. */
    public static RestServer ofProbes(InetSocketAddress bind, Probes probes, PrometheusMeterRegistry metrics) {
        Router router = new Router();
        new ProbeRoutes(probes, metrics).addTo(router);
        return new RestServer(
                bind,
                router,
                Optional.empty(),
                Optional.empty(),
                () -> HttpLimits.HANDLING,
                HttpLimits.WRITING,
                ENDING);
    }

    /** Starts listening. May be called only once. */
    public synchronized void start() throws IOException {
        if (server != null) {
            throw new IllegalStateException("already started");
        }
        HttpLimits.apply(tls.isPresent());
        HttpServer listening = tls.isPresent() ? secured(tls.get()) : HttpServer.create(bind, BACKLOG);
        ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Threads.task("rest").factory());
        listening.setExecutor(threads);
        BrowserGuard browsers = new BrowserGuard(bind.getHostString());
        listening.createContext(
                "/",
                new Dispatcher(
                        router,
                        tls.<AccessPolicy>map(CertificateAccess::new)
                                .orElseGet(() -> new LocalUserAccess(administrators, browsers)),
                        browsers,
                        new CallLimiter(CallLimiter.Kind.READ, HttpLimits.CALLS, handling),
                        new CallLimiter(CallLimiter.Kind.CHANGE, HttpLimits.CALLS, handling),
                        streams,
                        new BodyLimiter(HttpLimits.UNREAD_BYTES),
                        writes));
        listening.start();
        server = listening;
        executor = threads;
    }

    private HttpServer secured(TlsIdentity identity) throws IOException {
        // The handshake accepts clients of any role, or without a certificate. CertificateAccess decides for each
        // request.
        SSLContext context = identity.context(identity.trustingAll());
        HttpsServer listening = HttpsServer.create(bind, BACKLOG);
        listening.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = context.getDefaultSSLParameters();
                parameters.setProtocols(new String[] {TlsIdentity.PROTOCOL});
                parameters.setWantClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        return listening;
    }

    /** The listen address, with the actual port. */
    public synchronized InetSocketAddress address() {
        if (server == null) {
            throw new IllegalStateException("not listening");
        }
        return server.getAddress();
    }

    /** Stops listening, ends the streams, and interrupts other requests. Idempotent. */
    @Override
    public synchronized void close() {
        streams.close(ending);
        if (executor != null) {
            executor.shutdownNow();
            awaitEnd(executor);
        }
        if (server != null) {
            server.stop(0);
        }
        writes.close();
    }

    private static void awaitEnd(ExecutorService threads) {
        try {
            threads.awaitTermination(ENDING.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** All routes of an agent. {@code heartbeat} is the keep-alive interval of an idle event stream. */
    static Router routes(ControlPlane plane, PrometheusMeterRegistry metrics, Duration heartbeat) {
        Router router = new Router();
        VipRequestValidator validator = new VipRequestValidator(plane::nodeAddresses);
        SharedReads shared = new SharedReads();
        new DqliteRoutes(plane, validator, shared).addTo(router);
        new V1Routes(plane, validator, shared).addTo(router);
        new RecoveryRoutes(plane.recovery()).addTo(router);
        VerdictGauge.register(metrics, plane::status);
        new EventRoutes(plane, heartbeat, new SharedReads()).addTo(router);
        ProbeRoutes probes = new ProbeRoutes(plane, metrics);
        probes.addTo(router);
        probes.addHolderProbeTo(router, plane::holds);
        FileRoutes.addTo(router);
        return router;
    }
}
