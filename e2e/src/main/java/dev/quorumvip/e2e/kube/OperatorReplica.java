package dev.quorumvip.e2e.kube;

import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.net.NetworkNamespace;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One process of the operator, inside a namespace. */
public final class OperatorReplica implements AutoCloseable {
    private final Process process;
    private final Path log;
    private final long logStart;

    private OperatorReplica(Process process, Path log, long logStart) {
        this.process = process;
        this.log = log;
        this.logStart = logStart;
    }

    /**
     * Starts one.
     *
     * @param home the checkout that it is of
     * @param kubeconfig who it is to the API server
     * @param arguments further options
     */
    public static OperatorReplica start(
            Path home, NetworkNamespace namespace, Path kubeconfig, Path log, String identity, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "KUBECONFIG=" + kubeconfig,
                home.resolve("bin/quorumvip-operator").toString(),
                "--namespace=" + TestApiServer.NAMESPACE,
                "--identity=" + identity,
                "--http-port=0"));
        command.addAll(List.of(arguments));
        long logStart = Files.exists(log) ? Files.size(log) : 0;
        return new OperatorReplica(namespace.start(command, log), log, logStart);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    /** What it has written so far, and none of the same name before it. */
    public String output() throws IOException {
        byte[] all = Files.readAllBytes(log);
        int start = Math.toIntExact(logStart);
        return new String(all, start, all.length - start, StandardCharsets.UTF_8);
    }

    /** {@code kill -9}. */
    public void kill() {
        process.destroyForcibly();
        Programs.awaitEnd(process, Duration.ofSeconds(10));
    }

    /** SIGTERM, and its exit code; kills it if it does not end. */
    public int terminate() {
        process.destroy();
        int code = Programs.awaitEnd(process, Cluster.PATIENCE).orElse(-1);
        close();
        return code;
    }

    @Override
    public void close() {
        kill();
    }
}
