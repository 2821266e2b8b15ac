package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.model.finding.FenceFault;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.address.AddressFamily;
import dev.quorumvip.agent.serving.fence.KernelFence;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A kernel fence that could not be armed at startup. It opens no gate until a later attempt succeeds. */
public final class RetriedFence implements KernelFence {
    private static final Logger LOG = LoggerFactory.getLogger(RetriedFence.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** One attempt to arm the fence. */
    public interface Attempt {
        KernelFence arm() throws IOException;
    }

    private final ScheduledExecutorService worker = Threads.scheduler("fence-retry");
    private volatile @Nullable KernelFence armed;
    private volatile String error;

    // What the fence must be told once it is armed.
    private @Nullable Coverage coverage;
    private Set<InetAddress> blocked = Set.of();

    private RetriedFence(IOException failure) {
        this.error = String.valueOf(failure.getMessage());
    }

    /** Retries in the network namespace of the calling thread. */
    public static RetriedFence after(IOException failure, Attempt attempt) {
        RetriedFence fence = new RetriedFence(failure);
        var unused = fence.worker.scheduleWithFixedDelay(
                () -> fence.retry(attempt), INTERVAL.toMillis(), INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        return fence;
    }

    private void retry(Attempt attempt) {
        try {
            adopt(attempt.arm());
        } catch (IOException e) {
            error = String.valueOf(e.getMessage());
        }
    }

    private synchronized void adopt(KernelFence fence) {
        if (worker.isShutdown()) {
            fence.close();
            return;
        }
        worker.shutdown();
        if (coverage != null) {
            fence.cover(coverage);
        }
        fence.block(blocked);
        armed = fence;
        LOG.atInfo().log("the kernel fence is armed: this node can hold VIPs");
    }

    @Override
    public boolean isArmed() {
        return armed != null && armed.isArmed();
    }

    @Override
    public Optional<String> whyUnavailable() {
        return armed == null ? Optional.of(error) : Optional.empty();
    }

    @Override
    public Optional<FenceFault> whyTransactions() {
        return armed == null ? Optional.empty() : armed.whyTransactions();
    }

    @Override
    public Optional<Failure> failure(AddressFamily family) {
        return armed == null ? Optional.empty() : armed.failure(family);
    }

    @Override
    public boolean begin(long deadlineNanos) throws IOException {
        return armed != null && armed.begin(deadlineNanos);
    }

    @Override
    public boolean extend(long deadlineNanos) throws IOException {
        return armed != null && armed.extend(deadlineNanos);
    }

    @Override
    public boolean rehearse(AddressFamily family, long deadlineNanos) throws IOException {
        return armed != null && armed.rehearse(family, deadlineNanos);
    }

    @Override
    public boolean guard(Collection<InetAddress> ips) throws IOException {
        return armed != null && armed.guard(ips);
    }

    @Override
    public boolean grant(Collection<InetAddress> ips) throws IOException {
        return armed != null && armed.grant(ips);
    }

    @Override
    public void shut(Collection<InetAddress> ips) throws IOException {
        if (armed != null) {
            armed.shut(ips);
        }
    }

    @Override
    public void remove(Collection<InetAddress> ips) throws IOException {
        if (armed != null) {
            armed.remove(ips);
        }
    }

    @Override
    public synchronized void cover(Coverage vips) {
        coverage = vips;
        if (armed != null) {
            armed.cover(vips);
        }
    }

    @Override
    public synchronized void block(Set<InetAddress> ips) {
        blocked = ips;
        if (armed != null) {
            armed.block(ips);
        }
    }

    @Override
    public void coverageIsCurrent() {
        if (armed != null) {
            armed.coverageIsCurrent();
        }
    }

    @Override
    public synchronized void close() {
        worker.shutdown();
        if (armed != null) {
            armed.close();
        }
    }
}
