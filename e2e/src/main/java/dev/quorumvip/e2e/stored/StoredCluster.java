package dev.quorumvip.e2e.stored;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * An archive with the data directories of one cluster, each named after its node, and with the state that the release reported
 * before its agents ended.
 */
record StoredCluster(String release, Situation situation) {
    private static final String REPORT = "reported.json";
    private static final ObjectMapper JSON = new ObjectMapper();

    Path archive() {
        return Launcher.path()
                .resolveSibling("../e2e/src/test/resources/stored")
                .normalize()
                .resolve(this + ".tar.gz");
    }

    /** Archives the directories of these nodes, whose agents must have ended. */
    void pack(Cluster cluster, List<Node> nodes, Reported reported) throws IOException {
        JSON.writerWithDefaultPrettyPrinter()
                .writeValue(cluster.directory().resolve(REPORT).toFile(), reported);
        Files.createDirectories(archive().resolveSibling(""));
        List<String> command = new ArrayList<>(List.of("tar", "--create", "--gzip", "--sort=name", "--numeric-owner"));
        // The reserve has no data, and cannot be compressed.
        command.add("--exclude=reserve");
        command.addAll(List.of("--file=" + archive(), "--directory=" + cluster.directory(), REPORT));
        nodes.forEach(node -> command.add(node.name()));
        Programs.run(command.toArray(String[]::new));
    }

    /** Extracts the data directories into {@code directory}. */
    Reported unpack(Path directory) throws IOException {
        Programs.run("tar", "--extract", "--no-same-owner", "--file=" + archive(), "--directory=" + directory);
        return JSON.readValue(directory.resolve(REPORT).toFile(), Reported.class);
    }

    /** Starts an agent on an extracted directory, under the name that the cluster knows. */
    static void start(Cluster cluster, Node node, Reported reported) {
        StartOptions options = cluster.optionsAlone(node);
        cluster.start(node, options.named(reported.member(node).path("name").asText()));
    }

    @Override
    public String toString() {
        return release + "-" + situation;
    }
}
