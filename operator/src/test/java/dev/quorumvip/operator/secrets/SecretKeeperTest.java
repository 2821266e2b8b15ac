package dev.quorumvip.operator.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // the client is set before each test
class SecretKeeperTest {
    private static final SecretNames NAMES =
            new SecretNames(Optional.of("cluster"), Optional.of(new SecretNames.Tls("agent", "operator")));

    KubernetesClient client;

    @TempDir
    Path directory;

    private SecretKeeper keeper() {
        return new SecretKeeper(
                client, "vips", NAMES, Duration.ofDays(36_500), InstantSource.system(), System::nanoTime);
    }

    @Test
    void createsMissingSecretsAndASecondReplicaChangesNothing() throws Exception {
        keeper().keep();
        Map<String, Map<String, String>> made = secrets();
        assertThat(made).containsOnlyKeys("cluster", "agent", "operator");
        assertThat(text("cluster", "secret")).hasSize(64);
        assertThat(client.secrets().inNamespace("vips").list().getItems())
                .allSatisfy(secret -> assertThat(secret.getMetadata().getAnnotations())
                        .containsEntry("helm.sh/resource-policy", "keep"));
        keeper().keep();
        assertThat(secrets()).isEqualTo(made);
    }

    @Test
    void bothCertificatesShareOneAuthorityAndNameTheirRoles() throws Exception {
        keeper().keep();
        assertThat(text("agent", "ca.crt")).isEqualTo(text("operator", "ca.crt"));
        for (TlsRole role : TlsRole.values()) {
            String secret = role == TlsRole.AGENT ? "agent" : "operator";
            TlsIdentity identity = open(files(secret), role);
            X509Certificate own = identity.certificate();
            assertThat(own.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
            assertThat(own.getBasicConstraints()).isEqualTo(-1);
            assertThat(identity.expires()).isAfter(Instant.now().plus(Duration.ofDays(36_499)));
            assertThat(identity.stillTrusts(new X509Certificate[] {own})).isTrue();
        }
    }

    /**
     * Argo CD prunes Secrets that are no longer in the chart, and agents with a different secret could not communicate.
     */
    @Test
    void restoresDeletedSecretsUnchanged() throws Exception {
        SecretKeeper keeper = keeper();
        keeper.keep();
        Map<String, Map<String, String>> made = secrets();
        client.secrets().inNamespace("vips").delete();
        keeper.keep();
        assertThat(secrets()).isEqualTo(made);
    }

    @Test
    void usesTheCredentialsThatStaticPodsHavePublished() throws Exception {
        ControlPlaneTrust trust = new ControlPlaneTrust("key");
        Map<String, String> published = trust.forChart();
        SecretBuilder secret = new SecretBuilder()
                .withNewMetadata()
                .withName(ControlPlaneTrust.SECRET)
                .withNamespace(ControlPlaneTrust.NAMESPACE)
                .endMetadata();
        published.forEach((key, text) ->
                secret.addToData(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8))));
        client.resource(secret.build()).create();

        keeper().keep();

        assertThat(secrets().get("cluster")).containsOnlyKeys("secret");
        assertThat(text("cluster", "secret")).isEqualTo(trust.clusterSecret());
        assertThat(text("operator", "tls.crt")).isEqualTo(published.get("tls.crt"));
        assertThat(TlsRole.of(open(files("agent"), TlsRole.AGENT).certificate()))
                .containsExactly(TlsRole.AGENT);
    }

    @Test
    void copiesFollowARotation() throws Exception {
        ControlPlaneCredentials first = ControlPlaneCredentials.of(new ControlPlaneTrust("key"));
        ControlPlaneCredentials switched = first.announce(ControlPlaneCredentials.of(new ControlPlaneTrust("next")))
                .advance();
        publish(first);
        SecretKeeper keeper = keeper();
        TlsFiles own = keeper.files();

        publish(switched);
        keeper.keep();

        assertThat(text("cluster", "secret")).isEqualTo(switched.clusterSecret());
        assertThat(text("agent", "tls.crt")).isEqualTo(switched.data().get("agent.crt"));
        assertThat(text("agent", "ca.crt")).isEqualTo(switched.data().get("ca.crt"));
        assertThat(own.certificate()).hasContent(switched.data().get("tls.crt"));
    }

    @Test
    void secretsThatAreNoCopiesDoNotFollowStaticPods() throws Exception {
        keeper().keep();
        Map<String, Map<String, String>> made = secrets();

        publish(ControlPlaneCredentials.of(new ControlPlaneTrust("key")));
        keeper().keep();

        assertThat(secrets()).isEqualTo(made);
    }

    private void publish(ControlPlaneCredentials credentials) {
        client.secrets().inNamespace(ControlPlaneTrust.NAMESPACE).delete();
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(ControlPlaneTrust.SECRET)
                        .withNamespace(ControlPlaneTrust.NAMESPACE)
                        .endMetadata()
                        .withData(SecretKeeper.encoded(credentials.data()))
                        .build())
                .create();
    }

    @Test
    void secretsOfAnEarlierReleaseStayAsTheyAre() throws Exception {
        Map<String, String> old = Map.of("tls.crt", "b2xk", "tls.key", "b2xk", "ca.crt", "b2xk");
        secret("operator", old);
        secret("agent", old);
        secret("cluster", Map.of("secret", "b2xk"));
        keeper().keep();
        assertThat(secrets().values()).containsOnly(old, Map.of("secret", "b2xk"));
        client.secrets().inNamespace("vips").withName("agent").delete();
        assertThatThrownBy(() -> keeper().keep())
                .isInstanceOf(KubernetesClientException.class)
                .hasMessageContaining("Stop the operator, delete Secret 'operator', and start the operator again");
    }

    @Test
    void privateFilesExistImmediatelyAndFollowTheSecret() throws Exception {
        SecretKeeper keeper = keeper();
        TlsFiles files = keeper.files();
        assertThat(open(files, TlsRole.OPERATOR).certificate()).isNotNull();
        client.secrets().inNamespace("vips").withName("operator").edit(secret -> {
            secret.getData().put("ca.crt", "bmV3");
            return secret;
        });
        keeper.keep();
        assertThat(files.authorities()).hasContent("new");
    }

    private static TlsIdentity open(TlsFiles files, TlsRole role) throws Exception {
        return TlsIdentity.open(files, Optional.of(role), InstantSource.system(), new TlsIdentity.Listener() {
            @Override
            public void taken(Instant expires) {}

            @Override
            public void refused(String reason) {}
        });
    }

    private TlsFiles files(String secret) throws Exception {
        for (String file : new String[] {"tls.crt", "tls.key", "ca.crt"}) {
            Files.writeString(directory.resolve(file), text(secret, file));
        }
        return new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"), directory.resolve("ca.crt"));
    }

    private void secret(String name, Map<String, String> data) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("vips")
                        .endMetadata()
                        .withData(data)
                        .build())
                .create();
    }

    private Map<String, Map<String, String>> secrets() {
        return client.secrets().inNamespace("vips").list().getItems().stream()
                .collect(Collectors.toMap(secret -> secret.getMetadata().getName(), Secret::getData));
    }

    private String text(String secret, String key) {
        Map<String, String> data = Objects.requireNonNull(secrets().get(secret));
        return new String(Base64.getDecoder().decode(Objects.requireNonNull(data.get(key))), StandardCharsets.UTF_8);
    }
}
