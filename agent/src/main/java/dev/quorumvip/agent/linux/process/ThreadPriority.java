package dev.quorumvip.agent.linux.process;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the kernel which threads leases depend on, and which can wait. A priority or policy that the user has given the
 * process stays.
 *
 * <p>No thread gets less processor time than a normal one. The JVM stops all threads to collect garbage, and waits for the
 * last one to get there. On busy cores, one with nice 10 holds up the leases for 100 to 400 ms.
 *
 * <p>A sandbox may forbid these changes, and a low nice value needs CAP_SYS_NICE or RLIMIT_NICE. A thread then stays as it
 * is, which matters only on a busy machine.
 */
public final class ThreadPriority {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadPriority.class);

    private static final Path OWN_THREADS = Path.of("/proc/self/task");

    /** HotSpot's names are "C1 CompilerThread0" and so on. The kernel keeps the first 15 bytes (comm in proc(5)). */
    private static final Set<String> COMPILERS = Set.of("C1 CompilerThre", "C2 CompilerThre");

    /** Collects the garbage, while all Java threads stand still. */
    private static final String COLLECTOR = "VM Thread";

    /** On a busy machine, such a thread gets nine times what a normal one gets (sched(7)). */
    static final int URGENT = -10;

    /** The calling thread, for setpriority(2). On Linux, each thread has its own priority. */
    private static final int THIS_THREAD = 0;

    private ThreadPriority() {}

    /** A thread that raises its priority when it starts. Threads and programs that it starts are normal ones. */
    public static Thread urgent(Runnable work) {
        return Threads.essential("urgent").unstarted(() -> {
            raise(THIS_THREAD);
            work.run();
        });
    }

    /**
     * Raises the priority of the JVM's collector, and gives its compilers SCHED_BATCH, so that they interrupt no thread when
     * they wake up. They wake up during a first handover, and would slow down the very code that they compile. Later
     * compiler threads inherit the policy.
     */
    public static void adjustJvm() {
        names().forEach((thread, name) -> {
            if (name.equals(COLLECTOR)) {
                raise(thread);
            } else if (COMPILERS.contains(name)) {
                schedule(thread, Libc.SCHED_BATCH);
            }
        });
    }

    private static void raise(int thread) {
        if (schedule(thread, Libc.SCHED_OTHER | Libc.SCHED_RESET_ON_FORK)
                && Libc.setpriority(Libc.PRIO_PROCESS, thread, URGENT) != 0) {
            int errno = Libc.errno();
            LOG.atDebug().addKeyValue("errno", errno).log("cannot raise a thread's priority");
        }
    }

    /** Sets the policy of a thread that is a normal one so far. Returns whether it did. */
    private static boolean schedule(int thread, int policy) {
        return Libc.getpriority(Libc.PRIO_PROCESS, thread) == 0
                && Libc.sched_getscheduler(thread) == Libc.SCHED_OTHER
                && Libc.sched_setscheduler(thread, policy, new int[] {0}) == 0;
    }

    /** The names of this process's threads, by id. */
    static Map<Integer, String> names() {
        Map<Integer, String> found = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(OWN_THREADS)) {
            for (Path thread : threads) {
                found.put(Integer.valueOf(thread.getFileName().toString()), nameOf(thread));
            }
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("reason", e.getMessage()).log("cannot list the JVM's threads");
        }
        return found;
    }

    private static String nameOf(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).strip();
        } catch (IOException e) {
            return ""; // It has ended since the directory was listed.
        }
    }
}
