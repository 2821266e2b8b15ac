package dev.quorumvip.elect.consul;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.retry.Backoff;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Consul's HTTP API for one key. Methods with an {@code agent} parameter ask that agent, because sessions and checks belong
 * to an agent's node. The others ask the agent that answered last, and then the others in turn.
 *
 * <p>All methods wait for the answer, and throw {@link ConsulException} if there is none. Safe for use by several threads.
 */
public final class ConsulClient {
    /** {@code api.LockFlagValue}, by which Consul's own tools tell locks from other keys. */
    public static final long LOCK_FLAGS = 0x2ddccbc058a50c18L;

    /** How often a request is sent while Consul's limits refuse it. That takes up to a second and a half. */
    private static final int ATTEMPTS = 7;

    /** The same for {@link #pass}. */
    private static final int PASS_ATTEMPTS = 20;

    private static final Duration FIRST_WAIT = Duration.ofMillis(50);
    private static final Duration LONGEST_WAIT = Duration.ofMillis(400);

    // What the ACL token needs for the requests
    private static final String SESSION_RIGHT = "session:write on the agent's node";
    private static final String KEY_RIGHT = "key:write on the key";
    private static final String SERVICE_RIGHT = "service:write on \"" + OwnChecks.SERVICE + "\"";
    private static final String CHECKS_RIGHT = "service:read and node:read";

    private final ConsulPort port;
    private final MonotonicClock clock;
    private final String key;
    private final String tenancy;
    private final Duration timeout;
    private final AtomicInteger preferred = new AtomicInteger();

    /**
     * @param tenancy the namespace and partition of Consul Enterprise, as a query; empty for the default ones
     * @param timeout how long one agent may take to answer
     */
    public ConsulClient(ConsulPort port, MonotonicClock clock, String key, String tenancy, Duration timeout) {
        this.port = port;
        this.clock = clock;
        this.key = key;
        this.tenancy = tenancy;
        this.timeout = timeout;
    }

    /** The result of trying to take the lock. */
    public enum Attempt {
        TAKEN,
        /** Another session has it, or the lock delay is not over. */
        NOT_NOW,
        /** The session does not exist any more. */
        SESSION_GONE
    }

    /** The session ends when its node fails, or one of the checks with these ids on that node. */
    public record SessionRequest(String name, Duration ttl, Duration lockDelay, List<String> checks) {
        public SessionRequest {
            checks = List.copyOf(checks);
        }
    }

    private record Request(String method, String path, String body, Duration timeout) {}

    private interface Sending {
        SentRequest<ConsulPort.Reply> send() throws ConsulException, InterruptedException;
    }

    /** The agents, in the order in which to try them. */
    public List<URI> endpoints() {
        return port.endpoints();
    }

    /** Registers checks with an agent, and replaces those with the same id. */
    public void register(URI agent, OwnChecks own) throws ConsulException, InterruptedException {
        expect(at(agent, put("/v1/agent/service/register", ConsulJson.service(own))), "register checks", SERVICE_RIGHT);
    }

    public void deregister(URI agent, OwnChecks own) throws ConsulException, InterruptedException {
        expect(at(agent, put("/v1/agent/service/deregister/" + own.id(), "")), "remove checks", SERVICE_RIGHT);
    }

    /**
     * Reports to the liveness check that this program runs. If Consul's limits refuse that, it is repeated for a quarter of the
     * check's time, because the session ends when the check fails.
     */
    public void pass(URI agent, OwnChecks own) throws ConsulException, InterruptedException {
        Request request = put("/v1/agent/check/pass/" + own.livenessId(), "");
        Duration pause = own.liveness().dividedBy(4 * PASS_ATTEMPTS);
        expect(repeated(() -> once(agent, request), PASS_ATTEMPTS, pause, pause), "pass a check", SERVICE_RIGHT);
    }

    /**
     * Looks whether a check passes.
     *
     * @return empty if it does, or else why the token cannot see it
     * @throws ConsulException with {@link ConsulTrouble#CHECK_CRITICAL} if it fails
     */
    public Optional<String> verify(URI agent, String checkId) throws ConsulException, InterruptedException {
        Map<String, ConsulJson.Check> checks;
        try {
            checks = ConsulJson.checks(
                    expect(at(agent, get("/v1/agent/checks", timeout)), "read the checks", CHECKS_RIGHT)
                            .value()
                            .body());
        } catch (ConsulException e) {
            if (e.trouble() == ConsulTrouble.DENIED) {
                return Optional.of(e.text());
            }
            throw e;
        }
        ConsulJson.Check check = checks.get(checkId);
        if (check == null) {
            return Optional.of("the Consul agent at " + agent + " shows no check with the id '" + checkId + "'"
                    + (checks.isEmpty()
                            ? ""
                            : ". Its checks are "
                                    + checks.keySet().stream().sorted().collect(Collectors.joining(", ")))
                    + ". The ACL token sees service checks only with service:read, and node checks "
                    + "only with node:read");
        }
        if (check.status().equals("critical")) {
            throw new ConsulException(
                    ConsulTrouble.CHECK_CRITICAL,
                    "the check '" + checkId + "' fails: "
                            + check.output().replaceAll("\\s+", " ").strip());
        }
        return Optional.empty();
    }

