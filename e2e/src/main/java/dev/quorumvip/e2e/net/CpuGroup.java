package dev.quorumvip.e2e.net;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A control group with the weight that the kubelet gives to a CPU request. Closing it moves its processes to the root group. */
public final class CpuGroup implements AutoCloseable {
    private static final boolean V1 = Files.exists(Path.of("/sys/fs/cgroup/cpu/cpu.shares"));
    private static final Path ROOT = Path.of(V1 ? "/sys/fs/cgroup/cpu" : "/sys/fs/cgroup");
    private static final String PROCESSES = "cgroup.procs";
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final Path directory;

    private CpuGroup(Path directory) {
        this.directory = directory;
    }

    /** Whether this process may create groups. */
    public static boolean isPossible() throws IOException {
        Path controllers = ROOT.resolve("cgroup.subtree_control");
        return Files.isWritable(ROOT.resolve(PROCESSES))
                && (V1
                        || List.of(Files.readString(controllers).strip().split(" "))
                                .contains("cpu"));
    }

    /** @param millis the request, in thousandths of a core */
    public static CpuGroup create(int millis) throws IOException {
        Path directory = Files.createDirectory(
                ROOT.resolve("quorumvip-" + ProcessHandle.current().pid() + "-" + NUMBER.incrementAndGet()));
        try {
            // The default is 1,024 in version 1, and 100 in version 2.
            Files.writeString(
                    directory.resolve(V1 ? "cpu.shares" : "cpu.weight"),
                    String.valueOf(V1 ? millis * 1_024 / 1_000 : millis / 10));
        } catch (IOException e) {
            Files.delete(directory);
            throw e;
        }
        return new CpuGroup(directory);
    }

    public void add(long pid) throws IOException {
        move(pid, directory);
    }

    /** {@code command} as one that enters this group and the namespace from outside, as with {@code kubectl exec}. */
    public List<String> exec(NetworkNamespace namespace, List<String> command) {
        // 'ip netns exec' would hide /sys/fs/cgroup, which a container has.
        List<String> all = new ArrayList<>(List.of(
                "sh",
                "-c",
                "echo $$ > \"$0\" && exec nsenter --net=\"$@\"",
                directory.resolve(PROCESSES).toString(),
                namespace.file().toString()));
        all.addAll(command);
        return all;
    }

    private static void move(long pid, Path group) throws IOException {
        try {
            Files.writeString(group.resolve(PROCESSES), String.valueOf(pid));
        } catch (IOException e) {
            if (ProcessHandle.of(pid).isPresent()) {
                throw e;
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (String pid : Files.readAllLines(directory.resolve(PROCESSES))) {
            move(Long.parseLong(pid), ROOT);
        }
        Files.delete(directory);
    }
}
