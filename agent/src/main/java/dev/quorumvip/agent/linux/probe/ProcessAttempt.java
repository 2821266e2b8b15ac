package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.check.ProcessCheck;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** Looks for a process by its name in proc(5). It remembers the one that it found, so that most runs read one file. */
final class ProcessAttempt implements NetworkProbe.Attempt {
    /** A search reads a file of every process, so it is not repeated sooner while the check fails. */
    static final Duration SEARCH_AGAIN = Duration.ofSeconds(1);

    /** A daemon that forks and exits during one pass has a child that only the next pass lists. */
    private static final int PASSES = 2;

    /** Enough for the pid, the name and the state at the start of {@code stat}. */
    private static final int START_OF_STAT = 96;

    /** PROC_PID_INIT_INO in {@code linux/proc_ns.h}. */
    private static final String HOST_NAMESPACE = "pid:[4026531836]";

    private final ProcessCheck check;
    private final Path proc;
    private final MonotonicClock clock;
    private @Nullable String pid;
    private long nextSearch;
    private int misses;

    ProcessAttempt(ProcessCheck check, Path proc, MonotonicClock clock) {
        this.check = check;
        this.proc = proc;
        this.clock = clock;
        this.nextSearch = clock.nanos();
    }

    @Override
    public synchronized String make(Deadline deadline) throws IOException, FailedCheckException {
        if ((pid == null || !matches(pid)) && clock.nanos() - nextSearch >= 0) {
            pid = search();
            int threshold = check.timing().failureThreshold();
            misses = pid == null ? Math.min(misses + 1, threshold) : 0;
            nextSearch = clock.nanos() + (misses == threshold ? SEARCH_AGAIN.toNanos() : 0);
        }
        if (pid == null) {
            throw new FailedCheckException("no process is named " + check.process()
                    + (inContainer()
                            ? " in the agent's container. A Pod needs hostPID to see the host's processes"
                            : ""));
        }
        return "process " + pid + " is running";
    }

    private @Nullable String search() throws IOException {
        BitSet seen = new BitSet();
        for (int pass = 0; pass < PASSES; pass++) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(proc)) {
                for (Path entry : entries) {
                    String name = String.valueOf(entry.getFileName());
                    if (Character.isDigit(name.charAt(0)) && !seen.get(Integer.parseInt(name))) {
                        seen.set(Integer.parseInt(name));
                        if (matches(name)) {
                            return name;
                        }
                    }
                }
            } catch (IOException | DirectoryIteratorException e) {
                throw new IOException("cannot list " + proc, e);
            }
        }
        return null;
    }

    /** Reads {@code 812 (nginx) S 1 …}. The name may contain parentheses. A zombie does not count. */
    private boolean matches(String candidate) {
        String stat;
        try (InputStream in = new FileInputStream(proc + "/" + candidate + "/stat")) {
            stat = new String(in.readNBytes(START_OF_STAT), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return false;
        }
        String start = candidate + " (" + check.kernelName() + ") ";
        return stat.startsWith(start)
                && stat.indexOf(')', start.length()) < 0
                && !stat.startsWith("Z", start.length())
                && !stat.startsWith("X", start.length());
    }

    private boolean inContainer() {
        try {
            return !Files.readSymbolicLink(proc.resolve("self/ns/pid"))
                    .toString()
                    .equals(HOST_NAMESPACE);
        } catch (IOException unknown) {
            return false;
        }
    }
}
