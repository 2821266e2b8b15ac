package dev.quorumvip.elect;

import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.elect.SessionOpener.LockConflictException;
import dev.quorumvip.elect.config.ElectConfig;
import dev.quorumvip.elect.consul.ConsulClient;
import dev.quorumvip.elect.consul.ConsulClient.SentRequest;
import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.ConsulTrouble;
import dev.quorumvip.elect.consul.KeyState;
import dev.quorumvip.elect.election.ElectionEvent;
import dev.quorumvip.elect.election.ElectionRules;
import java.net.URI;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the election's requests to Consul, each on a virtual thread of its own, and passes the answers to the elector's loop.
 * Call the methods from that loop. They do not wait.
 */
final class ConsulRequests {
    /** Some connections do not show that an agent is gone. With this limit the next watch finds out. */
    private static final Duration LONGEST_WATCH = Duration.ofSeconds(10);

    /** Without an answer by then, a leader has no proof that it has the lock. */
    private static final Duration LONGEST_PROOF = Duration.ofMillis(1_500);

    private final String hostname;
    private final ConsulClient consul;
    private final SessionOpener opener;
    private final LockReleaser releaser;
    private final ElectionLog log;
    private final Consumer<Runnable> loop;
    private final Consumer<ElectionEvent> election;
    private final CompletableFuture<Boolean> ended;
    private final BiConsumer<String, Throwable> faults;
    private final Duration patience;
    private final AtomicReference<@Nullable URI> agent = new AtomicReference<>();
    private volatile OptionalLong renewedAt = OptionalLong.empty();
    private @Nullable Thread watching;
    private int watches;

    /**
     * @param loop runs work on the elector's thread
     * @param election handles the answers there
     * @param ended is completed when there is nothing left to do: with true after a stop, or with false if the key is not a
     *     lock
     * @param faults is told about bugs, which end the program
     */
    ConsulRequests(
            ElectConfig config,
            ElectionRules rules,
            ConsulClient consul,
            SessionOpener opener,
            ElectionLog log,
            Consumer<Runnable> loop,
            Consumer<ElectionEvent> election,
            CompletableFuture<Boolean> ended,
            BiConsumer<String, Throwable> faults) {
        this.hostname = config.hostname();
        this.consul = consul;
        this.opener = opener;
        this.releaser = new LockReleaser(consul, opener, config.ttl());
        this.log = log;
        this.loop = loop;
        this.election = election;
        this.ended = ended;
        this.faults = faults;
        Duration half = rules.lease().dividedBy(2);
        this.patience = half.compareTo(LONGEST_PROOF) < 0 ? half : LONGEST_PROOF;
    }

    /** When the last successful renewal was sent. Any thread may ask. */
    OptionalLong renewedAt() {
        return renewedAt;
    }

    void open() {
        background("elect-ask", () -> {
            try {
                SentRequest<String> session = opener.open();
                log.opened(session.value(), session.endpoint());
                renewedAt = OptionalLong.of(session.sentAt());
                tell(new ElectionEvent.Opened(answered(session).value(), session.sentAt()));
            } catch (ConsulException e) {
                tell(new ElectionEvent.OpenFailed(e));
            } catch (SessionOpener.KeyInUseException e) {
                log.inUse(String.valueOf(e.getMessage()));
                ended.complete(false);
            } catch (LockConflictException e) {
                log.refused(e.flags());
                ended.complete(false);
            }
        });
    }

    void renew(String session) {
        send(
                () -> {
                    SentRequest<Boolean> exists = answered(consul.renewSession(session));
                    if (!exists.value()) {
                        return new ElectionEvent.SessionGone(session);
                    }
                    renewedAt = OptionalLong.of(exists.sentAt());
                    return new ElectionEvent.Renewed(session, exists.sentAt());
                },
                e -> new ElectionEvent.RenewFailed(session, limitedOr(e)));
    }

