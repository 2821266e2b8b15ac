package dev.quorumvip.operator.sidecar.staticpod;

import dev.quorumvip.files.StaticPodState;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials;
import dev.quorumvip.operator.sidecar.data.AgentData;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/** This machine's copy of the cluster's credentials. The agent starts with it, whatever {@code sa.key} is by then. */
record StoredCredentials(AgentData data) {
    private static final String HANDLED_KEY = "sa.key.fingerprint";

    Optional<ControlPlaneCredentials> credentials() throws IOException {
        Map<String, String> stored = read();
        stored.remove(HANDLED_KEY);
        return Optional.of(new ControlPlaneCredentials(stored)).filter(ControlPlaneCredentials::servesMachines);
    }

    /** The fingerprint of this machine's last {@code sa.key} that the cluster has adopted, or "". */
    String handledKey() throws IOException {
        return read().getOrDefault(HANDLED_KEY, "");
    }

    void store(ControlPlaneCredentials credentials, String handledKey) throws IOException {
        Map<String, String> wanted = new HashMap<>(credentials.data());
        wanted.put(HANDLED_KEY, handledKey);
        if (!wanted.equals(read())) {
            Properties properties = new Properties();
            properties.putAll(wanted);
            StringWriter text = new StringWriter();
            properties.store(text, null);
            Files.createDirectories(file().getParent());
            WholeFile.write(file(), text.toString(), "r--------");
        }
    }

    private Map<String, String> read() throws IOException {
        Properties properties = new Properties();
        if (Files.exists(file())) {
            properties.load(new StringReader(Files.readString(file())));
        }
        Map<String, String> stored = new HashMap<>();
        properties.forEach((key, text) -> stored.put((String) key, (String) text));
        return stored;
    }

    private Path file() {
        return new StaticPodState(data.path()).credentials();
    }
}