    /** Creates a session on the agent's node, and returns its id. */
    public SentRequest<String> createSession(URI agent, SessionRequest request)
            throws ConsulException, InterruptedException {
        SentRequest<ConsulPort.Reply> sent = expect(
                at(agent, put("/v1/session/create", ConsulJson.session(request))), "create a session", SESSION_RIGHT);
        return sent.with(ConsulJson.sessionId(sent.value().body()));
    }

    /** Returns false if the session does not exist any more. */
    public SentRequest<Boolean> renewSession(String session) throws ConsulException, InterruptedException {
        SentRequest<ConsulPort.Reply> sent = anywhere(put("/v1/session/renew/" + session, ""));
        if (sent.value().status() == 404) {
            if (exists(session)) {
                throw new ConsulException(
                        ConsulTrouble.NO_LEADER, sent.endpoint() + ": Consul's leader has not loaded sessions yet");
            }
            return sent.with(false);
        }
        return expect(sent, "renew the session", SESSION_RIGHT).with(true);
    }

    /**
     * Asks a majority of the servers. Only the leader answers a renewal, and until a new one has read its log, it knows no
     * session (seen with Consul 1.8.7).
     */
    private boolean exists(String session) throws ConsulException, InterruptedException {
        Request request = get("/v1/session/info/" + session + "?consistent", timeout);
        return ConsulJson.hasEntry(expect(anywhere(request), "read the session", SESSION_RIGHT)
                .value()
                .body());
    }

    /** Succeeds also if the session does not exist any more. */
    public void destroySession(String session) throws ConsulException, InterruptedException {
        expect(anywhere(put("/v1/session/destroy/" + session, "")), "destroy the session", SESSION_RIGHT);
    }

    /** Reads the key from a majority of the servers. */
    public SentRequest<KeyState> read() throws ConsulException, InterruptedException {
        return state(anywhere(get(keyPath("consistent"), timeout)));
    }

    /**
     * Whether the key is the leader key of a Patroni cluster, even if nobody holds it now. Patroni keeps the key {@code
     * initialize} beside it. False if the ACL token may not read that one.
     */
    public boolean isPatronisKey() throws ConsulException, InterruptedException {
        if (!key.endsWith("/leader")) {
            return false;
        }
        try {
            String sibling = key.substring(0, key.lastIndexOf('/')) + "/initialize";
            return state(anywhere(get(keyPath(sibling, "consistent"), timeout)))
                    .value()
                    .entry()
                    .isPresent();
        } catch (ConsulException e) {
            if (e.trouble() == ConsulTrouble.DENIED) {
                return false;
            }
            throw e;
        }
    }

    /** Like {@link #read()}, with another time-out, and without repeating it. */
    public SentRequest<KeyState> read(Duration within) throws ConsulException, InterruptedException {
        return state(anyOnce(get(keyPath("consistent"), within)));
    }

    /**
     * Whether the servers have a leader. Consul does not limit this request. So if it is answered and others are not, Consul is
     * limiting them: an agent may delay those for up to seven seconds.
     */
    public boolean hasLeader(Duration within) throws InterruptedException {
        try {
            ConsulPort.Reply reply = anyOnce(get("/v1/status/leader", within)).value();
            return reply.status() == 200 && reply.body().contains(":");
        } catch (ConsulException e) {
            return false;
        }
    }

    /** Waits until the key differs from what it was at {@code index}, but not longer than {@code wait}. 0 does not wait. */
    public SentRequest<KeyState> watch(long index, Duration wait) throws ConsulException, InterruptedException {
        if (index == 0) {
            return read();
        }
        // Consul adds up to a sixteenth of the time at random.
        Duration patience = wait.plus(wait.dividedBy(16)).plus(timeout);
        return state(anywhere(get(keyPath("consistent&index=" + index + "&wait=" + wait.toMillis() + "ms"), patience)));
    }

    /** Takes the lock and writes {@code value}. If this session has the lock already, it only writes. */
    public SentRequest<Attempt> acquire(String session, String value) throws ConsulException, InterruptedException {
        return attempt(anywhere(acquiring(session, value, timeout)));
    }

    /** The same with another time-out, and without repeating it. */
    public SentRequest<Attempt> rewrite(String session, String value, Duration within)
            throws ConsulException, InterruptedException {
        return attempt(anyOnce(acquiring(session, value, within)));
    }

    private Request acquiring(String session, String value, Duration within) {
        return new Request("PUT", keyPath("acquire=" + session + "&flags=" + LOCK_FLAGS), value, within);
    }

    private static SentRequest<Attempt> attempt(SentRequest<ConsulPort.Reply> sent) throws ConsulException {
        if (sent.value().status() == 500 && sent.value().body().contains("invalid session")) {
            return sent.with(Attempt.SESSION_GONE);
        }
        return sent.with(isTrue(expect(sent, "take the lock", KEY_RIGHT)) ? Attempt.TAKEN : Attempt.NOT_NOW);
    }

