package dev.quorumvip.operator.sidecar.staticpod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.operator.sidecar.data.AgentData;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // set before each test
class PreparationTest {
    private static final Instant INSTALLED = Instant.parse("2026-01-01T12:00:00Z");
    private static final Instant LATER = INSTALLED.plus(Duration.ofDays(1));

    KubernetesMockServer server;
    KubernetesClient client;

    @TempDir
    Path root;

    private KubeadmFiles kubeadm;
    private RunDirectory run;
    private AgentData data;
    private int connections;

    @BeforeEach
    void runKubeadm() throws IOException {
        Files.createDirectories(root.resolve("etc/manifests"));
        Files.createDirectories(root.resolve("etc/pki"));
        kubeadm = new KubeadmFiles(root.resolve("etc"));
        run = new RunDirectory(Files.createDirectory(root.resolve("run")));
        data = new AgentData(Files.createDirectory(root.resolve("data")));
        advertise("192.0.2.11:6443");
        writeKey("first", INSTALLED);
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("kube-system")
                        .endMetadata()
                        .build())
                .create();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {"192.0.2.11:6443, 192.0.2.11:8800", "'[2001:db8::11]:8443', [2001:db8::11]:8800"})
    void theAgentGetsTheAddressOfTheApiServer(String endpoint, String own) throws Exception {
        advertise(endpoint);

        prepare();

        assertThat(run.path().resolve("quorumvip.yaml")).hasContent("bind-cluster: \"" + own + "\"\niface: auto");
        assertThat(run.apiServer()).isEqualTo(endpoint.replace("'", ""));
    }

    @Test
    void namesMissingKubeadmFiles() throws Exception {
        Files.writeString(root.resolve("etc/pki/sa.key"), "");
        assertThatThrownBy(this::prepare).hasMessageEndingWith("sa.key contains no private key");

        Files.writeString(root.resolve("etc/manifests/kube-apiserver.yaml"), "kind: Pod");
        assertThatThrownBy(this::prepare).hasMessageContaining("kube-apiserver.yaml lacks the annotation");
        assertThat(run.path()).isEmptyDirectory();
    }

    @Test
    void findsTheKeyInAnotherCertificatesDir() throws Exception {
        Path manifest = root.resolve("etc/manifests/kube-apiserver.yaml");
        String before = Files.readString(manifest);
        String secret = kubeadm.trust().clusterSecret();
        Files.move(root.resolve("etc/pki"), root.resolve("etc/ssl"));
        Files.writeString(manifest, before + "- --service-account-signing-key-file=/etc/kubernetes/ssl/sa.key\n");
        assertThat(kubeadm.trust().clusterSecret()).isEqualTo(secret);

        Path outside = root.resolve("srv");
        Files.writeString(manifest, before + "- --service-account-signing-key-file=" + outside + "/sa.key\n");
        assertThatThrownBy(this::prepare).hasMessageEndingWith("--certificates-dir " + outside);
        Files.move(root.resolve("etc/ssl"), outside);
        prepare();
        assertThat(run.path().resolve("cluster.secret")).hasContent(secret);
    }

    /** The value is from {@code openssl kdf}. Agents of all releases must agree on it. */
    @Test
    void theSecretDependsOnlyOnTheKey() {
        assertThat(new ControlPlaneTrust("a\r\nkey\n").clusterSecret())
                .isEqualTo("26a61f3b0f05c8e97f0757eb13b005cfc9e228081be127e00eed3de5b7624990");
    }

    @Test
    void machinesTrustEachOtherOnlyWithTheSameKey() throws Exception {
        X509Certificate[] first = {prepareIdentity().certificate()};

        assertThat(TlsRole.of(first[0])).containsExactlyInAnyOrder(TlsRole.values());
        assertThat(prepareIdentity().stillTrusts(first)).isTrue();
        writeKey("second", LATER);
        assertThat(prepareIdentity().stillTrusts(first)).isFalse();
    }

    @Test
    void theAgentCanReadItsOwnFilesAndNotTheCharts() throws Exception {
        prepare();

        assertThat(Stream.of("cluster.secret", "tls/tls.key", "chart/tls.key")
                        .map(run.path()::resolve)
                        .toList())
                .extracting(file -> PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .containsExactly("r--r-----", "r--r-----", "r--------");
    }

    @Test
    void neitherTheFirstStartNorARebootNeedsTheApiServer() throws Exception {
        prepare();
        runAgent(LATER);
        prepare();
        data.record(new AgentData.Origin("any", run.stamp()));
        prepare();

        assertThat(connections).isZero();
        assertThat(data.createdAt()).isPresent();
    }

    @ParameterizedTest(name = "with the {0} key")
    @CsvSource({"first", "second"})
    void dataOfAnotherKubernetesClusterIsSetAsideOnce(String key) throws Exception {
        useIn("the cluster before the reset");
        writeKey(key, LATER);

        prepare();
        prepare();

        try (Stream<Path> left = Files.list(data.path())) {
            assertThat(left).singleElement().satisfies(aside -> {
                assertThat(aside.getFileName()).asString().startsWith("other-cluster-");
                assertThat(aside.resolve("identity")).exists();
            });
        }
    }

    @Test
    void aNewKeyOfTheSameClusterKeepsTheData() throws Exception {
        useIn(new LocalApiServer(client).clusterUid());
        writeKey("second", LATER);

        prepare();

        assertThat(data.createdAt()).isPresent();
    }

    @Test
    void dataOfUnknownOriginIsSetAsideIfItIsOlderThanTheKey() throws Exception {
        runAgent(INSTALLED.minusSeconds(1));

        prepare();

        assertThat(data.createdAt()).isEmpty();
    }

    private void useIn(String cluster) throws Exception {
        prepare();
        runAgent(INSTALLED.plusSeconds(10));
        data.record(new AgentData.Origin(cluster, run.stamp()));
    }

    private void prepare() throws IOException, InterruptedException {
        new Preparation(kubeadm, run, data, this::connect, InstantSource.system()).prepare("iface: auto\n");
    }

    private LocalApiServer connect(String endpoint) {
        connections++;
        return new LocalApiServer(server.createClient());
    }

    private TlsIdentity prepareIdentity() throws Exception {
        prepare();
        return TlsIdentity.open(
                run.tls(), Optional.of(TlsRole.AGENT), InstantSource.system(), new TlsIdentity.Listener() {});
    }

    private void advertise(String endpoint) throws IOException {
        Files.writeString(root.resolve("etc/manifests/kube-apiserver.yaml"), """
                metadata:
                  annotations:
                    kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: %s
                """.formatted(endpoint));
    }

    private void writeKey(String key, Instant at) throws IOException {
        Path file = Files.writeString(root.resolve("etc/pki/sa.key"), "-----BEGIN RSA PRIVATE KEY-----\n" + key);
        Files.setLastModifiedTime(file, FileTime.from(at));
    }

    private void runAgent(Instant at) throws IOException {
        Files.setLastModifiedTime(Files.writeString(data.path().resolve("identity"), "1"), FileTime.from(at));
    }
}
