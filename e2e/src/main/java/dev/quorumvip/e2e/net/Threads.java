package dev.quorumvip.e2e.net;

import static dev.quorumvip.e2e.net.TestSyscalls.C;

import com.sun.jna.LastErrorException;
import java.io.File;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;

/** How the threads of a process are scheduled. */
public final class Threads {
    private static final int ESRCH = 3;

    /** CPU_SETSIZE. */
    private static final int MOST_CORES = 1_024;

    private Threads() {}

    /** Their nice values, by thread id. Empty if the process has ended. */
    public static Map<Integer, Integer> niceValues(long pid) {
        Map<Integer, Integer> values = new HashMap<>();
        forEach(pid, thread -> values.put(thread, C.getpriority(TestSyscalls.PRIO_PROCESS, thread)));
        return values;
    }

    /** The cores on which the calling thread may run. */
    public static BitSet ownCores() {
        long[] mask = new long[MOST_CORES / Long.SIZE];
        C.sched_getaffinity(0, MOST_CORES / Byte.SIZE, mask);
        return BitSet.valueOf(mask);
    }

    /** Lets all threads of this process run on these cores only. */
    public static void runOn(BitSet cores) {
        long[] mask = cores.toLongArray();
        forEach(
                ProcessHandle.current().pid(),
                thread -> C.sched_setaffinity(thread, (long) mask.length * Long.BYTES, mask));
    }

    private static void forEach(long pid, IntConsumer action) {
        for (String thread : Objects.requireNonNullElse(new File("/proc/" + pid + "/task").list(), new String[0])) {
            try {
                action.accept(Integer.parseInt(thread));
            } catch (LastErrorException e) {
                // A thread may have ended since the directory was listed.
                if (e.getErrorCode() != ESRCH) {
                    throw e;
                }
            }
        }
    }
}
