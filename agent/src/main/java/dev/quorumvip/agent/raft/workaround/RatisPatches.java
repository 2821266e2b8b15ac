package dev.quorumvip.agent.raft.workaround;

import dev.quorumvip.agent.runtime.DiskLatency;
import dev.quorumvip.agent.runtime.log.ConsensusFailure;
import java.lang.reflect.Field;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.DivisionProperties;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ElectionRights;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.storage.WholeFileStorage;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MemoizedCheckedSupplier;
import org.apache.ratis.util.UncheckedAutoCloseable;

/**
 * The work-arounds that replace private fields of Ratis, which has no interface for them. Each method throws {@link
 * ConsensusFailure} if it cannot, and the agent then does not start.
 */
public final class RatisPatches {
    private RatisPatches() {}

    /** Installs a {@link WholeFileStorage}. Call it before the server starts. */
    public static void writeFilesBy(RaftServer.Division peer, WholeFileStorage.Writer writer) throws ConsensusFailure {
        set(
                get(peer, "state"),
                "raftStorage",
                MemoizedCheckedSupplier.valueOf(() -> WholeFileStorage.open(
                        peer.getRaftServer().getProperties(), peer.getMemberId().getGroupId(), writer)));
    }

    /**
     * Runs {@code before} ahead of each write of the log, where Ratis starts a timer. After one failed write, Ratis never
     * writes its log again. Also reports the log's syncs to {@code disk}. Call it after the server has started.
     */
    public static void watchLogWrites(RaftServer.Division peer, Runnable before, DiskLatency disk)
            throws ConsensusFailure {
        set(get(peer.getRaftLog(), "fileLogWorker"), "raftLogMetrics", new SegmentedRaftLogMetrics(peer.getMemberId()) {
            @Override
            public UncheckedAutoCloseable startTaskExecutionTimer(Class<?> task) {
                before.run();
                // Of the tasks, only this one syncs outside the sync timer: the header of a new segment.
                return task.getSimpleName().equals("StartLogSegment") ? disk.begin(1)::end : () -> {};
            }

            @Override
            public Timekeeper getSyncTimer() {
                return () -> {
                    DiskLatency.Write sync = disk.begin(1);
                    return () -> {
                        sync.end();
                        return 0;
                    };
                };
            }
        });
    }

    /**
     * Replaces the signal of the thread that applies entries. Ratis' own is lost on a thread that is about to wait, which
     * delays an entry, and so a failover, by 100 ms. Call it after the server has started.
     */
    public static void keepApplySignals(RaftServer.Division peer) throws ConsensusFailure {
        Object updater = ((Supplier<?>) get(get(peer, "state"), "stateMachineUpdater")).get();
        AwaitForSignal former = (AwaitForSignal) get(updater, "awaitForSignal");
        set(updater, "awaitForSignal", new KeptSignal());
        former.signal();
    }

    /** Replaces the timeouts, which Ratis otherwise reads once. Call it before the server starts. */
    public static void useTimeouts(RaftServer.Division peer, DivisionProperties timeouts) throws ConsensusFailure {
        set(peer, "divisionProperties", timeouts);
        // Until it has seen a leader, Ratis would take the timeouts from its settings.
        ((AtomicBoolean) get(peer, "firstElectionSinceStartup")).set(false);
    }

    public static ElectionRights electionRights(RaftServer.Division peer) throws ConsensusFailure {
        return new ElectionRights(peer, (LifeCycle) get(peer, "lifeCycle"));
    }

    private static Object get(Object owner, String name) throws ConsensusFailure {
        try {
            return field(owner, name).get(owner);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw missing(name, e);
        }
    }

    private static void set(Object owner, String name, Object value) throws ConsensusFailure {
        try {
            field(owner, name).set(owner, value);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw missing(name, e);
        }
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** A later JDK may forbid changes to final fields (JEP 500). */
    private static ConsensusFailure missing(String field, Exception cause) {
        return new ConsensusFailure(
                "cannot install a work-around for a safety problem in Apache Ratis (field " + field
                        + (cause instanceof NoSuchFieldException ? " does not exist" : ": " + cause)
                        + "). Use the libraries of this release. With a Java version newer than 25, also add the "
                        + "JVM option "
                        + "--enable-final-field-mutation=ALL-UNNAMED",
                cause);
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
