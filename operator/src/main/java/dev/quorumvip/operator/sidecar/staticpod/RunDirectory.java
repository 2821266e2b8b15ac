package dev.quorumvip.operator.sidecar.staticpod;

import dev.quorumvip.allocation.Address;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials;
import dev.quorumvip.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The files that the init container writes for the other two containers, and for root's commands. */
public record RunDirectory(Path path) {
    private static final int CLUSTER_PORT = 8800;
    private static final String CONFIG = "quorumvip.yaml";

    /** The init container runs with the agent's group. */
    private static final String ROOT_AND_AGENT = "r--r-----";

    private static final String ROOT_ONLY = "r--------";

    /**
     * @param config the agent's configuration, without its address
     * @param apiServer {@code HOST:PORT} of this machine's API server, whose address the agent uses too
     */
    void write(String config, String apiServer, ControlPlaneCredentials credentials, String stamp) throws IOException {
        update(
                path.resolve(CONFIG),
                "bind-cluster: \"" + host(apiServer) + ":" + CLUSTER_PORT + "\"\n" + config,
                ROOT_AND_AGENT);
        use(credentials);
        update(path.resolve("api-server"), apiServer, ROOT_ONLY);
        stamp(stamp);
    }

    /** Writes the files that differ. A running agent reads them again by itself. */
    void use(ControlPlaneCredentials credentials) throws IOException {
        update(path.resolve("cluster.secret"), credentials.clusterSecret(), ROOT_AND_AGENT);
        updateAll("tls", credentials.forMachine(), ROOT_AND_AGENT);
        updateAll("chart", credentials.data(), ROOT_ONLY);
    }

    private void updateAll(String name, Map<String, String> files, String mode) throws IOException {
        Path directory = Files.createDirectories(path.resolve(name));
        for (Map.Entry<String, String> file : files.entrySet()) {
            update(directory.resolve(file.getKey()), file.getValue(), mode);
        }
        try (Stream<Path> present = Files.list(directory)) {
            for (Path file : present.toList()) {
                if (!files.containsKey(String.valueOf(file.getFileName()))) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void update(Path file, String text, String mode) throws IOException {
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            WholeFile.write(file, text, mode);
        }
    }

    private static String host(String apiServer) {
        return apiServer.substring(0, apiServer.lastIndexOf(':'));
    }

    /** The agent's own address, if that selects its default interface. */
    Optional<Address> addressOfDefaultInterface() throws IOException {
        return Files.readAllLines(path.resolve(CONFIG)).contains("iface: auto")
                ? Optional.of(Address.parse(host(apiServer()).replaceAll("[\\[\\]]", "")))
                : Optional.empty();
    }

    void stamp(String stamp) throws IOException {
        update(path.resolve("stamp"), stamp, ROOT_ONLY);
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

    /** See {@link ControlPlaneCredentials#data}. */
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
