package dev.quorumvip.agent.linux.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.quorumvip.agent.linux.Libc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Lowers the priority of a command that was started in an agent's cgroup from outside, for example by {@code kubectl exec}. The
 * two then share one CPU request, and a starting JVM would use it up (docs/adr/0029).
 *
 * <p>This runs at the start of every command, so it uses no logger and no lambda, and reads at most three files in all other
 * cases.
 */
public final class CommandPriority {
    /** The subcommands that hold a lease. */
    private static final Set<String> AGENTS = Set.of("start", "elect");

    private static final int LOWEST = 19;

    private final Path root;
    private final Path proc;

    /** @param root the directory that contains {@code proc} and {@code sys} */
    CommandPriority(Path root) {
        this.root = root;
        this.proc = root.resolve("proc");
    }

    /** Lowers this process's priority if necessary. Requires no privileges. Threads that start later inherit the priority. */
    public static void yieldToAgent(String... arguments) {
        CommandPriority priority = new CommandPriority(Path.of("/"));
        if (priority.mustYield(arguments)) {
            try {
                priority.lowerAllThreads();
            } catch (LinkageError e) {
                // Most commands work without JNA's native library. The others report that it is missing.
            }
        }
    }

    boolean mustYield(String... arguments) {
        if (arguments.length > 0 && AGENTS.contains(arguments[0])) {
            return false;
        }
        String groups = read("self", "cgroup");
        // The parent is in the same cgroup both for programs that the agent runs and for commands in a user's shell.
        if (!hasOwnWeight(groups) || groups.equals(read(parent(), "cgroup"))) {
            return false;
        }
        for (String process : list(proc)) {
            if (Character.isDigit(process.charAt(0)) && groups.equals(read(process, "cgroup")) && isAgent(process)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the cgroup has its own CPU weight. Without one, a low priority would yield to the whole machine. The lines are
     * {@code ID:CONTROLLERS:PATH} (cgroups(7)).
     */
    private boolean hasOwnWeight(String groups) {
        for (String line : groups.split("\n", -1)) {
            String[] fields = line.split(":", 3);
            if (fields.length == 3 && List.of(fields[1].split(",", -1)).contains("cpu")) {
                return !fields[2].equals("/");
            }
            // Version 2 comes last. A container sees its own group as the root, but the machine's root has no weight.
            if (fields.length == 3 && fields[1].isEmpty()) {
                return root.resolve("sys/fs/cgroup" + fields[2])
                        .resolve("cpu.weight")
                        .toFile()
                        .exists();
            }
        }
        return false;
    }

    /** The parent's PID, or "0" if the parent is outside this PID namespace. */
    private String parent() {
        for (String line : read("self", "status").split("\n", -1)) {
            if (line.startsWith("PPid:")) {
                return line.substring("PPid:".length()).strip();
            }
        }
        return "0";
    }

    /** The subcommand follows the image's launcher, or the main class. */
    private boolean isAgent(String process) {
        String commandLine = read(process, "cmdline");
        for (String agent : AGENTS) {
            if (commandLine.contains("/quorumvip\0" + agent + "\0")
                    || commandLine.contains(".QuorumVip\0" + agent + "\0")) {
                return true;
            }
        }
        return false;
    }

    /** On Linux, each thread has its own priority. The JVM may start new threads during the loop. */
    private void lowerAllThreads() {
        Set<String> lowered = new HashSet<>();
        for (boolean more = true; more; ) {
            more = false;
            for (String thread : list(proc.resolve("self/task"))) {
                if (lowered.add(thread)) {
                    Libc.setpriority(Libc.PRIO_PROCESS, Integer.parseInt(thread), LOWEST);
                    more = true;
                }
            }
        }
    }

    private static String[] list(Path directory) {
        return Objects.requireNonNullElse(directory.toFile().list(), new String[0]);
    }

    /** Reads a process's file. Empty if the process has exited or is hidden. */
    private String read(String process, String file) {
        try {
            return Files.readString(proc.resolve(process, file), ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
