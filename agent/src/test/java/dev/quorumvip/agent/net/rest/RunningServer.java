package dev.quorumvip.agent.net.rest;

import dev.quorumvip.agent.runtime.metrics.AgentMetrics;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/** A real server on a free loopback port, with a fake agent behind it. */
public final class RunningServer implements AutoCloseable {
    static {
        // The JDK's server reads this only once. It includes the TLS handshake, which is slow in a new process.
        System.setProperty("sun.net.httpserver.maxReqTime", "10");
    }

    static final Duration HEARTBEAT = Duration.ofMillis(200);

    /** For all limits that a test is not about. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    public final FakeControlPlane plane = new FakeControlPlane();
    private final RestServer server;
    private final Optional<SSLContext> secured;
    private final HttpClient client;

    public RunningServer() {
        this(PATIENCE, PATIENCE);
    }

    /**
     * @param handling how long a handler may take
     * @param writing how long a client may take to read a response
     */
    public RunningServer(Duration handling, Duration writing) {
        this(Optional.empty(), Optional.empty(), Optional.empty(), handling, writing);
    }

    /** With another control plane than the fake. */
    public RunningServer(ControlPlane other) {
        this(Optional.of(other), Optional.empty(), Optional.empty(), PATIENCE, PATIENCE);
    }

    /** With HTTPS. The requests of this class have the certificate of {@code caller}. */
    public RunningServer(TlsIdentity self, TlsIdentity caller) {
        this(self, caller, PATIENCE);
    }

    RunningServer(TlsIdentity self, TlsIdentity caller, Duration writing) {
        this(
                Optional.empty(),
                Optional.of(self),
                Optional.of(caller.context(caller.trusting(TlsRole.AGENT))),
                PATIENCE,
                writing);
    }

    private RunningServer(
            Optional<ControlPlane> other,
            Optional<TlsIdentity> tls,
            Optional<SSLContext> secured,
            Duration handling,
            Duration writing) {
        this.secured = secured;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(PATIENCE);
        secured.ifPresent(builder::sslContext);
        this.client = builder.build();
        PrometheusMeterRegistry registry = AgentMetrics.newRegistry();
        new AgentMetrics(registry, "1.2.3");
        server = new RestServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                RestServer.routes(other.orElse(plane), registry, HEARTBEAT),
                tls,
                Optional.empty(),
                () -> handling,
                writing,
                Duration.ofSeconds(10));
        try {
            server.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@code HOST:PORT}. */
    public String hostPort() {
        return "127.0.0.1:" + server.address().getPort();
    }

    HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    HttpResponse<String> put(String path, String body) throws Exception {
        return send("PUT", path, body);
    }

    HttpResponse<String> post(String path, String body) throws Exception {
        return send("POST", path, body);
    }

    HttpResponse<String> delete(String path) throws Exception {
        return send("DELETE", path, "");
    }

    HttpResponse<String> send(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create((secured.isPresent() ? "https://" : "http://") + hostPort() + path))
                .timeout(PATIENCE)
                .method(method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    /** Opens a connection for a client that misbehaves. */
    Socket connect() throws IOException {
        SocketFactory sockets =
                secured.<SocketFactory>map(SSLContext::getSocketFactory).orElse(SocketFactory.getDefault());
        return connect(sockets);
    }

    /** The same, but always without TLS. */
    Socket connectInClear() throws IOException {
        return connect(SocketFactory.getDefault());
    }

    private Socket connect(SocketFactory sockets) throws IOException {
        Socket socket = sockets.createSocket(
                InetAddress.getLoopbackAddress(), server.address().getPort());
        socket.setSoTimeout((int) PATIENCE.toMillis());
        return socket;
    }

    /** Stops the server, but not the client. */
    public void stop() {
        server.close();
    }

    @Override
    public void close() {
        client.close();
        stop();
    }
}
