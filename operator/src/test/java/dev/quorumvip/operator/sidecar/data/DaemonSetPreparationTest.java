package dev.quorumvip.operator.sidecar.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.formation.ConfigMapFoundingStore;
import dev.quorumvip.operator.formation.Founding;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // set before each test
class DaemonSetPreparationTest {
    KubernetesMockServer server;
    KubernetesClient client;

    @TempDir
    Path root;

    private AgentData data;
    private String uid;
    private Instant createdAt;
    private int connections;
    private int failures;

    @BeforeEach
    void createCluster() throws IOException {
        data = new AgentData(Files.createDirectory(root.resolve("data")));
        var system = client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("kube-system")
                        .endMetadata()
                        .build())
                .create()
                .getMetadata();
        uid = system.getUid();
        createdAt = Instant.parse(system.getCreationTimestamp());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            a rebuilt cluster                                | other |  1 | -       | false
            a rebuilt cluster that has formed already        | other | -1 | another | false
            a rebuilt cluster with data of 0.4.0             | -     | -1 | -       | false
            a reinstallation                                 | this  | -1 | -       | true
            a reinstallation with data of 0.4.0              | -     |  1 | -       | true
            an upgrade of a node whose clock was behind      | -     | -1 | agents  | true
            a backup that is restored to the same machines   | other | -1 | agents  | true
            """)
    void keepsOnlyTheDataOfThisCluster(String name, String origin, int days, String recorded, boolean kept)
            throws Exception {
        runAgent(createdAt.plus(Duration.ofDays(days)));
        if (origin != null) {
            data.record(new AgentData.Origin(origin.equals("this") ? uid : origin, "former account"));
        }
        if (recorded != null) {
            new ConfigMapFoundingStore(client, "vip").decide(new Founding(List.of(), Optional.of(recorded)));
        }

        prepare(Duration.ZERO);

        assertThat(data.createdAt().isPresent()).isEqualTo(kept);
        assertThat(data.origin()).contains(new AgentData.Origin(uid, "account"));
    }

    @Test
    void onlyTheFirstStartNeedsTheApiServer() throws Exception {
        prepare(Duration.ZERO);
        runAgent(createdAt.minusSeconds(1));
        prepare(Duration.ZERO);

        assertThat(connections).isOne();
        assertThat(data.createdAt()).isPresent();
    }

    @Test
    void keepsTheDataWithoutAnApiServerAndDecidesAtTheNextStart() throws Exception {
        runAgent(createdAt.minusSeconds(1));
        failures = 2;

        prepare(Duration.ZERO);
        assertThat(data.createdAt()).isPresent();
        assertThat(data.origin()).isEmpty();

        prepare(Duration.ofHours(1));
        assertThat(data.createdAt()).isEmpty();
    }

    @Test
    void doesNotWaitForTheApiServerIfThereIsNoData() throws Exception {
        failures = 1;

        prepare(Duration.ofHours(1));

        assertThat(connections).isOne();
    }

    private void prepare(Duration patience) throws Exception {
        String claims = "{\"kubernetes.io\": {\"serviceaccount\": {\"uid\": \"account\"}}}";
        Path token = Files.writeString(
                root.resolve("token"), "e30." + Base64.getUrlEncoder().encodeToString(claims.getBytes(UTF_8)) + ".x");
        new DaemonSetPreparation(data, "vip", token, this::connect, patience, InstantSource.system()).prepare();
    }

    private KubernetesClient connect() {
        if (++connections <= failures) {
            throw new KubernetesClientException("connection refused");
        }
        return server.createClient();
    }

    private void runAgent(Instant at) throws IOException {
        Files.setLastModifiedTime(Files.writeString(data.path().resolve("identity"), "1"), FileTime.from(at));
        Files.writeString(data.path().resolve("membership"), "header\n{\"clusterId\": \"agents\"}");
    }
}
