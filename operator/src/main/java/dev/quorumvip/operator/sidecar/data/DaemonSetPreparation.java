package dev.quorumvip.operator.sidecar.data;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorumvip.operator.formation.ConfigMapFoundingStore;
import dev.quorumvip.operator.formation.Founding;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a node's data directory for the DaemonSet's agent. It needs the API server only at the first start after an
 * installation. Without an answer it keeps the data, because the network may need a VIP before it reaches the API server.
 *
 * @param namespace the namespace of the operator's ConfigMap
 * @param token the file with the service account's token
 * @param patience how long to wait for the API server if there is data
 */
public record DaemonSetPreparation(
        AgentData data,
        String namespace,
        Path token,
        Supplier<KubernetesClient> connect,
        Duration patience,
        InstantSource wall) {
    private static final Logger LOG = LoggerFactory.getLogger(DaemonSetPreparation.class);
    private static final Duration ASK_AGAIN = Duration.ofMillis(500);

    /** The agent's record of its cluster: a header line, and then JSON. */
    private static final String MEMBERSHIP = "membership";

    public void prepare() throws IOException, InterruptedException {
        String stamp = stamp();
        if (data.origin().filter(origin -> origin.stamp().equals(stamp)).isEmpty()) {
            Optional<Installation> installation = await(stamp, data.createdAt().isPresent() ? patience : Duration.ZERO);
            if (installation.isPresent()) {
                ForeignData.setAside(data, installation.get(), wall.instant());
                data.record(new AgentData.Origin(installation.get().uid(), stamp));
            }
        }
        data.giveToAgent();
    }

    /** @param recorded the agents' cluster that the operator's ConfigMap names */
    private record Installation(String stamp, String uid, Instant createdAt, Optional<String> recorded)
            implements ForeignData.Cluster {
        /** This keeps the data in an upgrade whatever the clocks say, and where a backup is restored to the same machines. */
        @Override
        public boolean claims(AgentData data) throws IOException {
            Path file = data.path().resolve(MEMBERSHIP);
            List<String> parts =
                    Files.exists(file) ? List.of(Files.readString(file).split("\n", 2)) : List.of();
            return parts.size() == 2 && recorded.isPresent() && recorded.equals(field(parts.getLast(), "/clusterId"));
        }
    }

    private Optional<Installation> await(String stamp, Duration limit) throws InterruptedException {
        long began = System.nanoTime();
        WaitLog waiting = new WaitLog(LOG);
        while (true) {
            try (KubernetesClient client = connect.get()) {
                ObjectMeta system =
                        client.namespaces().withName("kube-system").require().getMetadata();
                return Optional.of(new Installation(
                        stamp,
                        system.getUid(),
                        Instant.parse(system.getCreationTimestamp()),
                        new ConfigMapFoundingStore(client, namespace).read().flatMap(Founding::clusterId)));
            } catch (KubernetesClientException e) {
                if (System.nanoTime() - began >= limit.toNanos()) {
                    LOG.atWarn()
                            .addKeyValue("reason", Reason.of(e))
                            .log("cannot tell which Kubernetes cluster this is; the data directory stays as it is");
                    return Optional.empty();
                }
                waiting.because("only the API server can tell whether the data directory belongs to its cluster: "
                        + Reason.of(e));
            }
            Thread.sleep(ASK_AGAIN);
        }
    }

    /** The service account's UID, which is a claim of its token. If the token has another form, a value that matches nothing. */
    private String stamp() throws IOException {
        List<String> parts = List.of(Files.readString(token).strip().split("\\.", -1));
        Optional<String> uid = parts.size() == 3
                ? field(
                        new String(Base64.getUrlDecoder().decode(parts.get(1)), StandardCharsets.UTF_8),
                        "/kubernetes.io/serviceaccount/uid")
                : Optional.empty();
        return uid.orElseGet(() -> UUID.randomUUID().toString());
    }

    private static Optional<String> field(String json, String pointer) {
        try {
            return Optional.ofNullable(
                    new ObjectMapper().readTree(json).at(pointer).textValue());
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
