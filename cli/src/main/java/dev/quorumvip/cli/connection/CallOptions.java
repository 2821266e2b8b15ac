package dev.quorumvip.cli.connection;

import dev.quorumvip.cli.command.CommandFailedException;
import dev.quorumvip.cli.manifest.StaticPodFiles;
import dev.quorumvip.cli.service.AgentService;
import dev.quorumvip.client.AgentClient;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.client.Endpoint;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsFilesException;
import dev.quorumvip.tls.TlsIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** How long to wait for an agent, and who the user is towards one that speaks HTTPS. */
public final class CallOptions {
    private final List<AgentClient> clients = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "5s",
            description = "How long to wait for the agent's answer, such as 500ms, 5s or 1m. Default: ${DEFAULT-VALUE}")
    private Duration timeout = Duration.ofSeconds(5);

    @Option(
            names = "--tls-cert-file",
            paramLabel = "FILE",
            defaultValue = "${env:QUORUMVIP_TLS_CERT_FILE:-}",
            description = "PEM file with your certificate, for agents that use TLS. A certificate for the DNS name "
                    + "operator.quorumvip allows changes. A certificate for agent.quorumvip allows only reading. Requires"
                    + " --tls-key-file and --tls-ca-file. Environment variable: QUORUMVIP_TLS_CERT_FILE")
    private String certificate = "";

    @Option(
            names = "--tls-key-file",
            paramLabel = "FILE",
            defaultValue = "${env:QUORUMVIP_TLS_KEY_FILE:-}",
            description = "PEM file with the certificate's private key. Environment variable: QUORUMVIP_TLS_KEY_FILE")
    private String key = "";

    @Option(
            names = "--tls-ca-file",
            paramLabel = "FILE",
            defaultValue = "${env:QUORUMVIP_TLS_CA_FILE:-}",
            description =
                    "PEM file with the CA that signed the agents' certificates. Environment variable: QUORUMVIP_TLS_CA_FILE")
    private String authorities = "";

    /** Closes the clients that a command has made. The JVM would wait 0.3 s for their threads before it exits. */
    public static void closeClients(CommandSpec command) {
        if (command.userObject() instanceof CallOptions options) {
            options.clients.forEach(AgentClient::close);
        }
        command.mixins().values().forEach(CallOptions::closeClients);
    }

    /** A client of that agent, over HTTPS if there are files for it. It is closed when the command ends. */
    public AgentClient client(Endpoint endpoint) {
        AgentClient client = newClient(endpoint);
        clients.add(client);
        return client;
    }

    private AgentClient newClient(Endpoint endpoint) {
        List<Path> files = Stream.of(certificate, key, authorities)
                .filter(file -> !file.isBlank())
                .map(Path::of)
                .toList();
        if (files.isEmpty() && endpoint.hostPort().equals(StaticPodFiles.HTTP)) {
            files = Optional.of(StaticPodFiles.TLS)
                    .filter(tls -> Files.isReadable(tls.key()))
                    .or(() -> AgentService.ofThisMachine().witnessTls())
                    .map(tls -> List.of(tls.certificate(), tls.key(), tls.authorities()))
                    .orElse(List.of());
        }
        if (files.isEmpty()) {
            return AgentClient.patient(endpoint, timeout, Optional.empty());
        }
        if (files.size() < 3) {
            throw CommandFailedException.usage(
                    "--tls-cert-file, --tls-key-file and --tls-ca-file: give all three options, or none");
        }
        ClientTls tls = identity(new TlsFiles(files.get(0), files.get(1), files.get(2)));
        return AgentClient.patient(Endpoint.https(endpoint.hostPort()), timeout, Optional.of(tls));
    }

    public static ClientTls identity(TlsFiles files) {
        try {
            TlsIdentity identity =
                    TlsIdentity.open(files, Optional.empty(), InstantSource.system(), new TlsIdentity.Listener() {});
            // Following events and watching the status may outlive a certificate. If the next one cannot be used, that
            // shows when this one is refused.
            identity.start();
            return ClientTls.of(identity);
        } catch (TlsFilesException e) {
            throw CommandFailedException.usage(String.valueOf(e.getMessage()));
        }
    }
}
