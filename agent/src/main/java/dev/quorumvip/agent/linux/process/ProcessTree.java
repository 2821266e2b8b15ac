package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.linux.Libc;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** Kills a process and its descendants. */
public final class ProcessTree {
    private static final int SIGSTOP = 19;

    /** A process of another user cannot be stopped, and may start new ones for ever. */
    private static final int SEARCHES_MAX = 10;

    private ProcessTree() {}

    /**
     * Stops each process before it looks for its children. A child that is started after the last search would get
     * another parent, and go on.
     */
    public static void kill(ProcessHandle root) {
        SequencedSet<ProcessHandle> stopped = new LinkedHashSet<>();
        List<ProcessHandle> running = List.of(root);
        for (int search = 0; search < SEARCHES_MAX && !running.isEmpty(); search++) {
            running.stream().filter(ProcessHandle::isAlive).forEach(process -> Libc.kill((int) process.pid(), SIGSTOP));
            stopped.addAll(running);
            running =
                    root.descendants().filter(child -> !stopped.contains(child)).toList();
        }
        stopped.addAll(running);
        stopped.reversed().forEach(ProcessHandle::destroyForcibly);
    }
}
