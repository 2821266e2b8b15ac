package dev.quorumvip.agent.net.rest;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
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
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Serves the REST API on one address, with a virtual thread for each request. {@link HttpLimits} bounds what a single client
 * can use up. With TLS, the handshake is done on the request's thread, and counts as part of the time for the request to
 * arrive.
 */
public final class RestServer implements AutoCloseable {
    private static final int BACKLOG = 64;

    private static final Duration ENDING = Duration.ofMillis(250);

    private final InetSocketAddress bind;
    private final Router router;
    private final Optional<TlsIdentity> tls;
    private final Optional<LongPredicate> administrators;
    private final Duration handling;
    private final WriteTimeout writes;
    private final Duration ending;
    private final StreamLimiter streams = new StreamLimiter(HttpLimits.STREAMS);
    private @Nullable HttpServer server;
    private @Nullable ExecutorService executor;

    /**
     * The API of an agent.
     *
     * @param bind where to listen; with port 0 on any free port
     * @param metrics what {@code /metrics} shows
     * @param tls the server's certificate, and which clients it trusts. If it is empty, the server speaks HTTP
     * @param administrators without TLS, the local users who may make changes, by uid. If it is empty, every client may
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
                HttpLimits.HANDLING,
                HttpLimits.WRITING,
                ENDING);
    }

    /**
     * @param handling how long a handler may take
     * @param writing how long a client may take to read a response, or one write of a stream
     * @param ending how long {@link #close} waits for streams to write their end
     */
    RestServer(
            InetSocketAddress bind,
            Router router,
            Optional<TlsIdentity> tls,
            Optional<LongPredicate> administrators,
            Duration handling,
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

    /** Only probes and metrics, over HTTP and for everybody, for a program that is not an agent. */
    public static RestServer ofProbes(InetSocketAddress bind, Probes probes, PrometheusMeterRegistry metrics) {
        Router router = new Router();
        new ProbeRoutes(probes, metrics).addTo(router);
        return new RestServer(
                bind, router, Optional.empty(), Optional.empty(), HttpLimits.HANDLING, HttpLimits.WRITING, ENDING);
    }

    /** Begins to listen. It may be called once. */
    public synchronized void start() throws IOException {
        if (server != null) {
            throw new IllegalStateException("already started");
        }
        HttpLimits.apply(tls.isPresent());
        HttpServer listening = tls.isPresent() ? secured(tls.get()) : HttpServer.create(bind, BACKLOG);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        listening.setExecutor(threads);
        BrowserGuard browsers = new BrowserGuard(bind.getHostString());
        listening.createContext(
                "/",
                new Dispatcher(
                        router,
                        tls.<AccessPolicy>map(CertificateAccess::new)
                                .orElseGet(() -> new LocalUserAccess(administrators, browsers)),
                        browsers,
                        new CallLimiter("read", HttpLimits.CALLS, handling),
                        new CallLimiter("change", HttpLimits.CALLS, handling),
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

    /** The address on which it listens, with the actual port. */
    public synchronized InetSocketAddress address() {
        if (server == null) {
            throw new IllegalStateException("not listening");
        }
        return server.getAddress();
    }

    /** Stops listening, ends the streams, and interrupts other requests. It may be called more than once. */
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

    /** All routes of an agent. {@code heartbeat} is how often an event stream without events writes something. */
    static Router routes(ControlPlane plane, PrometheusMeterRegistry metrics, Duration heartbeat) {
        Router router = new Router();
        VipRequestValidator validator = new VipRequestValidator(plane::nodeAddresses);
        SharedReads shared = new SharedReads();
        new DqliteRoutes(plane, validator, shared).addTo(router);
        new V1Routes(plane, validator, shared).addTo(router);
        new RecoveryRoutes(plane.recovery()).addTo(router);
        new EventRoutes(plane, heartbeat).addTo(router);
        ProbeRoutes probes = new ProbeRoutes(plane, metrics);
        probes.addTo(router);
        probes.addHolderProbeTo(router, plane::holds);
        FileRoutes.addTo(router);
        return router;
    }
}
