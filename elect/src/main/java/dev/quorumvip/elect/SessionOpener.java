package dev.quorumvip.elect;

import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.api.IpText;
import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ConsulClient.SentRequest;
import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import dev.quorumvip.elect.consul.KeyState;
import dev.quorumvip.elect.consul.OwnChecks;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates sessions, and the checks on which they depend. Both belong to the node of the Consul agent that is asked. So this
 * uses the agent of this machine, and waits while that is down. Only if no endpoint is on this machine, it uses another one and
 * logs a warning.
 *
 * <p>The methods wait for Consul. Safe for use by several threads.
 */
final class SessionOpener {
    private static final Logger LOG = LoggerFactory.getLogger(SessionOpener.class);

    /** How long the servers may take to learn of a new check. Usually that takes milliseconds. */
    private static final Duration KNOWN_WITHIN = Duration.ofSeconds(2);

    private static final Duration BETWEEN = Duration.ofMillis(100);

    /** How often in a row a name is looked up without an answer, before its machine counts as gone. */
    private static final int LOOKUPS = 5;

    private final ConsulClient consul;
    private final ElectConfig config;
    private final Function<String, LocalHost.Place> places;
    private final OwnChecks own;
    private int lookups;
    private boolean keyChecked;

    // Which warnings were logged already

    /** Is held while checks are registered or removed, so that none is registered after {@link #close}. */
    private final ReentrantLock registration = new ReentrantLock();

    private boolean closed;
    private volatile @Nullable URI registeredAt;

    /**
     * @param places tells where a host is, by its name or address
     * @param run an id that no other run of the program has
     */
    SessionOpener(ConsulClient consul, ElectConfig config, Function<String, LocalHost.Place> places, String run) {
        this.consul = consul;
        this.config = config;
        this.places = places;
        // Without a liveness check, Consul may keep the service of a killed process. The next run then replaces it.
        boolean reports = !config.livenessTtl().isZero();
        String id = reports ? run : Integer.toHexString((config.key() + ' ' + config.hostname()).hashCode());
        this.own = new OwnChecks(
                OwnChecks.SERVICE + "-" + id,
                // A tenth less than the option says: the servers learn of a failing check a little later,
                // and nodes that wait for the lock try it only at times.
                config.livenessTtl().multipliedBy(9).dividedBy(10),
                config.checkUrl(),
                config.checkInterval());
    }

    /**
     * Creates a session.
     *
     * @throws LockConflictException if the key is not a lock. Only the first call checks that
     * @throws KeyInUseException if the key is another program's
     */
    SentRequest<String> open() throws ConsulException, LockConflictException, KeyInUseException, InterruptedException {
        ConsulException failed = null;
        ConsulException unknown = null;
        for (URI agent : addressesFirst()) {
            switch (places.apply(agent.getHost())) {
                case HERE -> {
                    try {
                        return openAt(agent);
                    } catch (ConsulException e) {
                        failed = unlessFinal(e);
                    }
                }
                case UNKNOWN ->
                    unknown = new ConsulException(ConsulTrouble.UNREACHABLE, agent.getHost() + " cannot be resolved");
                case ELSEWHERE -> {}
            }
        }
        if (failed != null) {
            throw failed;
        }
        if (unknown != null && lookups < LOOKUPS) {
            // It may be this machine. A session at another one would depend on that machine for as long as it exists.
            lookups++;
            throw unknown;
        }
        SentRequest<String> opened = openElsewhere();
        lookups = 0;
        return opened;
    }

    /** Looking up a name may take long, and is not necessary if an address is this machine's. */
    private List<URI> addressesFirst() {
        return consul.endpoints().stream()
                .sorted(Comparator.comparing(agent -> !IpText.looksLikeAddress(agent.getHost())))
                .toList();
    }

    private SentRequest<String> openElsewhere()
            throws ConsulException, LockConflictException, KeyInUseException, InterruptedException {
        LOG.atWarn()
                .addKeyValue("endpoints", CommaList.of(consul.endpoints()))
                .log("none of the endpoints is this machine's Consul agent, so the session depends on "
                        + "another machine. Run a Consul agent on this machine, and use 'dcs-endpoints' "
                        + "or --addr to set its address");
        ConsulException last = new ConsulException(ConsulTrouble.UNREACHABLE, "there is no endpoint");
        for (URI agent : consul.endpoints()) {
            try {
                return openAt(agent);
            } catch (ConsulException e) {
                last = unlessFinal(e);
            }
        }
        throw last;
    }

    /** Throws the exception if other agents would fail in the same way. */
    private static ConsulException unlessFinal(ConsulException why) throws ConsulException {
        if (!why.elsewhere()) {
            throw why;
        }
        return why;
    }

