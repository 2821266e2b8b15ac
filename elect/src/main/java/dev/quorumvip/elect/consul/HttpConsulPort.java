package dev.quorumvip.elect.consul;

import dev.quorumvip.agent.runtime.FileErrors;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.elect.config.ConsulTlsFiles;
import dev.quorumvip.elect.config.ElectConfig.BasicAuth;
import dev.quorumvip.elect.config.TokenSource;
import dev.quorumvip.log.RootCause;
import dev.quorumvip.tls.PemContext;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Uses the JDK's HTTP client. Certificates are read again after TLS has failed, and the token for each request. */
public final class HttpConsulPort implements ConsulPort, AutoCloseable {
    private static final int MOST_BODY_BYTES = 3 << 20;

    private static final Duration CONNECTING = Duration.ofSeconds(2);

    private final List<URI> endpoints;
    private final TokenSource token;
    private final Optional<BasicAuth> auth;
    private final ConsulTlsFiles tls;
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Threads.task("consul-http").factory());
    private final Map<String, HttpClient> clients = new HashMap<>();

    /** @param auth for a proxy in front of Consul */
    public HttpConsulPort(List<URI> endpoints, TokenSource token, Optional<BasicAuth> auth, ConsulTlsFiles tls) {
        this.endpoints = List.copyOf(endpoints);
        this.token = token;
        this.auth = auth;
        this.tls = tls;
    }

    @Override
    public List<URI> endpoints() {
        return endpoints;
    }

    @Override
    public Reply send(URI endpoint, String method, String path, byte[] body, Duration timeout)
            throws ConsulException, InterruptedException {
        HttpClient speaking = client(endpoint);
        CompletableFuture<HttpResponse<String>> answer = speaking.sendAsync(
                request(endpoint, method, path, body),
                BodyHandlers.limiting(BodyHandlers.ofString(StandardCharsets.UTF_8), MOST_BODY_BYTES));
        try {
            // The client's own time-out covers only the headers (JDK-8208693), so it would wait for ever for a body.
            HttpResponse<String> response = answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            long index = response.headers()
                    .firstValue("X-Consul-Index")
                    .map(HttpConsulPort::index)
                    .orElse(0L);
            return new Reply(response.statusCode(), index, response.body());
        } catch (TimeoutException e) {
            throw new ConsulException(
                    ConsulTrouble.UNREACHABLE, endpoint + ": no answer within " + timeout.toMillis() + " ms");
        } catch (ExecutionException e) {
            throw trouble(endpoint, speaking, e);
        } finally {
            // If there is no answer yet, this also closes the connection.
            answer.cancel(true);
        }
    }

    private ConsulException trouble(URI endpoint, HttpClient speaking, ExecutionException failure) {
        return switch (failure.getCause()) {
            case SSLException e -> {
                forget(speaking);
                yield new ConsulException(ConsulTrouble.CERTIFICATE, "TLS with " + endpoint + " failed: " + deepest(e));
            }
            case HttpConnectTimeoutException e ->
                new ConsulException(ConsulTrouble.UNREACHABLE, endpoint + ": connecting timed out");
            case ConnectException e ->
                new ConsulException(ConsulTrouble.UNREACHABLE, endpoint + ": " + notConnected(e));
            case IOException e -> new ConsulException(ConsulTrouble.UNREACHABLE, endpoint + ": " + deepest(e));
            case null, default -> throw new IllegalStateException("the request to " + endpoint + " failed", failure);
        };
    }

    private HttpRequest request(URI endpoint, String method, String path, byte[] body) throws ConsulException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(endpoint + path))
                .method(method, body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        auth.ifPresent(given -> request.header("Authorization", given.header()));
        String secret;
        try {
            secret = token.read();
        } catch (IOException e) {
            throw new ConsulException(
                    ConsulTrouble.TOKEN_UNKNOWN, "the token file cannot be read: " + FileErrors.withFile(e));
        }
        if (!secret.isEmpty()) {
            try {
                request.header("X-Consul-Token", secret);
            } catch (IllegalArgumentException e) {
                throw new ConsulException(
                        ConsulTrouble.TOKEN_UNKNOWN,
                        "the ACL token cannot be sent to Consul, because it contains an invalid character");
            }
        }
        return request.build();
    }

    /** There is one client for each scheme. With HTTP/1.1, cancelling a request closes its connection. */
    private synchronized HttpClient client(URI endpoint) throws ConsulException {
        HttpClient made = clients.get(endpoint.getScheme());
        if (made == null) {
            HttpClient.Builder builder = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(CONNECTING)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .executor(threads);
            if (endpoint.getScheme().equals("https")) {
                try {
                    builder.sslContext(
                            PemContext.of(authorities(), tls.certificate(), tls.key(), tls.serverName(), tls.verify()));
                } catch (FileSystemException e) {
                    throw new ConsulException(
                            ConsulTrouble.CERTIFICATE,
                            "a TLS certificate or key cannot be read: " + FileErrors.withFile(e));
                } catch (IOException e) {
                    throw new ConsulException(ConsulTrouble.CERTIFICATE, String.valueOf(e.getMessage()));
                }
            }
            made = builder.build();
            clients.put(endpoint.getScheme(), made);
        }
        return made;
    }

    /** Makes the next request read the certificates again, because somebody may have corrected them. */
    private synchronized void forget(HttpClient refused) {
        clients.values().remove(refused);
        refused.shutdown();
    }

    private List<Path> authorities() throws IOException {
        List<Path> files = new ArrayList<>();
        tls.caFile().ifPresent(files::add);
        Optional<Path> directory = tls.caPath();
        if (directory.isPresent()) {
            try (Stream<Path> there = Files.list(directory.get())) {
                files.addAll(there.filter(Files::isRegularFile).sorted().toList());
            }
        }
        return files;
    }

    private static long index(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /** For a refused connection the JDK only says that the channel is closed. */
    private static String notConnected(ConnectException e) {
        return switch (e.getCause()) {
            case ClosedChannelException refused -> "connection refused. Check that Consul is running at that address";
            case UnresolvedAddressException unknown -> "the name cannot be resolved";
            case null, default -> deepest(e);
        };
    }

    private static String deepest(Throwable failure) {
        Throwable deepest = RootCause.of(failure);
        String message = deepest.getMessage();
        if (message != null && !message.isBlank()) {
            return ConsulErrors.line(message);
        }
        boolean closed = deepest instanceof ClosedChannelException || deepest instanceof EOFException;
        return closed ? "the connection was closed" : "unknown I/O error";
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(HttpClient::shutdownNow);
        clients.clear();
        threads.shutdownNow();
    }
}
