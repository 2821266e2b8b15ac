package dev.quorumvip.bench.failover;

import static dev.quorumvip.e2e.net.TestSyscalls.C;

import dev.quorumvip.bench.BusyLoops;
import dev.quorumvip.bench.watch.Eyes;
import dev.quorumvip.e2e.net.CpuGroup;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestSyscalls;
import dev.quorumvip.e2e.net.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Treats each node's processes as a Pod, beside other Pods that use all the CPU time that they have requested. */
final class CpuShares implements AutoCloseable {
    /** The agent's request in the chart and in the static Pod. */
    private static final int AGENT_MILLIS = 250;

    /** What the other Pods have requested of each core. */
    private static final int OTHERS_MILLIS = 900;

    private final List<CpuGroup> groups = new ArrayList<>();

    /** The negative nice values that threads had before, by thread id. */
    private final Map<Integer, Integer> raised = new HashMap<>();

    private CpuShares() {}

    /** Meanwhile, the contender's status command runs again and again in the holder's Pod, if it has such a command. */
    static void compete(Stage stage, Node holder, Duration length) throws IOException, InterruptedException {
        List<Node> nodes = stage.standing().services().network().nodes();
        try (BusyLoops loops = BusyLoops.start(true);
                CpuShares shares = new CpuShares()) {
            for (Node node : nodes) {
                shares.pod(AGENT_MILLIS, node.namespace().processes());
            }
            shares.pod(OTHERS_MILLIS * Runtime.getRuntime().availableProcessors(), loops.pids());
            Instant end = Instant.now().plus(length);
            List<String> status = stage.standing().statusCommand(holder);
            if (!status.isEmpty()) {
                CpuGroup pod = shares.groups.get(nodes.indexOf(holder));
                repeat(
                        pod.exec(holder.namespace(), status),
                        end,
                        stage.directory().resolve("commands.log"));
            }
            Eyes.sleepUntil(end);
        }
    }

    private void pod(int millis, List<? extends Number> pids) throws IOException {
        CpuGroup group = CpuGroup.create(millis);
        groups.add(group);
        for (Number pid : pids) {
            group.add(pid.longValue());
            // A Pod lacks CAP_SYS_NICE, so its threads cannot raise their priority.
            Threads.niceValues(pid.longValue()).forEach((thread, nice) -> {
                if (nice < 0) {
                    raised.put(thread, nice);
                    C.setpriority(TestSyscalls.PRIO_PROCESS, thread, 0);
                }
            });
        }
    }

    /** A command may fail because of the load. But if all fail, they may never have run. */
    private static void repeat(List<String> command, Instant end, Path log) throws IOException, InterruptedException {
        List<Integer> exitCodes = new ArrayList<>();
        while (Instant.now().isBefore(end)) {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            OptionalInt exitCode = Programs.awaitEnd(process, Duration.between(Instant.now(), end));
            exitCode.ifPresent(exitCodes::add);
            process.destroyForcibly().waitFor();
        }
        if (!exitCodes.isEmpty() && !exitCodes.contains(0)) {
            throw new IllegalStateException("each status command failed: " + Files.readString(log));
        }
    }

    @Override
    public void close() throws IOException {
        for (CpuGroup group : groups) {
            group.close();
        }
        raised.forEach((thread, nice) -> C.setpriority(TestSyscalls.PRIO_PROCESS, thread, nice));
    }
}
