package dev.quorumvip.agent.quorum.proof;

import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes a durable write at intervals, as a voter must in a failover, and reports a disk that fails or is slow. Use it on the loop. */
public final class DiskRehearsal {
    private static final Logger LOG = LoggerFactory.getLogger(DiskRehearsal.class);
    private static final String FINDING = "disk";
    private static final String RESERVE_FINDING = "disk-reserve";

    /** As rare as possible for flash cards, while a hung disk still shows within 30 s. */
    static final Duration INTERVAL = Duration.ofSeconds(20);

    /** A write that failed, or that may be the first of several slow ones, is repeated after this time. */
    static final Duration RECHECK = Duration.ofSeconds(1);

    /** A write may take this long, or {@link #PATIENCE} times as long as the previous one: it waits behind others. */
    static final Duration OVERDUE = Duration.ofSeconds(5);

    private static final int PATIENCE = 8;

    /** With such syncs, a failover takes about a second or more. */
    private static final Duration SLOW_SYNC = Duration.ofMillis(100);

    private static final int SLOW_IN_A_ROW = 3;

    /** The disk that keeps this node's promises. */
    @FunctionalInterface
    public interface Disk {
        /** Writes a file that nothing reads, with one sync. A failure does not end the agent. {@code then} runs on the loop. */
        void rehearse(Consumer<Result> then);
    }

    /** How a write has ended. */
    public sealed interface Result {
        /**
         * @param took without the wait for earlier writes
         * @param onReserve whether the disk is full, apart from the space that the agent has set aside
         */
        record Written(Duration took, boolean onReserve) implements Result {
            public Written(Duration took) {
                this(took, false);
            }
        }

        /** @param error the file and the operating system's message */
        record Failed(DiskState state, String error) implements Result {}
    }

    private final AgentLoop loop;
    private final Disk disk;
    private final FindingBoard findings;
    private Optional<DiskState> state = Optional.empty();
    private Optional<Long> provenAt = Optional.empty();
    private Duration lastWrite = Duration.ZERO;
    private int slowWrites;
    private long finished;

    public DiskRehearsal(AgentLoop loop, Disk disk, FindingBoard findings) {
        this.loop = loop;
        this.disk = disk;
        this.findings = findings;
    }

    /** Writes now, and then at intervals. */
    public void start() {
        long before = finished;
        long begun = loop.now();
        loop.whenAwakeAfter(Collections.max(List.of(OVERDUE, lastWrite.multipliedBy(PATIENCE))), () -> {
            if (finished == before) {
                enter(DiskState.HUNG, "");
            }
        });
        disk.rehearse(result -> {
            finished++;
            Duration pause = conclude(result) ? INTERVAL.minusNanos(loop.now() - begun) : RECHECK;
            loop.whenAwakeAfter(Collections.max(List.of(pause, RECHECK)), this::start);
        });
    }

    /** Empty until the first write has ended or is overdue. */
    public Optional<DiskState> state() {
        return state;
    }

    /** How long one sync took in the last write that succeeded. */
    public Duration sync() {
        return lastWrite;
    }

    /** When a write last succeeded, by the loop's clock. */
    public Optional<Long> provenAt() {
        return provenAt;
    }

    /** Returns false if the write should be repeated soon. */
    private boolean conclude(Result result) {
        return switch (result) {
            case Result.Failed(var failure, var error) -> {
                // A full or read-only disk refuses at once, so frequent tries wear nothing out. Other failures may.
                boolean repeats = state.equals(Optional.of(failure)) && failure == DiskState.FAILING;
                enter(failure, error);
                useReserve(false);
                yield repeats;
            }
            case Result.Written(var took, var onReserve) -> {
                lastWrite = took;
                provenAt = Optional.of(loop.now());
                slowWrites = sync().compareTo(SLOW_SYNC) < 0 ? 0 : Math.min(slowWrites + 1, SLOW_IN_A_ROW);
                enter(slowWrites == SLOW_IN_A_ROW ? DiskState.SLOW : DiskState.OK, "");
                useReserve(onReserve);
                yield slowWrites == 0 || slowWrites == SLOW_IN_A_ROW;
            }
        };
    }

    private void useReserve(boolean used) {
        if (used) {
            findings.raise(RESERVE_FINDING, new MachineDiagnostic.DiskReserveInUse());
        } else {
            findings.clear(RESERVE_FINDING);
        }
    }

    private void enter(DiskState next, String error) {
        DiskState before = state.orElse(DiskState.OK);
        state = Optional.of(next);
        if (next == DiskState.OK) {
            findings.clear(FINDING);
        } else {
            findings.raise(FINDING, new MachineDiagnostic.DiskTrouble(next, error));
        }
        if (next != before) {
            (next == DiskState.OK ? LOG.atInfo() : LOG.atWarn())
                    .addKeyValue("from", before)
                    .addKeyValue("to", next)
                    .addKeyValue("reason", error.isEmpty() ? "the last sync took " + sync().toMillis() + " ms" : error)
                    .log("the state of the data directory's disk changed");
        }
    }
}
