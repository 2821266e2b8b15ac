package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.linux.netlink.NetlinkSocket;
import dev.quorumvip.agent.runtime.Threads;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports at once that the machine's ruleset has changed. It does not parse the notifications, so a large change costs little. */
final class RulesetEvents implements AutoCloseable {
    /** The thread ends this long after {@link #close} at the latest. */
    private static final Duration WAIT = Duration.ofSeconds(10);

    private final NetlinkSocket socket;
    private final Executor worker;
    private final Runnable listener;
    private final AtomicBoolean queued = new AtomicBoolean();
    private volatile boolean closed;

    private RulesetEvents(NetlinkSocket socket, Executor worker, Runnable listener) {
        this.socket = socket;
        this.worker = worker;
        this.listener = listener;
    }

    /**
     * Listens in the network namespace of the calling thread.
     *
     * @param listener runs on {@code worker}, once for any number of changes
     */
    static RulesetEvents start(String thread, Executor worker, Runnable listener) throws NetlinkException {
        RulesetEvents events = new RulesetEvents(
                NetlinkSocket.forNetfilterEvents(1 << (Nft.NFNLGRP_NFTABLES - 1), WAIT), worker, listener);
        Threads.worker(thread).start(events::run);
        return events;
    }

    private void run() {
        try (socket) {
            while (!closed) {
                if (awaitChange() && !closed && queued.compareAndSet(false, true)) {
                    worker.execute(() -> {
                        queued.set(false);
                        listener.run();
                    });
                }
            }
        } catch (RejectedExecutionException e) {
            // The process is exiting.
        }
    }

    private boolean awaitChange() {
        try {
            socket.receive("receive nftables events");
        } catch (NetlinkException e) {
            if (e.errno() == Errno.ETIMEDOUT) {
                return false;
            }
            // ENOBUFS: there were more notifications than the socket can hold.
        }
        socket.discardPending();
        return true;
    }

    @Override
    public void close() {
        closed = true;
    }
}
