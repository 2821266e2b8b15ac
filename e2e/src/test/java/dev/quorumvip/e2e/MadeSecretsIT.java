package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.kube.TestApiServer;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsIdentity;
import dev.quorumvip.tls.TlsRole;
import dev.quorumvip.tls.testing.Issued;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A first installation, as Argo CD does it: nobody has made any Secret, and the operator does with the rights of the chart. */
class MadeSecretsIT extends KubernetesFixture {
    private static final String CLUSTER = "quorum-vip-cluster";
    private static final String AGENT = "quorum-vip-agent-tls";
    private static final String OPERATOR = "quorum-vip-operator-tls";

    @Override
    void form() throws Exception {
        operator = kubernetes.operator("operator-1", options());
        awaitTrue(
                "all are made",
                () -> secret(CLUSTER).isPresent() && secret(AGENT).isPresent());
        cluster.askAs(asOperator());
        Path secrets = files(CLUSTER);
        TlsFiles certificate = Issued.filesIn(files(AGENT));
        for (Node node : nodes()) {
            cluster.start(
                    node,
                    cluster.optionsAlone(node)
                            .withSecret(secrets.resolve("secret"))
                            .servingOn("0.0.0.0:" + StartOptions.HTTP_PORT)
                            .with(Certificates.options(certificate))
                            .with("--await-founding", "true"));
            kubernetes.register(node);
        }
        apply(NAME, "{addresses: [" + CIDR + "]}");
        awaitServed(Instant.now());
        awaitAllReady();
    }

    /** The kubelet has not mounted its Secret yet. */
    private String[] options() {
        String[] missing =
                Certificates.options(Issued.filesIn(cluster.directory().resolve("not-mounted")));
        return new String[] {
            missing[0],
            missing[1],
            missing[2],
            missing[3],
            missing[4],
            missing[5],
            "--make-cluster-secret",
            CLUSTER,
            "--make-agent-tls",
            AGENT,
            "--make-operator-tls",
            OPERATOR
        };
    }

    private javax.net.ssl.SSLContext asOperator() throws Exception {
        TlsFiles files = Issued.filesIn(files(OPERATOR));
        TlsIdentity identity = TlsIdentity.open(
                files, Optional.of(TlsRole.OPERATOR), InstantSource.system(), new TlsIdentity.Listener() {
                    @Override
                    public void taken(Instant expires) {}

                    @Override
                    public void refused(String reason) {}
                });
        return identity.context(identity.trusting(TlsRole.AGENT));
    }

    private Optional<Secret> secret(String name) {
        return Optional.ofNullable(kubernetes
                .client()
                .secrets()
                .inNamespace(TestApiServer.NAMESPACE)
                .withName(name)
                .get());
    }

    private Path files(String secret) throws IOException {
        Path directory = Files.createDirectories(cluster.directory().resolve(secret));
        for (Map.Entry<String, String> entry :
                secret(secret).orElseThrow().getData().entrySet()) {
            Files.write(directory.resolve(entry.getKey()), Base64.getDecoder().decode(entry.getValue()));
        }
        return directory;
    }

    @Test
    void agentsFormAClusterWithTheSecretsThatTheOperatorMadeAndTheyStayTheSame() throws Exception {
        awaitReadyOnHolder(NAME);
        Map<String, String> made = secret(CLUSTER).orElseThrow().getData();
        kubernetes
                .client()
                .secrets()
                .inNamespace(TestApiServer.NAMESPACE)
                .withName(CLUSTER)
                .delete();

        awaitTrue("it is made again", () -> secret(CLUSTER).isPresent());

        assertThat(secret(CLUSTER).orElseThrow().getData()).isEqualTo(made);
    }

    @Test
    void certificatesAreGoodForTenYears() throws Exception {
        for (String name : List.of(AGENT, OPERATOR)) {
            byte[] pem = Base64.getDecoder()
                    .decode(secret(name).orElseThrow().getData().get("tls.crt"));
            var made = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(pem));
            assertThat(made.getNotAfter().toInstant())
                    .as(name)
                    .isAfter(Instant.now().plus(Duration.ofDays(3_640)));
        }
    }
}