    void acquire(String session) {
        send(
                () -> {
                    SentRequest<ConsulClient.Attempt> attempt = answered(consul.acquire(session, hostname));
                    return switch (attempt.value()) {
                        case TAKEN -> new ElectionEvent.AcquireAnswered(session, attempt.sentAt(), true);
                        case NOT_NOW -> new ElectionEvent.AcquireAnswered(session, attempt.sentAt(), false);
                        case SESSION_GONE -> new ElectionEvent.SessionGone(session);
                    };
                },
                e -> new ElectionEvent.AcquireFailed(session, e));
    }

    void prove(String session) {
        send(
                () -> {
                    SentRequest<KeyState> key = answered(consul.read(patience));
                    return new ElectionEvent.Proven(session, key.sentAt(), key.value());
                },
                e -> new ElectionEvent.ProofFailed(session, limitedOr(e)));
    }

    void rewrite(String session) {
        send(
                () -> {
                    SentRequest<ConsulClient.Attempt> written = consul.rewrite(session, hostname, patience);
                    return switch (written.value()) {
                        case TAKEN -> new ElectionEvent.Rewritten(session, written.sentAt());
                        case NOT_NOW ->
                            throw new ConsulException(ConsulTrouble.REFUSED, "another elector has the lock");
                        case SESSION_GONE -> new ElectionEvent.SessionGone(session);
                    };
                },
                e -> new ElectionEvent.ProofFailed(session, e));
    }

    /** Ends the previous watch, and ignores its answer if there is one already. */
    void watch(String session, long index) {
        if (watching != null) {
            watching.interrupt();
        }
        int number = ++watches;
        watching = background("elect-watch", () -> {
            ElectionEvent event = watched(session, index);
            loop.accept(() -> {
                if (number == watches) {
                    election.accept(event);
                }
            });
        });
    }

    private ElectionEvent watched(String session, long index) throws InterruptedException {
        try {
            SentRequest<KeyState> key = answered(consul.watch(index, LONGEST_WATCH));
            return new ElectionEvent.Watched(session, key.sentAt(), key.value());
        } catch (ConsulException e) {
            return new ElectionEvent.WatchFailed(session, limitedOr(e));
        }
    }

    void release(String session, boolean previousIsOver) {
        background("elect-ask", () -> releaser.release(session, previousIsOver));
    }

    void releaseAndEnd(String session, boolean previousIsOver) {
        endAfter(() -> releaser.releaseAndEnd(session, previousIsOver));
    }

    void end() {
        endAfter(releaser::end);
    }

    /** Reports to the liveness check that this program runs. */
    void alive() {
        background("elect-ask", opener::alive);
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    private interface Request {
        ElectionEvent send() throws ConsulException, InterruptedException;
    }

    private interface Failure {
        ElectionEvent of(ConsulException why) throws InterruptedException;
    }

    private void send(Request request, Failure failure) {
        background("elect-ask", () -> {
            ElectionEvent event;
            try {
                event = request.send();
            } catch (ConsulException e) {
                event = failure.of(e);
            }
            tell(event);
        });
    }

    private void endAfter(Task task) {
        background("elect-ask", () -> {
            try {
                task.run();
            } finally {
                ended.complete(true);
            }
        });
    }

    private Thread background(String name, Task task) {
        return Threads.task(name).start(() -> {
            try {
                task.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException | Error e) {
                faults.accept("a request to Consul failed", e);
            }
        });
    }

    private void tell(ElectionEvent event) {
        loop.accept(() -> election.accept(event));
    }

    /** Remembers which agent has answered. If it is another one than before, a watch at that one may never return. */
    private <T> SentRequest<T> answered(SentRequest<T> sent) {
        URI before = agent.getAndSet(sent.endpoint());
        if (before != null && !before.equals(sent.endpoint())) {
            tell(new ElectionEvent.AgentChanged());
        }
        return sent;
    }

    /**
     * Finds out whether a missing answer is due to Consul's limits: an agent whose requests the servers refuse does not answer
     * for up to seven seconds.
     */
    private ConsulException limitedOr(ConsulException why) throws InterruptedException {
        return why.trouble() == ConsulTrouble.UNREACHABLE && consul.hasLeader(patience.dividedBy(4))
                ? new ConsulException(
                        ConsulTrouble.LIMITED,
                        why.text()
                                + ". Consul has a leader, so its servers may be rate-limiting requests (request_limits)")
                : why;
    }
}
