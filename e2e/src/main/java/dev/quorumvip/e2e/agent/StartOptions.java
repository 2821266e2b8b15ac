package dev.quorumvip.e2e.agent;

import dev.quorumvip.e2e.net.Node;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The command line of {@code quorumvip start}.
 *
 * @param settings values by option, each of which can be replaced
 * @param more further arguments, as they are
 */
public record StartOptions(SortedMap<String, String> settings, List<String> more) {
    public static final int CLUSTER_PORT = 8800;
    public static final int HTTP_PORT = 9900;

    /** Those of a node that founds a cluster alone; see {@link #joining} and {@link #foundedBy} for others. */
    public static StartOptions alone(Node node, Path dataDir, Path secretFile) {
        return new StartOptions(
                new TreeMap<>(Map.of(
                        // The namespaces of one machine share its host name.
                        "--node-name", node.name(),
                        "--data-dir", dataDir.toString(),
                        "--bind-cluster", clusterAddress(node),
                        "--bind-http", "127.0.0.1:" + HTTP_PORT,
                        "--iface", Node.INTERFACE,
                        "--cluster-secret-file", secretFile.toString())),
                List.of());
    }

    /** {@code HOST:PORT} of a node's agent towards its peers. */
    public static String clusterAddress(Node node) {
        return node.address() + ":" + CLUSTER_PORT;
    }

    public StartOptions joining(List<Node> members) {
        return set("--join", addresses(members));
    }

    public StartOptions foundedBy(List<Node> founders) {
        return set("--initial-peers", addresses(founders));
    }

    /** With another {@code HOST:PORT} towards its peers. */
    public StartOptions at(String bindCluster) {
        return set("--bind-cluster", bindCluster);
    }

    public StartOptions named(String nodeName) {
        return set("--node-name", nodeName);
    }

    public StartOptions storedIn(Path dataDir) {
        return set("--data-dir", dataDir.toString());
    }

    /** With REST at this {@code HOST:PORT}. */
    public StartOptions servingOn(String httpAddress) {
        return set("--bind-http", httpAddress);
    }

    /** With the interface of this name, or {@code auto}. */
    public StartOptions on(String interfaceName) {
        return set("--iface", interfaceName);
    }

    public StartOptions withSecret(Path secretFile) {
        return set("--cluster-secret-file", secretFile.toString());
    }

    public StartOptions withoutSecret() {
        SortedMap<String, String> changed = new TreeMap<>(settings);
        changed.remove("--cluster-secret-file");
        return new StartOptions(changed, more);
    }

    private StartOptions set(String option, String value) {
        SortedMap<String, String> changed = new TreeMap<>(settings);
        changed.put(option, value);
        return new StartOptions(changed, more);
    }

    public StartOptions with(String... arguments) {
        List<String> all = new ArrayList<>(more);
        all.addAll(List.of(arguments));
        return new StartOptions(settings, List.copyOf(all));
    }

    public String nodeName() {
        return settings.getOrDefault("--node-name", "");
    }

    /** {@code start} and what follows it. */
    public List<String> arguments() {
        List<String> arguments = new ArrayList<>(List.of("start"));
        settings.forEach((option, value) -> arguments.addAll(List.of(option, value)));
        arguments.addAll(more);
        return arguments;
    }

    private static String addresses(List<Node> nodes) {
        return nodes.stream().map(StartOptions::clusterAddress).collect(Collectors.joining(","));
    }
}
