package dev.quorumvip.bench.pods;

import dev.quorumvip.bench.contender.Standing;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.fault.Services;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.kubetesting.ApiServer;
import dev.quorumvip.kubetesting.ApiServerOptions;
import dev.quorumvip.kubetesting.KubeAssets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A {@link Workload} on every node of a segment, with a real API server. That runs on the client's machine, so a node that is
 * cut off from its clients loses the API server too.
 */
final class PodCluster implements Standing, Services {
    /** A kubelet looks once a second for containers that have ended. */
    private static final Duration RESTART = Duration.ofSeconds(1);

    private final TestNetwork network;
    private final Path directory;
    private final ApiServer server;
    private final Map<Node, RestartedProcess> pods = new LinkedHashMap<>();

    private PodCluster(TestNetwork network, Path directory, ApiServer server) {
        this.network = network;
        this.directory = directory;
        this.server = server;
    }

    static PodCluster start(TestNetwork network, Path directory, KubeAssets assets, Workload workload)
            throws IOException {
        Cluster.deleteTree(directory);
        Files.createDirectories(directory);
        ApiServer server = ApiServer.start(new ApiServerOptions(assets, directory)
                .inNamespace(network.client().name(), TestNetwork.CLIENT_ADDRESS));
        PodCluster cluster = new PodCluster(network, directory, server);
        try {
            workload.install(server.kubectl(), network.nodes());
            Path kubeconfig = server.adminKubeconfig();
            for (Node node : network.nodes()) {
                List<String> command = workload.command(node, kubeconfig);
                cluster.pods.put(node, RestartedProcess.start(() -> cluster.launch(node, command), RESTART));
            }
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private Process launch(Node node, List<String> command) {
        try {
            return node.namespace().start(command, log(node));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command + " on " + node, e);
        }
    }

    private Path log(Node node) {
        return directory.resolve(node.name() + ".log");
    }

    @Override
    public RestartedProcess service(Node node) {
        return Optional.ofNullable(pods.get(node)).orElseThrow(() -> new IllegalStateException("no Pod on " + node));
    }

    @Override
    public void restart(Node node) {
        service(node).ensureRunning();
    }

    @Override
    public Services services() {
        return this;
    }

    @Override
    public TestNetwork network() {
        return network;
    }

    @Override
    public boolean whole() {
        return pods.values().stream().allMatch(RestartedProcess::runs);
    }

    @Override
    public String condition() {
        return pods.keySet().stream()
                .map(node -> node
                        + (service(node).runs() ? ": runs\n  " : ": does not run\n  ")
                        + String.join("\n  ", Cluster.lastLines(log(node))))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        try (network;
                server) {
            pods.values().forEach(RestartedProcess::remove);
        }
    }
}
