package dev.quorumvip.agent.raft;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What Ratis fills new files of the log with: a buffer of 1 MiB, with nothing but zeros. */
public final class LogFill {
    private static final Logger log = LoggerFactory.getLogger(LogFill.class);

    private static final String OWNER = "org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream";

    private LogFill() {}

    /** Empty if this release of Ratis has another one. */
    public static Optional<ByteBuffer> buffer() {
        try {
            Field fill = Class.forName(OWNER).getDeclaredField("FILL");
            fill.setAccessible(true);
            return Optional.of((ByteBuffer) fill.get(null));
        } catch (ReflectiveOperationException | RuntimeException e) {
            log.atDebug().setCause(e).log("Ratis keeps 1 MiB of zeros");
            return Optional.empty();
        }
    }
}