    /** Releases the lock without a lock delay, and writes {@code value}. */
    public boolean release(String session, String value) throws ConsulException, InterruptedException {
        Request request = put(keyPath("release=" + session + "&flags=" + LOCK_FLAGS), value);
        return isTrue(expect(anywhere(request), "release the lock", KEY_RIGHT));
    }

    /** Deletes the key unless it has changed since {@code modifyIndex}. */
    public boolean deleteUnchanged(long modifyIndex) throws ConsulException, InterruptedException {
        Request request = new Request("DELETE", keyPath("cas=" + modifyIndex), "", timeout);
        return isTrue(expect(anywhere(request), "delete the key", KEY_RIGHT));
    }

    private static SentRequest<KeyState> state(SentRequest<ConsulPort.Reply> sent) throws ConsulException {
        ConsulPort.Reply reply = sent.value();
        if (reply.status() == 404) {
            return sent.with(new KeyState(reply.index(), Optional.empty()));
        }
        expect(sent, "read the key", KEY_RIGHT);
        return sent.with(new KeyState(reply.index(), ConsulJson.entry(reply.body())));
    }

    private static Request get(String path, Duration within) {
        return new Request("GET", path, "", within);
    }

    private Request put(String path, String body) {
        return new Request("PUT", path, body, timeout);
    }

    private String keyPath(String query) {
        return keyPath(key, query);
    }

    private static String keyPath(String key, String query) {
        String path = Arrays.stream(key.split("/", -1))
                .map(part -> URLEncoder.encode(part, StandardCharsets.UTF_8).replace("+", "%20"))
                .collect(Collectors.joining("/"));
        return "/v1/kv/" + path + "?" + query;
    }

    private SentRequest<ConsulPort.Reply> anywhere(Request request) throws ConsulException, InterruptedException {
        return repeated(() -> anyOnce(request), ATTEMPTS, FIRST_WAIT, LONGEST_WAIT);
    }

    private SentRequest<ConsulPort.Reply> at(URI agent, Request request) throws ConsulException, InterruptedException {
        return repeated(() -> once(agent, request), ATTEMPTS, FIRST_WAIT, LONGEST_WAIT);
    }

    /** Repeats a request that Consul's limits refuse. */
    private static SentRequest<ConsulPort.Reply> repeated(
            Sending sending, int attempts, Duration first, Duration longest)
            throws ConsulException, InterruptedException {

        for (int attempt = 1; ; attempt++) {
            try {
                return sending.send();
            } catch (ConsulException e) {
                if (e.trouble() != ConsulTrouble.LIMITED || attempt == attempts) {
                    throw e;
                }
            }
            Thread.sleep(new Backoff(first, longest).doubled(attempt - 1));
        }
    }

    private SentRequest<ConsulPort.Reply> anyOnce(Request request) throws ConsulException, InterruptedException {
        List<URI> all = port.endpoints();
        int first = preferred.get();
        ConsulException worst = null;
        for (int i = 0; i < all.size(); i++) {
            int index = (first + i) % all.size();
            try {
                SentRequest<ConsulPort.Reply> sent = once(all.get(index), request);
                preferred.compareAndSet(first, index);
                return sent;
            } catch (ConsulException e) {
                if (!e.elsewhere()) {
                    throw e;
                }
                worst = worse(worst, e);
            }
        }
        throw worst == null ? new ConsulException(ConsulTrouble.UNREACHABLE, "there is no endpoint") : worst;
    }

    /** The failure to report: an agent that is only busy, or a certificate that a person has to correct, come first. */
    private static ConsulException worse(@Nullable ConsulException before, ConsulException next) {
        return before == null || next.trouble().compareTo(before.trouble()) > 0 ? next : before;
    }

    private SentRequest<ConsulPort.Reply> once(URI agent, Request request)
            throws ConsulException, InterruptedException {
        String path = request.path();
        if (!tenancy.isEmpty()) {
            path += (path.contains("?") ? "&" : "?") + tenancy;
        }
        byte[] body = request.body().getBytes(StandardCharsets.UTF_8);
        long sentAt = clock.nanos();
        ConsulPort.Reply reply = port.send(agent, request.method(), path, body, request.timeout());
        ConsulErrors.requireConsul(reply, agent);
        return new SentRequest<>(reply, sentAt, agent);
    }

    private static SentRequest<ConsulPort.Reply> expect(SentRequest<ConsulPort.Reply> sent, String what, String right)
            throws ConsulException {
        if (sent.value().status() != 200) {
            throw ConsulErrors.of(sent.value(), sent.endpoint(), what, right);
        }
        return sent;
    }

    private static boolean isTrue(SentRequest<ConsulPort.Reply> sent) {
        return sent.value().body().strip().equals("true");
    }

    /**
     * An answer from Consul. What it says was true at {@code sentAt} or later.
     *
     * @param sentAt the clock reading before the request was sent
     * @param endpoint the agent that answered
     */
    public record SentRequest<T>(T value, long sentAt, URI endpoint) {
        /** The same answer with another value. */
        <R> SentRequest<R> with(R other) {
            return new SentRequest<>(other, sentAt, endpoint);
        }
    }
}
