package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.model.finding.DiskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The state of a machine's storage. It outlives the agent, and holds for the journal and the Raft log alike. */
final class SimulatedMedium {
    private final List<Runnable> waiting = new ArrayList<>();
    private DiskState state = DiskState.OK;

    /** Added to each sync. */
    Duration sync = Duration.ZERO;

    DiskState state() {
        return state;
    }

    /** From now on no write finishes. A rehearsal fails at once, unless the disk hangs. */
    void fail(DiskState how) {
        state = how;
    }

    void repair() {
        state = DiskState.OK;
        sync = Duration.ZERO;
        List<Runnable> writes = List.copyOf(waiting);
        waiting.clear();
        writes.forEach(Runnable::run);
    }

    void whenWritable(Runnable write) {
        if (state.isWritable()) {
            write.run();
        } else {
            waiting.add(write);
        }
    }
}
