package dev.quorumvip.operator.leadership;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_UNAUTHORIZED;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a term while this replica holds the Lease.
 *
 * <ul>
 *   <li>As soon as the API server is ready, the replica tries to acquire the Lease.
 *   <li>When it acquires the Lease, a term begins, unless one is running.
 *   <li>If the API server stops answering, the term continues. No replica can take the Lease from a dead server. If
 *       only this replica is cut off, it cannot write to the server, and agents refuse outdated definitions.
 *   <li>If the Lease was not renewed for {@link #MANDATE}, the term loses its mandate. Another replica may lead by now,
 *       and this replica's cache may be stale.
 *   <li>If another replica holds the Lease, the term ends, and this replica immediately becomes a candidate again.
 * </ul>
 *
 * <p>So the status is updated as soon as the server is back, without waiting to acquire the Lease again.
 */
public final class Leadership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration ENDING = Duration.ofSeconds(5);

    /** Shorter than {@link #LEASE}. The margin covers calls in flight and clock drift. */
    static final Duration MANDATE = RENEW_DEADLINE;

    /** The polling interval while the API server is unavailable. */
    private static final Duration LOOK = Duration.ofMillis(100);

    private final KubernetesClient client;
    private final RememberedLease lease;
    private final String leaseName;
    private final Function<BooleanSupplier, Term> terms;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Thread thread = Thread.ofPlatform().name("leadership").unstarted(this::contend);
    private volatile @Nullable CompletableFuture<?> election;
    private volatile boolean closed;
    private volatile boolean broken;
    private @Nullable Term term;

    /** The running term, for probes, which must not block while a term ends. */
    private volatile @Nullable Term begun;

    /** The next term. It is created in advance, because loading its classes takes most of a second. */
    private @Nullable Term prepared;

    /**
     * Creates a candidate without starting it.
     *
     * @param lease the Lease's name
     * @param identity this replica's unique name
     * @param terms creates each term, given a check for whether the Lease was renewed recently
     * @param nanos a monotonic clock
     */
    public Leadership(
            KubernetesClient client,
            String namespace,
            String lease,
            String identity,
            Function<BooleanSupplier, Term> terms,
            LongSupplier nanos) {
        this.client = client;
        this.lease = new RememberedLease(namespace, lease, identity, nanos);
        this.leaseName = lease;
        this.terms = terms;
    }

    /** Joins the leader election. */
    public void start() {
        thread.start();
    }

    /** Whether a term is running. */
    public synchronized boolean leads() {
        return term != null;
    }

    /** Whether the Lease was renewed so recently that no other replica can hold it. */
    boolean hasMandate() {
        return lease.renewedWithin(MANDATE);
    }

    /** A permanent failure; empty if the replica takes part in the election and its term, if any, is live. */
    public Optional<String> trouble() {
        Term acting = begun;
        if (!thread.isAlive()) {
            return Optional.of("this replica no longer takes part in leader election");
        }
        if (broken) {
            return Optional.of("an error occurred while this replica was starting or stopping its controllers");
        }
        return acting == null || acting.live()
                ? Optional.empty()
                : Optional.of("this replica is the leader, but has stopped working");
    }

    @Override
    public void close() {
        closed = true;
        // Ends the term before releasing the Lease, so that two replicas are never active at once.
        end("this replica is stopping");
        discard();
        CompletableFuture<?> running = election;
        if (running != null) {
            running.cancel(true);
        }
        thread.interrupt();
        try {
            thread.join(ENDING.toMillis());
            threads.shutdown();
            if (!threads.awaitTermination(ENDING.toMillis(), TimeUnit.MILLISECONDS)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void contend() {
        prepare();
        while (awaitServer()) {
            LeaderElector elector = new LeaderElector(
                    client,
                    new LeaderElectionConfigBuilder()
                            .withName(leaseName)
                            .withLock(lease)
                            .withLeaseDuration(LEASE)
                            .withRenewDeadline(RENEW_DEADLINE)
                            .withRetryPeriod(RETRY)
                            .withReleaseOnCancel(true)
                            .withLeaderCallbacks(new LeaderCallbacks(
                                    () -> orBroken(this::begin), () -> {}, leader -> orBroken(() -> leaderIs(leader))))
                            .build(),
                    threads);
            CompletableFuture<?> running = elector.start();
            election = running;
            await(running);
        }
    }

    /**
     * Polls until the API server is ready. The elector would retry only after 2 to 4.4 s, but the status must be
     * correct within one second. Returns false if this replica is stopping.
     */
    private boolean awaitServer() {
        try {
            while (!closed && !serverIsReady()) {
                Thread.sleep(LOOK);
            }
        } catch (InterruptedException e) {
            return false;
        }
        return !closed;
    }

    /** Queries {@code /readyz}. A 401 or 403 response also shows that the server is up. */
    private boolean serverIsReady() {
        try {
            client.raw("/readyz");
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HTTP_UNAUTHORIZED || e.getCode() == HTTP_FORBIDDEN) {
                return true;
            }
            lease.warn(client, e);
            return false;
        }
    }

    private void await(CompletableFuture<?> running) {
        try {
            running.get();
            LOG.info("the Lease was not renewed in time; trying to acquire the Lease again");
        } catch (InterruptedException | CancellationException e) {
            running.cancel(true);
        } catch (ExecutionException e) {
            LOG.atWarn().setCause(e.getCause()).log("leader election failed; trying again");
        }
    }

    /**
     * An exception stops the elector, which releases the Lease for another replica. The elector's future may then never
     * complete, so this replica must be restarted.
     */
    private void orBroken(Runnable change) {
        try {
            change.run();
        } catch (RuntimeException | Error e) {
            broken = true;
            throw e;
        }
    }

    private void leaderIs(String leader) {
        if (leader != null && !leader.isEmpty() && !leader.equals(lease.identity())) {
            end(leader + " is the leader");
        }
    }

    private synchronized void prepare() {
        if (!closed) {
            prepared = terms.apply(this::hasMandate);
        }
    }

    private synchronized void discard() {
        if (prepared != null) {
            prepared.close();
            prepared = null;
        }
    }

    private synchronized void begin() {
        if (term == null && !closed) {
            LOG.atInfo().addKeyValue("identity", lease.identity()).log("leading");
            Term next = prepared != null ? prepared : terms.apply(this::hasMandate);
            prepared = null;
            term = next;
            try {
                next.start();
            } catch (RuntimeException | Error e) {
                // Some of its components may already be running.
                end("this replica failed to start reconciling");
                throw e;
            }
            begun = next;
        }
    }

    private synchronized void end(String why) {
        if (term != null) {
            LOG.atInfo().addKeyValue("reason", why).log("stopped leading");
            begun = null;
            if (closed) {
                term.shutDown();
            } else {
                term.close();
            }
            term = null;
        }
    }
}
