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
 * Has this replica act while it has the Lease.
 *
 * <pre>
 * After the API server is ready: the Lease is asked for at once.
 * After the Lease was acquired: a term begins, unless one goes on.
 * After the API server fell silent: the term goes on. Nobody else can take the Lease from a dead server; where only this
 *     replica is cut off, it can write nothing there, and agents refuse definitions older than those they have.
 * After the Lease was not renewed for {@link #MANDATE}: the term is told so. Another replica may lead by now, and what this
 *     one knows of Kubernetes' objects may be old.
 * After another replica was seen to have the Lease: the term ends. It is contended for again at once.
 * </pre>
 *
 * <p>So status is written anew as soon as the server is back, and not only when a Lease was acquired again.
 */
public final class Leadership implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private static final Duration LEASE = Duration.ofSeconds(15);
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final Duration ENDING = Duration.ofSeconds(5);

    /** Nobody else takes the Lease before {@link #LEASE}: what is between is for a call under way, and for clocks that differ. */
    static final Duration MANDATE = RENEW_DEADLINE;

    /** How often a server that is away is looked for. */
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

    /** The same, for probes, which must not wait until one has ended. */
    private volatile @Nullable Term begun;

    /** Made while there is time: its classes take a good part of a second to be loaded. */
    private @Nullable Term prepared;

    /**
     * A replica that does not contend yet.
     *
     * @param lease the Lease's name
     * @param identity this replica's name, another for each
     * @param terms makes what acts, anew for each term, which can ask whether the Lease was renewed lately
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

    /** Begins to contend. */
    public void start() {
        thread.start();
    }

    /** Whether this replica acts now. */
    public synchronized boolean leads() {
        return term != null;
    }

    /** Whether the Lease was renewed so lately that no other replica has it. */
    boolean hasMandate() {
        return lease.renewedWithin(MANDATE);
    }

    /** What is wrong for good; empty if it still contends, and acts as it should if it leads. */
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
        // Ended first, so that two do not act at once when the Lease is given back.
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
     * The elector would ask a server that is away again only after 2 to 4.4 s, and status is to be right within one. False
     * when this replica stops.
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

    /** By {@code /readyz}, which every service account may read; one that may not is told so by a server that is there. */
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
     * What is thrown ends the elector, which gives the Lease back, so that another replica can lead. But its future may never
     * complete then, so this one is to be started anew.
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
                // A part of it may act already.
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
