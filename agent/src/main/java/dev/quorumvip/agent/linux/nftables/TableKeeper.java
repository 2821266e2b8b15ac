package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.runtime.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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

    /** How often to see whether another program has removed the tables or a part of them. */
    static final Duration LOOK = Duration.ofSeconds(5);

    static final List<NftChange> GONE = FenceTable.gone(PacketFamily.IP);

    private static final Duration TO_THE_END = Duration.ofSeconds(2);

    final NftTransactions kernel;
    private final Ruleset ruleset;
    private final String table;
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

    /** The worker's: whether the last write or removal has failed, for any reason. */
    private boolean unfinished;

    /**
     * @param fence the name of this agent's other tables
     * @param thread what the worker is called, and how the names of the tables end
     * @param complaint logged if the tables cannot be written
     * @param nothing for which there are to be no tables
     */
    TableKeeper(String fence, String thread, String complaint, T nothing) throws NetlinkException {
        this(NftChannel.open(fence + "_" + thread), fence, thread, complaint, nothing);
    }

    /** @param kernel is closed by this keeper */
    TableKeeper(NftTransactions kernel, String fence, String thread, String complaint, T nothing)
            throws NetlinkException {
        this.table = fence + "_" + thread;
        this.kernel = kernel;
        try {
            this.ruleset = new Ruleset();
        } catch (NetlinkException e) {
            kernel.close();
            throw e;
        }
        this.thread = thread;
        this.complaint = complaint;
        this.nothing = nothing;
        this.wanted = nothing;
        this.there = nothing;
    }

    /** The changes that create the tables with all their content, in place of any that exist. */
    abstract List<NftChange> tables(T content);

    /** Writes the tables. */
    void put(T content) throws NetlinkException {
        kernel.commit(tables(content));
    }

    /** Makes tables that expire last until the next {@link #LOOK}; false if they are not there. */
    boolean renew(T content) throws NetlinkException {
        return true;
    }

    /** Removes the tables of a former run. */
    final void removeLeftover() throws NetlinkException {
        try {
            kernel.commit(GONE);
        } catch (NetlinkException e) {
            if (e.errno() != Errno.EOPNOTSUPP) {
                close();
                throw e;
            }
        }
    }

    /** Sets the content of the tables, without waiting for the write. */
    final synchronized void keep(T content) {
        if (content.equals(wanted)) {
            return;
        }
        wanted = content;
        if (worker == null) {
            worker = Threads.scheduler(thread);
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
        if (last != null && !last.isShutdown()) {
            // Repeats a removal that has failed.
            last.execute(this::look);
            last.shutdown();
            try {
                if (!last.awaitTermination(TO_THE_END.toMillis(), TimeUnit.MILLISECONDS)) {
                    LOG.atWarn()
                            .addKeyValue("thread", thread)
                            .log(
                                    "some nftables tables of this agent may remain: the agent will remove them at its next start");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        kernel.close();
        ruleset.close();
    }

    private synchronized @Nullable ScheduledExecutorService worker() {
        return worker;
    }

    final void write(T content) {
        write(content, false);
    }

    private void write(T content, boolean damaged) {
        there = content;
        unfinished = true;
        try {
            if (content.equals(nothing)) {
                kernel.commit(GONE);
            } else if (damaged) {
                kernel.commit(tables(content));
            } else {
                put(content);
            }
            unfinished = false;
            problem = Optional.empty();
        } catch (NetlinkException e) {
            String why = String.valueOf(e.getMessage());
            LOG.atWarn().addKeyValue("reason", why).log(complaint);
            problem = Optional.of(why);
        }
    }

    /** Repeats a failed write or removal, and restores the tables if a part of them is gone. */
    final void look() {
        if (unfinished) {
            write(there, true);
        } else if (!there.equals(nothing) && !lasts()) {
            LOG.atWarn()
                    .addKeyValue("table", table)
                    .log("another program changed this nftables table: restoring the table");
            write(there, true);
        }
    }

    /** Renews the tables; false if a part of them is missing. */
    final boolean lasts() {
        try {
            return renew(there) && ruleset.has(table, tables(there));
        } catch (NetlinkException e) {
            return false;
        }
    }
}
