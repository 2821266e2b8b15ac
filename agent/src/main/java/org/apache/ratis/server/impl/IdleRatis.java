package org.apache.ratis.server.impl;

import static org.apache.ratis.server.impl.RatisFields.get;
import static org.apache.ratis.server.impl.RatisFields.set;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.JvmPauseMonitor;

/**
 * Turns off work that Ratis does for nothing. Ratis has no settings for it, so this changes private fields.
 */
public final class IdleRatis {
    private IdleRatis() {}

    /**
     * Call it before the server starts. Ratis then does without these:
     *
     * <ul>
     *   <li>A thread that watches for pauses of the JVM, and has a leader step down after one. It is a twentieth of what an
     *       idle agent does. Other peers elect another leader by then if they can.
     *   <li>Its MBean. To register it would start the JVM's MBean server, which nothing else needs.
     * </ul>
     */
    public static void beforeStart(RaftServer server, RaftServer.Division peer) {
        Object monitor = get(RaftServerProxy.class, "pauseMonitor", server);
        @SuppressWarnings("unchecked")
        AtomicReference<Thread> thread = (AtomicReference<Thread>) get(JvmPauseMonitor.class, "threadRef", monitor);
        // Ratis takes this thread, which never runs, for its own.
        thread.set(Thread.ofPlatform().unstarted(() -> {}));
        set(RaftServerImpl.class, "jmxAdapter", peer, new RaftServerJmxAdapter((RaftServerImpl) peer) {
            @Override
            boolean registerMBean() {
                return false;
            }
        });
    }

    /**
     * Call it after the server has started. The thread that applies entries then waits for a {@link KeptSignal}.
     *
     * <p>Ratis' own signal is lost on a thread that is just about to wait. So that thread looks ten times a second, and may
     * still apply an entry 100 ms late.
     */
    public static void afterStart(RaftServer.Division peer) {
        Object updater =
                ((Supplier<?>) get(ServerState.class, "stateMachineUpdater", ((RaftServerImpl) peer).getState())).get();
        AwaitForSignal former = (AwaitForSignal) get(StateMachineUpdater.class, "awaitForSignal", updater);
        set(StateMachineUpdater.class, "awaitForSignal", updater, new KeptSignal());
        former.signal();
    }

    /** A signal that is kept until the one thread that waits for it has seen it. */
    static final class KeptSignal extends AwaitForSignal {
        /** Ratis signals each change, so this is only a safeguard. */
        private static final long LONGEST_WAIT_MILLIS = 2_000;

        private final Semaphore signals = new Semaphore(1);

        KeptSignal() {
            super("updater");
        }

        @Override
        public void signal() {
            signals.release();
        }

        @Override
        public boolean await(long time, TimeUnit unit) throws InterruptedException {
            boolean signalled = signals.tryAcquire(LONGEST_WAIT_MILLIS, TimeUnit.MILLISECONDS);
            return signals.drainPermits() > 0 || signalled;
        }
    }
}
