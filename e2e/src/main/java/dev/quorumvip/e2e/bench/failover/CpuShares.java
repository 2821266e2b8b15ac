package dev.quorumvip.e2e.bench.failover;

import dev.quorumvip.e2e.bench.BusyLoops;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Control groups with the weights that the kubelet gives to CPU requests. They are removed when this is closed. */
final class CpuShares implements AutoCloseable {
    /** The agent's request in the chart and in the static Pod. */
    private static final int AGENT_MILLIS = 250;

    /** What the other Pods have requested of each core. */
    private static final int OTHERS_MILLIS = 900;

    private static final Path V1 = Path.of("/sys/fs/cgroup/cpu");
    private static final Path V2 = Path.of("/sys/fs/cgroup");

    private final boolean v1 = Files.exists(V1.resolve("cpu.shares"));
    private final Path root = v1 ? V1 : V2;
    private final List<Path> groups = new ArrayList<>();

    private CpuShares() {}

    /** Lets each node's processes compete with busy loops for this long. */
    static void compete(List<Node> nodes, Duration length, Runnable meanwhile)
            throws IOException, InterruptedException {
        try (BusyLoops loops = BusyLoops.start(true);
                CpuShares shares = new CpuShares()) {
            for (Node node : nodes) {
                shares.group(AGENT_MILLIS, node.namespace().processes());
            }
            shares.group(OTHERS_MILLIS * Runtime.getRuntime().availableProcessors(), loops.pids());
            Thread.sleep(length.dividedBy(2));
            meanwhile.run();
            Thread.sleep(length.dividedBy(2));
        }
    }

    private void group(int millis, List<? extends Number> pids) throws IOException {
        Path group = Files.createDirectory(
                root.resolve("quorumvip-bench-" + ProcessHandle.current().pid() + "-" + groups.size()));
        groups.add(group);
        int shares = millis * 1_024 / 1_000;
        // The default is 1,024 in version 1, and 100 in version 2.
        Files.writeString(group.resolve(v1 ? "cpu.shares" : "cpu.weight"), String.valueOf(v1 ? shares : millis / 10));
        for (Number pid : pids) {
            Files.writeString(group.resolve("cgroup.procs"), pid.toString());
        }
    }

    @Override
    public void close() throws IOException {
        for (Path group : groups) {
            for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
                Files.writeString(root.resolve("cgroup.procs"), pid);
            }
            Files.delete(group);
        }
    }
}
