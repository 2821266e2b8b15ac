package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps tables for IPv4 and IPv6 as they are wanted. They exist only while something is wanted of them, because they make
 * the kernel track connections. A thread of its own writes them: the kernel may have to load modules first, which can take
 * longer than a lease.
 *
 * @param <T> what the tables are to do
 */
abstract class TableKeeper<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TableKeeper.class);

    /** How often to see whether another program has removed the tables, as {@code nft flush ruleset} does. */
    static final Duration LOOK = Duration.ofSeconds(5);

    static final List<PacketFamily> FAMILIES = List.of(PacketFamily.IPV4, PacketFamily.IPV6);

    private static final Duration TO_THE_END = Duration.ofSeconds(2);

    final NftTransactions kernel;
    private final String thread;
    private final String complaint;
    private final T nothing;

    /** What was asked for last. */
    private T wanted;

    /** Starts with the first thing that is wanted. */
    private @Nullable ScheduledExecutorService worker;

    private volatile Optional<String> problem = Optional.empty();

    /** The worker's: what the tables do. */
    private T there;

    /**
     * @param thread what the worker is called
     * @param complaint logged if the tables cannot be written
     * @param nothing for which there are to be no tables
     */
    TableKeeper(NftTransactions kernel, String thread, String complaint, T nothing) {
        this.kernel = kernel;
        this.thread = thread;
        this.complaint = complaint;
        this.nothing = nothing;
        this.wanted = nothing;
        this.there = nothing;
    }

    /** Writes the tables, in place of any that exist. */
    abstract void put(T content) throws NetlinkException;

    /** Has the tables last until the next {@link #LOOK}; false if they are not there. */
    abstract boolean renew(T content) throws NetlinkException;

    /** Deletes the tables, if there are any. Deleting a missing table fails, so each is added first. */
    static List<NftChange> gone() {
        List<NftChange> changes = new ArrayList<>();
        for (PacketFamily family : FAMILIES) {
            changes.add(new NftChange.NewTable(family.number()));
            changes.add(new NftChange.DeleteTable(family.number()));
        }
        return changes;
    }

    /** Removes the tables of a former run. */
    final void removeLeftover() throws NetlinkException {
        try {
            kernel.commit(gone());
        } catch (NetlinkException e) {
            if (e.errno() != Errno.EOPNOTSUPP) {
                kernel.close();
                throw e;
            }
        }
    }

    /** Has the tables do this from now on. Returns at once. */
    final synchronized void keep(T content) {
        if (content.equals(wanted)) {
            return;
        }
        wanted = content;
        if (worker == null) {
            worker = Executors.newSingleThreadScheduledExecutor(
                    task -> Thread.ofPlatform().name(thread).daemon().unstarted(task));
            var unused =
                    worker.scheduleWithFixedDelay(this::look, LOOK.toMillis(), LOOK.toMillis(), TimeUnit.MILLISECONDS);
        }
        worker.execute(() -> write(content));
    }

    /** Why the tables are not as they should be; empty if they are. */
    public Optional<String> problem() {
        return problem;
    }

    @Override
    public void close() {
        keep(nothing);
        ScheduledExecutorService last = worker();
        if (last != null) {
            last.shutdown();
            try {
                if (!last.awaitTermination(TO_THE_END.toMillis(), TimeUnit.MILLISECONDS)) {
                    LOG.atWarn()
                            .addKeyValue("thread", thread)
                            .log("nftables tables of this agent may remain; the next start removes them");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        kernel.close();
    }

    private synchronized @Nullable ScheduledExecutorService worker() {
        return worker;
    }

    final void write(T content) {
        there = content;
        try {
            if (content.equals(nothing)) {
                kernel.commit(gone());
            } else {
                put(content);
            }
            problem = Optional.empty();
        } catch (NetlinkException e) {
            String why = String.valueOf(e.getMessage());
            if (!problem.equals(Optional.of(why))) {
                LOG.atWarn().addKeyValue("reason", why).log(complaint);
            }
            problem = Optional.of(why);
        }
    }

    /** Writes the tables again if they are gone, or could not be written before. */
    final void look() {
        if (!there.equals(nothing) && (problem.isPresent() || !lasts())) {
            write(there);
        }
    }

    private boolean lasts() {
        try {
            return renew(there);
        } catch (NetlinkException e) {
            return false;
        }
    }
}
