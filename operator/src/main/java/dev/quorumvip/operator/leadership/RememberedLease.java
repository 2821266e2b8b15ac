package dev.quorumvip.operator.leadership;

import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Lease, and when this replica got or renewed it last. Whatever goes wrong with it is a {@link KubernetesClientException}:
 * after one the elector tries again, and by anything else it ends.
 */
final class RememberedLease extends LeaseLock {
    private static final Logger LOG = LoggerFactory.getLogger(RememberedLease.class);

    /** Between two warnings. The server is asked far more often. */
    static final Duration QUIET = Duration.ofSeconds(30);

    private final LongSupplier nanos;
    private Optional<Long> warnedAt = Optional.empty();
    private volatile Optional<Long> renewedAt = Optional.empty();

    /** @param nanos a monotonic clock */
    RememberedLease(String namespace, String name, String identity, LongSupplier nanos) {
        super(namespace, name, identity);
        this.nanos = nanos;
    }

    /** Whether it was renewed within that time; which counts from the question, not from the answer. */
    boolean renewedWithin(Duration time) {
        return renewedAt.filter(at -> nanos.getAsLong() - at < time.toNanos()).isPresent();
    }

    @Override
    public synchronized LeaderElectionRecord get(KubernetesClient client) {
        try {
            return super.get(client);
        } catch (RuntimeException | Error e) {
            throw retried(client, e);
        }
    }

    @Override
    public synchronized void create(KubernetesClient client, LeaderElectionRecord record) {
        write(client, record, () -> super.create(client, record));
    }

    @Override
    public synchronized void update(KubernetesClient client, LeaderElectionRecord record) {
        write(client, record, () -> super.update(client, record));
    }

    private void write(KubernetesClient client, LeaderElectionRecord record, Runnable call) {
        long asked = nanos.getAsLong();
        try {
            call.run();
        } catch (RuntimeException | Error e) {
            throw retried(client, e);
        }
        // It is given back by an update too, which names nobody.
        renewedAt = identity().equals(record.getHolderIdentity()) ? Optional.of(asked) : Optional.empty();
    }

    private KubernetesClientException retried(KubernetesClient client, Throwable e) {
        KubernetesClientException failure = e instanceof KubernetesClientException known
                ? known
                : new KubernetesClientException("the Lease cannot be used: " + e, e);
        warn(client, failure);
        return failure;
    }

    /** Logs why this replica cannot lead, unless another was just faster or this one stops. */
    synchronized void warn(KubernetesClient client, KubernetesClientException failure) {
        long now = nanos.getAsLong();
        if (failure.getCode() == HttpURLConnection.HTTP_CONFLICT
                || Thread.currentThread().isInterrupted()
                || warnedAt.filter(at -> now - at < QUIET.toNanos()).isPresent()) {
            return;
        }
        warnedAt = Optional.of(now);
        LOG.atWarn()
                .addKeyValue("server", client.getMasterUrl())
                .addKeyValue("reason", Reason.of(failure))
                .log("the Lease cannot be used; trying again");
    }
}
