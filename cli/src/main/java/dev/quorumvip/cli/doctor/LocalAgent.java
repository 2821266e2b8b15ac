package dev.quorumvip.cli.doctor;

import dev.quorumvip.agent.app.config.AgentConfigLoader;
import dev.quorumvip.agent.app.config.ConfigFlags;
import dev.quorumvip.agent.app.config.ConfigInspection;
import dev.quorumvip.agent.app.config.ConfigKey;
import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** Finds the settings of this machine's agent, and connects to it with them. */
public final class LocalAgent {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private LocalAgent() {}

    /** The static Pod's settings. Empty if there is no such Pod, or the user or the machine has another configuration. */
    public static Optional<ConfigFlags> ofStaticPod(
            AgentConfigLoader loader, ConfigFlags given, Path podConfig, TlsFiles podTls) {
        if (given.configFile().isPresent() || !Files.exists(podConfig)) {
            return Optional.empty();
        }
        ConfigInspection own = loader.inspect(given);
        if (!own.missing().contains(ConfigKey.BIND_CLUSTER) || !own.peers().isEmpty()) {
            return Optional.empty();
        }
        Map<ConfigKey, String> values = new EnumMap<>(ConfigKey.class);
        values.put(ConfigKey.TLS_CERT_FILE, podTls.certificate().toString());
        values.put(ConfigKey.TLS_KEY_FILE, podTls.key().toString());
        values.put(ConfigKey.TLS_CA_FILE, podTls.authorities().toString());
        values.putAll(given.values());
        return Optional.of(new ConfigFlags(values, Optional.of(podConfig.toString()), given.environmentFile()));
    }

    /** A client of the agent that listens at this address. It uses the agent's own certificate. */
    public static AgentClient client(HostPort http, Optional<TlsFiles> tls)
            throws TlsFilesException, UnknownHostException {
        InetAddress bound = http.resolve().getAddress();
        InetAddress ip = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
        String hostPort = new HostPort(ip.getHostAddress(), http.port()).toString();
        if (tls.isEmpty()) {
            return new AgentClient(Endpoint.http(hostPort), PATIENCE, Optional.empty());
        }
        try (TlsIdentity identity =
                TlsIdentity.open(tls.get(), Optional.empty(), InstantSource.system(), new TlsIdentity.Listener() {})) {
            return new AgentClient(Endpoint.https(hostPort), PATIENCE, Optional.of(ClientTls.of(identity)));
        }
    }
}