    private SentRequest<String> openAt(URI agent)
            throws ConsulException, LockConflictException, KeyInUseException, InterruptedException {
        checkKey();
        List<String> checks = new ArrayList<>();
        Optional<String> unseen = Optional.empty();
        if (config.checkId().isPresent()) {
            unseen = consul.verify(agent, config.checkId().get());
            checks.add(config.checkId().get());
        }
        List<String> registered = register(agent);
        checks.addAll(registered);
        ConsulClient.SessionRequest request = new ConsulClient.SessionRequest(
                OwnChecks.SERVICE + " " + config.hostname(), config.ttl(), config.lockDelay(), checks);
        for (int attempt = 0; ; attempt++) {
            try {
                SentRequest<String> session = consul.createSession(agent, request);
                tellUnseen(unseen);
                return session;
            } catch (ConsulException e) {
                boolean missing = e.trouble() == ConsulTrouble.CHECK_MISSING;
                if (missing
                        && unseen.isPresent()
                        && e.text().contains(config.checkId().orElseThrow())) {
                    throw new ConsulException(
                            ConsulTrouble.CHECK_MISSING, unseen.get() + ". Consul refused the session: " + e.text());
                }
                boolean notKnownYet = missing && !registered.isEmpty();
                if (!notKnownYet || attempt >= KNOWN_WITHIN.dividedBy(BETWEEN)) {
                    if (missing) {
                        registeredAt = null;
                    }
                    throw e;
                }
            }
            Thread.sleep(BETWEEN);
        }
    }

    /** The check exists and passes, because otherwise Consul would not have created the session. */
    private void tellUnseen(Optional<String> unseen) {
        if (unseen.isPresent()) {
            LOG.atWarn()
                    .addKeyValue("reason", unseen.get())
                    .log("Health check verification failed: the ACL token cannot see the health check. "
                            + "The elector continues, because Consul itself enforces the check");
        }
    }

    private void checkKey() throws ConsulException, LockConflictException, KeyInUseException, InterruptedException {
        if (!keyChecked) {
            Optional<KeyState.Entry> key = consul.read().value().entry();
            Optional<KeyState.Entry> foreign = key.filter(entry -> !entry.isLock());
            Optional<String> session = foreign.map(KeyState.Entry::session).filter(id -> !id.isEmpty());
            if (session.isPresent()) {
                throw new KeyInUseException("the session " + session.get() + " of another program, such as Patroni");
            }
            if (consul.isPatronisKey()) {
                throw new KeyInUseException("a Patroni cluster");
            }
            keyChecked = true;
            if (foreign.isPresent()) {
                throw new LockConflictException(foreign.get().flags());
            }
        }
    }

    /** Registers this program's checks with the agent, unless that was done. Returns the ids of those that exist then. */
    private List<String> register(URI agent) throws ConsulException, InterruptedException {
        if (own.ids().isEmpty()) {
            return List.of();
        }
        try {
            if (!agent.equals(registeredAt)) {
                registerAt(agent);
                registeredAt = agent;
            }
            pass(agent);
            return own.ids();
        } catch (ConsulException e) {
            if (e.trouble() != ConsulTrouble.DENIED || own.url().isPresent()) {
                throw e;
            }
            registeredAt = null;
            LOG.atWarn()
                    .addKeyValue("reason", e.text())
                    .log("no liveness check: if this process is killed, it keeps the lock for up to twice the TTL. "
                            + "Grant the missing ACL permission, or set --liveness-ttl=0 to disable the check");
            return List.of();
        }
    }

    /** If the agent has lost the check, this registers it again immediately, because the session depends on it. */
    private void pass(URI agent) throws ConsulException, InterruptedException {
        if (own.liveness().isZero()) {
            return;
        }
        try {
            consul.pass(agent, own);
        } catch (ConsulException e) {
            if (e.trouble() != ConsulTrouble.CHECK_MISSING) {
                throw e;
            }
            registerAt(agent);
            consul.pass(agent, own);
        }
    }

    private void registerAt(URI agent) throws ConsulException, InterruptedException {
        registration.lockInterruptibly();
        try {
            if (closed) {
                throw new ConsulException(
                        ConsulTrouble.CHECK_MISSING, "the elector is stopping and has removed its checks from Consul");
            }
            consul.register(agent, own);
        } finally {
            registration.unlock();
        }
    }

    /** How often to call {@link #alive}; zero for never. */
    Duration heartbeat() {
        return config.livenessTtl().dividedBy(4);
    }

    /** Reports to the liveness check that this program runs. */
    void alive() throws InterruptedException {
        URI agent = registeredAt;
        if (agent == null) {
            return;
        }
        try {
            pass(agent);
        } catch (ConsulException e) {
            LOG.atDebug().addKeyValue("reason", e.text()).log("cannot update the liveness check in Consul");
        }
    }

    /** Removes the checks. A report that is still running does not register them again. */
    void close() throws ConsulException, InterruptedException {
        registration.lockInterruptibly();
        try {
            closed = true;
            URI agent = registeredAt;
            registeredAt = null;
            if (agent != null) {
                consul.deregister(agent, own);
            }
        } finally {
            registration.unlock();
        }
    }

    /** The key is another program's. The message says whose. */
    static final class KeyInUseException extends Exception {
        KeyInUseException(String owner) {
            super(owner);
        }
    }

    /** The key exists and is not a lock. */
    static final class LockConflictException extends Exception {
        private final long flags;

        LockConflictException(long flags) {
            super("not a lock");
            this.flags = flags;
        }

        /** The flags of the key, which would be those of a lock. */
        long flags() {
            return flags;
        }
    }
}
