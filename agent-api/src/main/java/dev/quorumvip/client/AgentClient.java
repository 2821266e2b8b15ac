package dev.quorumvip.client;

import dev.quorumvip.api.Json;
import dev.quorumvip.api.Problem;
import dev.quorumvip.client.AgentCallException.Kind;
import dev.quorumvip.client.Endpoint.Scheme;
import dev.quorumvip.log.RootCause;
import dev.quorumvip.tls.TlsIdentity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Talks to one agent. Every call ends within the time-out, and every failure says what to do.
 *
 * <p>Any thread may use it. It keeps connections open for the next call until {@link #close}.
 */
public final class AgentClient implements AutoCloseable {
    private static final BodyHandler<byte[]> WHOLE_BODY = BodyHandlers.limiting(BodyHandlers.ofByteArray(), 256 << 20);

    private static final byte[] NOTHING = {};

    /** The agent is asked to give up this much earlier than the client, so that its reason arrives in time. */
    private static final Duration ANSWER_MARGIN = Duration.ofSeconds(2);

    private final Endpoint endpoint;
    private final Duration timeout;
    private final boolean agentWaits;
    private final Optional<ClientTls> tls;
    private @Nullable HttpClient http;
    private boolean closed;

    /**
     * A client that has not connected yet.
     *
     * @param timeout how long a call may take
     * @param tls who to be, and whom to trust; there exactly if the endpoint is asked over TLS
     * @throws IllegalArgumentException when it is there and not needed, or the other way round
     */
    public AgentClient(Endpoint endpoint, Duration timeout, Optional<ClientTls> tls) {
        this(endpoint, timeout, tls, false);
    }

    /** A client that asks the agent to use the timeout too. Otherwise the agent gives up after 3 s. */
    public static AgentClient patient(Endpoint endpoint, Duration timeout, Optional<ClientTls> tls) {
        return new AgentClient(endpoint, timeout, tls, true);
    }

    private AgentClient(Endpoint endpoint, Duration timeout, Optional<ClientTls> tls, boolean agentWaits) {
        this.agentWaits = agentWaits;
        if (tls.isPresent() != (endpoint.scheme() == Scheme.HTTPS)) {
            throw new IllegalArgumentException("TLS for " + endpoint.scheme());
        }
        this.endpoint = endpoint;
        this.timeout = timeout;
        this.tls = tls;
    }

    /** Made when it is first needed, because it starts a thread. */
    private synchronized HttpClient http() throws AgentCallException {
        if (closed) {
            throw unreachable("this client was closed");
        }
        HttpClient present = http;
        if (present != null) {
            return present;
        }
        HttpClient made = newHttp(timeout, tls);
        http = made;
        return made;
    }

    /** Initializes the JDK's HTTP client, which otherwise delays the first call. It makes no connection. */
    public static void preload() {
        newHttp(Duration.ofSeconds(1), Optional.empty()).shutdownNow();
    }

    private static HttpClient newHttp(Duration timeout, Optional<ClientTls> tls) {
        // An agent is a machine next door: a proxy from the environment would only be in the way.
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(timeout)
                .sslContext(tls.isPresent() ? tls.get().context() : new NoTls())
                .sslParameters(new SSLParameters(null, new String[] {TlsIdentity.PROTOCOL}))
                .build();
    }

    /** {@link HttpClient} requires a context even for plain HTTP, and never uses it. A real one takes 0.1 s to create. */
    private static final class NoTls extends SSLContext {
        NoTls() {
            super(null, null, "none");
        }
    }

    /** The body of a resource, as it came. */
    public byte[] get(String path) throws AgentCallException {
        return send("GET", path, NOTHING);
    }

    /** A resource as a record of the contract. */
    public <T> T get(String path, Class<T> type) throws AgentCallException {
        return read(get(path), type);
    }

    /** A resource as a record of the contract; empty if there is none. */
    public <T> Optional<T> find(String path, Class<T> type) throws AgentCallException {
        Optional<byte[]> body = find(path);
        return body.isEmpty() ? Optional.empty() : Optional.of(read(body.get(), type));
    }

    private Optional<byte[]> find(String path) throws AgentCallException {
        try {
            return Optional.of(get(path));
        } catch (AgentCallException e) {
            if (e.status().orElse(0) == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether there is such a resource. */
    public boolean has(String path) throws AgentCallException {
        return find(path).isPresent();
    }

    /** Replaces a resource; what the agent says to it. */
    public byte[] put(String path, Object body) throws AgentCallException {
        return send("PUT", path, Json.bytes(body));
    }

    /** Has something done; what the agent says to it. */
    public byte[] post(String path, Object body) throws AgentCallException {
        return postJson(path, Json.bytes(body));
    }

    /** Like {@link #post(String, Object)}, with a body that is JSON already. */
    public byte[] postJson(String path, byte[] body) throws AgentCallException {
        return send("POST", path, body);
    }

    /** Has something done that needs no more said; what the agent says to it. */
    public byte[] post(String path) throws AgentCallException {
        return send("POST", path, NOTHING);
    }

    /** Removes a resource; what the agent says to it. */
    public byte[] delete(String path) throws AgentCallException {
        return send("DELETE", path, NOTHING);
    }

    /**
     * A stream of events, once it has begun.
     *
     * @param lastEventId after which event to go on; empty for what {@code path} says
     */
    public EventFeed follow(String path, Optional<String> lastEventId) throws AgentCallException {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint.uri(path)).header("Accept", "text/event-stream");
        lastEventId.ifPresent(id -> request.header("Last-Event-ID", id));
        // A refusal is waited for as a whole, a stream only until it begins.
        BodyHandler<InputStream> body = info -> info.statusCode() / 100 == 2
                ? BodySubscribers.ofInputStream()
                : BodySubscribers.mapping(WHOLE_BODY.apply(info), ByteArrayInputStream::new);
        HttpResponse<InputStream> response = answer(request.GET(), body);
        try {
            if (response.statusCode() / 100 != 2) {
                throw refusal(response, response.body().readAllBytes());
            }
        } catch (IOException e) {
            throw unreachable("the connection broke");
        }
        return EventFeed.open(this, response.body());
    }

    /** Drops the calls and streams that are under way, and the connections. Closing twice is harmless. */
    @Override
    public synchronized void close() {
        closed = true;
        if (http != null) {
            http.shutdownNow();
        }
    }

    /** The agent's address. */
    @Override
    public String toString() {
        return endpoint.toString();
    }

    /** {@code text} as one segment of a path. */
    public static String segment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** A record of the contract from bytes that {@link #get(String)} brought. */
    public <T> T read(byte[] body, Class<T> type) throws AgentCallException {
        try {
            T value = Json.read(body, type);
            if (value == null) {
                throw noAgent();
            }
            return value;
        } catch (IOException e) {
            throw noAgent();
        }
    }

    /** What an object in such bytes says, each field as a text: strings as they are, and all else as JSON. */
    public Map<String, String> texts(byte[] body, String object) throws AgentCallException {
        try {
            return Json.fields(body, object);
        } catch (IOException e) {
            throw noAgent();
        }
    }

    private AgentCallException noAgent() {
        return new AgentCallException(
                Kind.NOT_AN_AGENT, "the server at " + endpoint + " is not a quorum-vip agent, or runs another version");
    }

    /** How long to wait for an answer. */
    public Duration timeout() {
        return timeout;
    }

    private byte[] send(String method, String path, byte[] body) throws AgentCallException {
        return send(method, path, body, Map.of());
    }

    byte[] send(String method, String path, byte[] body, Map<String, String> headers) throws AgentCallException {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint.uri(path))
                .header("Accept", "application/json")
                .method(method, body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
        headers.forEach(request::header);
        if (agentWaits) {
            request.header(
                    "Prefer", "wait=" + Math.max(0, timeout.minus(ANSWER_MARGIN).toSeconds()));
        }
        if (body.length > 0) {
            request.header("Content-Type", "application/json");
        }
        HttpResponse<byte[]> response = answer(request, WHOLE_BODY);
        if (response.statusCode() / 100 != 2) {
            throw refusal(response, response.body());
        }
        return response.body();
    }

    private <T> HttpResponse<T> answer(HttpRequest.Builder request, BodyHandler<T> body) throws AgentCallException {
        HttpRequest built = request.build();
        CompletableFuture<HttpResponse<T>> call = http().sendAsync(built, body);
        try {
            // The future is done when the body is whole; the request's own time-out would end at its headers.
            return call.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            call.cancel(true);
            throw unreachable("no answer within " + timeout.toMillis() + " ms. Check the agent's address"
                    + (built.method().equals("GET")
                            ? ""
                            : ". If the agent got the request, the change may still take effect"));
        } catch (ExecutionException e) {
            throw unreachable(why(endpoint, e.getCause()));
        } catch (InterruptedException e) {
            call.cancel(true);
            Thread.currentThread().interrupt();
            throw new AgentCallException(Kind.INTERRUPTED, "interrupted");
        }
    }

    private AgentCallException refusal(HttpResponse<?> answer, byte[] body) throws AgentCallException {
        if (!answer.headers().firstValue("Content-Type").orElse("").startsWith("application/problem+json")) {
            return new AgentCallException(
                    Kind.NOT_AN_AGENT,
                    "the server at " + endpoint + " returned HTTP " + answer.statusCode()
                            + ": is it a quorum-vip agent?",
                    answer.statusCode(),
                    null);
        }
        Problem said = read(body, Problem.class);
        return new AgentCallException(Kind.REFUSED, text(said), answer.statusCode(), said);
    }

    private static String text(Problem said) {
        if (said.errors() != null) {
            return said.errors().size() + " problems\n"
                    + said.errors().stream()
                            .map(error -> "  " + error.field() + ": " + error.detail())
                            .collect(Collectors.joining("\n"));
        }
        return (said.field() == null ? "" : said.field() + ": ") + said.detail();
    }

    private AgentCallException unreachable(String why) {
        return new AgentCallException(Kind.UNREACHABLE, "cannot reach the agent at " + endpoint + ": " + why);
    }

    private static String why(Endpoint endpoint, @Nullable Throwable failure) {
        if (failure != null && RootCause.chain(failure).anyMatch(UnresolvedAddressException.class::isInstance)) {
            return "no such host";
        }
        if (endpoint.scheme() == Scheme.HTTP && failure != null && isNoHttp(failure)) {
            return "no HTTP response; does it require HTTPS?";
        }
        if (failure instanceof ConnectException refused) {
            // java.net.http leaves the message of a refused connection empty, and fills it in for other errors.
            String message = refused.getMessage();
            return (message == null || message.startsWith("Connection refused") ? "connection refused" : message)
                    + "; is it running?";
        }
        return failure == null || failure.getMessage() == null ? "the connection broke" : failure.getMessage();
    }

    /** An answer that ends before its first byte, or is an alert of TLS; java.net.http has only words for these. */
    private static boolean isNoHttp(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return failure instanceof ProtocolException
                || message.contains("header parser received no bytes")
                || message.contains("parsing HTTP/1.1 status line");
    }
}
