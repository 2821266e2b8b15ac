package dev.quorumvip.operator.controlplane;

import dev.quorumvip.files.WholeFile;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The files that the init container writes for the other two containers, and for root's commands. */
public record RunDirectory(Path path) {
    private static final int CLUSTER_PORT = 8800;

    /** The init container runs with the agent's group. */
    private static final String ROOT_AND_AGENT = "r--r-----";

    private static final String ROOT_ONLY = "r--------";

    /**
     * @param config the agent's configuration, without its address
     * @param apiServer {@code HOST:PORT} of this machine's API server, whose address the agent uses too
     */
    void write(String config, String apiServer, ControlPlaneTrust trust, String stamp) throws IOException {
        String host = apiServer.substring(0, apiServer.lastIndexOf(':'));
        WholeFile.write(
                path.resolve("quorumvip.yaml"),
                "bind-cluster: \"" + host + ":" + CLUSTER_PORT + "\"\n" + config,
                ROOT_AND_AGENT);
        WholeFile.write(path.resolve("cluster.secret"), trust.clusterSecret(), ROOT_AND_AGENT);
        writeAll("tls", trust.forMachine(), ROOT_AND_AGENT);
        writeAll("chart", trust.forChart(), ROOT_ONLY);
        WholeFile.write(path.resolve("api-server"), apiServer, ROOT_ONLY);
        WholeFile.write(path.resolve("stamp"), stamp, ROOT_ONLY);
    }

    private void writeAll(String name, Map<String, String> files, String mode) throws IOException {
        Path directory = Files.createDirectories(path.resolve(name));
        for (Map.Entry<String, String> file : files.entrySet()) {
            WholeFile.write(directory.resolve(file.getKey()), file.getValue(), mode);
        }
    }

    /** This machine's certificate. */
    public TlsFiles tls() {
        return new TlsFiles(path.resolve("tls/tls.crt"), path.resolve("tls/tls.key"), path.resolve("tls/ca.crt"));
    }

    /** {@code HOST:PORT} of this machine's API server. */
    public String apiServer() throws IOException {
        return Files.readString(path.resolve("api-server"));
    }

    /** See {@link KubeadmFiles#stamp}. */
    String stamp() throws IOException {
        return Files.readString(path.resolve("stamp"));
    }

    /** See {@link ControlPlaneTrust#forChart}. */
    Map<String, String> forChart() throws IOException {
        Map<String, String> data = new HashMap<>();
        try (Stream<Path> files = Files.list(path.resolve("chart"))) {
            for (Path file : files.toList()) {
                data.put(String.valueOf(file.getFileName()), Files.readString(file));
            }
        }
        return data;
    }
}
