package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.runtime.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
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

    /** How often to see whether another program has changed the tables. Lost tables are restored at once. */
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

    /** The worker's: the handles of the tables when it last wrote or read them. */
    private Map<PacketFamily, Integer> handles = Map.of();

    private volatile @Nullable RulesetEvents events;

    private boolean closed;

    /** The worker's: whether the last write or removal has failed, for any reason. */
    private boolean unfinished;

    /**
     * @param kernel is closed by this keeper
     * @param table the name of the tables
     * @param thread what the worker is called
     * @param complaint logged if the tables cannot be written
     * @param nothing for which there are to be no tables
     */
    TableKeeper(NftTransactions kernel, String table, String thread, String complaint, T nothing)
            throws NetlinkException {
        this.table = table;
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

    /** Called on the worker after each attempt to write or restore the tables. */
    void written(T content, boolean succeeded) {}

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
        if (closed || content.equals(wanted)) {
            return;
        }
        wanted = content;
        if (worker == null) {
            ScheduledExecutorService started = Threads.scheduler(thread);
            worker = started;
            started.execute(() -> listen(started));
            var unused =
                    worker.scheduleWithFixedDelay(this::look, LOOK.toMillis(), LOOK.toMillis(), TimeUnit.MILLISECONDS);
        }
        worker.execute(() -> write(content));
    }

    private void listen(Executor listener) {
        try {
            events = RulesetEvents.start(thread + "-events", listener, this::restoreIfLost);
        } catch (NetlinkException e) {
            LOG.atWarn()
                    .addKeyValue("table", table)
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot watch the nftables ruleset: after a flush, the table may be missing for five seconds");
        }
    }

    private void restoreIfLost() {
        Map<PacketFamily, Integer> before = handles;
        readHandles();
        if (!handles.equals(before)) {
            look();
        }
    }

    private void readHandles() {
        try {
            handles = ruleset.handles(table);
        } catch (NetlinkException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot read the nftables ruleset");
        }
    }

    /** Why the tables are not as they should be; empty if they are. */
    public Optional<String> problem() {
        return problem;
    }

    @Override
    public void close() {
        ScheduledExecutorService last = keepNothing();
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
        if (events != null) {
            events.close();
        }
        kernel.close();
        ruleset.close();
    }

    /** Definitions that arrive while the agent stops are then ignored. Returns the worker. */
    private synchronized @Nullable ScheduledExecutorService keepNothing() {
        keep(nothing);
        closed = true;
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
            readHandles();
            unfinished = false;
            problem = Optional.empty();
        } catch (NetlinkException e) {
            String why = String.valueOf(e.getMessage());
            LOG.atWarn().addKeyValue("reason", why).log(complaint);
            problem = Optional.of(why);
        }
        written(content, !unfinished);
    }

    /** Repeats a failed write or removal, and restores the tables if a part of them is gone. */
    final void look() {
        if (unfinished) {
            write(there, true);
        } else if (!there.equals(nothing) && !lasts()) {
            write(there, true);
            LOG.atWarn()
                    .addKeyValue("table", table)
                    .log("another program changed this nftables table: restoring the table");
        }
    }

    /** Renews the tables; false if a part of them is missing. */
    final boolean lasts() {
        try {
            return renew(there) && isIntact(there);
        } catch (NetlinkException e) {
            return false;
        }
    }

    /** Whether the kernel has the tables with all this content. */
    final boolean isIntact(T content) {
        try {
            return ruleset.has(table, tables(content));
        } catch (NetlinkException e) {
            return false;
        }
    }
}
