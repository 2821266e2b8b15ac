package org.apache.ratis.server.impl;

import static org.apache.ratis.server.impl.RatisFields.get;
import static org.apache.ratis.server.impl.RatisFields.set;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.WholeFileStorage;
import org.apache.ratis.util.MemoizedCheckedSupplier;
import org.apache.ratis.util.UncheckedAutoCloseable;

/** Puts the agent between Ratis and the disk. Ratis has no interface for it, so this changes private fields. */
public final class RatisDisk {
    private RatisDisk() {}

    /** Has Ratis use a {@link WholeFileStorage}. Call it before the server starts. */
    public static void writeFilesBy(RaftServer.Division peer, WholeFileStorage.Writer writer) {
        set(
                ServerState.class,
                "raftStorage",
                ((RaftServerImpl) peer).getState(),
                MemoizedCheckedSupplier.valueOf(() -> WholeFileStorage.open(
                        peer.getRaftServer().getProperties(), peer.getMemberId().getGroupId(), writer)));
    }

    /**
     * Has the thread that writes the log run something before each write. Ratis starts a timer at that moment. Call it
     * after the server has started.
     */
    public static void beforeLogWrites(RaftServer.Division peer, Runnable before) {
        Object worker = get(SegmentedRaftLog.class, "fileLogWorker", peer.getRaftLog());
        set(worker.getClass(), "raftLogMetrics", worker, new SegmentedRaftLogMetrics(peer.getMemberId()) {
            @Override
            public UncheckedAutoCloseable startTaskExecutionTimer(Class<?> task) {
                before.run();
                return () -> {};
            }
        });
    }
}
