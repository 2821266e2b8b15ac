package dev.quorumvip.operator.sidecar.staticpod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.api.Finding;
import dev.quorumvip.api.Severity;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.quorum.FakeAgents;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials;
import dev.quorumvip.operator.secrets.ControlPlaneCredentials.Stage;
import dev.quorumvip.operator.secrets.ControlPlaneTrust;
import dev.quorumvip.operator.secrets.SecretKeeper;
import dev.quorumvip.operator.sidecar.data.AgentData;
import dev.quorumvip.tls.TlsIdentity;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EnableKubernetesMockClient(https = false, crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // set before each test
class CredentialKeeperTest {
    private static final Duration STAGE = Duration.ofMinutes(3);
    private static final ControlPlaneTrust OLD = new ControlPlaneTrust("old");
    private static final ControlPlaneTrust NEW = new ControlPlaneTrust("new");

    KubernetesClient client;

    @TempDir
    Path root;

    private final FakeAgents agents = new FakeAgents(1);
    private long nanos;

    @Test
    void aMachineThatIsOneStageBehindIsStillTrustedAndTheOldKeyEndsUpWorthless() throws Exception {
        publish(ControlPlaneCredentials.of(OLD).data());
        Machine first = new Machine("first", OLD);
        Machine second = new Machine("second", OLD);
        X509Certificate[] leaked = {first.identity().certificate()};

        first.key = NEW;
        first.keep();
        assertThat(published().stage()).as("the key may be incomplete").isEqualTo(Stage.COMPLETE);
        first.keep();
        for (Stage stage : Stage.values()) {
            first.keep();
            first.keep();
            assertThat(published().stage()).isEqualTo(stage);
            assertTrustEachOther(first, second);
            second.keep();
            assertTrustEachOther(first, second);
            assertThat(new StoredCredentials(second.data).credentials()).hasValue(published());
            nanos += STAGE.toNanos();
            first.keep();
        }

        second.keep();
        assertThat(published().stage())
                .as("the second machine's old key starts nothing")
                .isEqualTo(Stage.COMPLETE);
        assertThat(second.run.path().resolve("cluster.secret")).hasContent(NEW.clusterSecret());
        assertThat(second.identity().stillTrusts(leaked)).isFalse();
        assertThat(second.run.forChart()).isEqualTo(published().data());
    }

    @Test
    void aRotationIsCompleteOnlyOnceAllMembersHaveTheNewSecret() throws Exception {
        publish(ControlPlaneCredentials.of(OLD)
                .announce(ControlPlaneCredentials.of(NEW))
                .advance()
                .data());
        Machine machine = new Machine("first", NEW);
        agents.findings = List.of(Finding.of(Severity.WARNING, "SECRET_ROTATION", "it is missing on n2", ""));
        nanos += STAGE.toNanos();

        machine.keep();
        assertThat(published().stage()).isEqualTo(Stage.SWITCHED);

        agents.findings = List.of();
        machine.keep();
        assertThat(published().stage()).isEqualTo(Stage.COMPLETE);
    }

    @Test
    void aNewMachineWithAnotherKeyBeginsARotation() throws Exception {
        publish(ControlPlaneCredentials.of(OLD).data());

        new Machine("new", NEW).keep();

        assertThat(published().finalClusterSecret()).isEqualTo(NEW.clusterSecret());
        assertThat(published().clusterSecret()).isEqualTo(OLD.clusterSecret());
    }

    @Test
    void theSecretOfAnEarlierReleaseIsCompletedOnlyWithItsOwnKey() throws Exception {
        Map<String, String> earlier = OLD.forChart();
        publish(earlier);

        assertThatThrownBy(() -> new Machine("other", NEW)).hasMessageContaining("another sa.key");
        new Machine("same", OLD).keep();

        assertThat(published().servesMachines()).isTrue();
        assertThat(published().data()).containsAllEntriesOf(earlier);
    }

    private static void assertTrustEachOther(Machine one, Machine other) throws Exception {
        assertThat(one.identity()
                        .stillTrusts(new X509Certificate[] {other.identity().certificate()}))
                .isTrue();
        assertThat(other.identity()
                        .stillTrusts(new X509Certificate[] {one.identity().certificate()}))
                .isTrue();
    }

    private void publish(Map<String, String> data) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(ControlPlaneTrust.SECRET)
                        .withNamespace(ControlPlaneTrust.NAMESPACE)
                        .endMetadata()
                        .withData(SecretKeeper.encoded(data))
                        .build())
                .create();
    }

    private ControlPlaneCredentials published() {
        return new ControlPlaneCredentials(SecretKeeper.decoded(client.secrets()
                .inNamespace(ControlPlaneTrust.NAMESPACE)
                .withName(ControlPlaneTrust.SECRET)
                .require()));
    }

    private final class Machine {
        final RunDirectory run;
        final AgentData data;
        final CredentialKeeper keeper;
        ControlPlaneTrust key;

        Machine(String name, ControlPlaneTrust key) throws IOException {
            this.key = key;
            run = new RunDirectory(Files.createDirectory(root.resolve(name + "-run")));
            data = new AgentData(Files.createDirectory(root.resolve(name + "-data")));
            keeper = new CredentialKeeper(run, data, MembershipContainerTest.ownAgent(agents), STAGE, () -> nanos);
            keep();
        }

        void keep() throws IOException {
            keeper.keep(client, key);
        }

        TlsIdentity identity() throws Exception {
            return TlsIdentity.open(run.tls(), Optional.empty(), InstantSource.system(), new TlsIdentity.Listener() {});
        }
    }
}
