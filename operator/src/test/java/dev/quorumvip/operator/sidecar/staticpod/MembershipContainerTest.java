package dev.quorumvip.operator.sidecar.staticpod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.files.StaticPodState;
import dev.quorumvip.files.WholeFile;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.agents.AgentApi;
import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.AgentSwitchboard;
import dev.quorumvip.operator.quorum.FakeAgents;
import dev.quorumvip.operator.sidecar.data.AgentData;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@EnableKubernetesMockClient(crud = true, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // set before each test
class MembershipContainerTest {
    KubernetesMockServer server;
    KubernetesClient client;

    @TempDir
    Path root;

    @Test
    void reportsAnotherCaUntilTheKubeconfigIsReplaced() throws Exception {
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName("kube-system")
                        .endMetadata()
                        .build())
                .create();
        server.expect()
                .post()
                .withPath("/api/v1/namespaces/kube-system/serviceaccounts/quorum-vip-health-check/token")
                .andReturn(
                        201,
                        "{\"apiVersion\": \"authentication.k8s.io/v1\", \"kind\": \"TokenRequest\", \"status\": {\"token\": \"issued\"}}")
                .always();
        KubeadmFiles kubeadm = new KubeadmFiles(root);
        RunDirectory run = new RunDirectory(Files.createDirectory(root.resolve("run")));
        AgentData data = new AgentData(Files.createDirectory(root.resolve("data")));
        StaticPodState state = new StaticPodState(data.path());
        Files.writeString(Files.createDirectory(root.resolve("pki")).resolve("sa.key"), "-----BEGIN PRIVATE KEY-----");
        Files.writeString(
                Files.createDirectory(root.resolve("manifests")).resolve("kube-apiserver.yaml"),
                "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: 127.0.0.1:" + server.getPort());
        Function<String, LocalApiServer> connect = endpoint -> LocalApiServer.at(endpoint, kubeadm.kubeconfig());
        new Preparation(kubeadm, run, data, connect, InstantSource.system()).prepare("iface: eth0\n");
        writeKubeconfig(kubeadm, "certificate-authority: " + run.tls().authorities());

        try (MembershipContainer container = new MembershipContainer(
                kubeadm,
                run,
                data,
                ownAgent(new FakeAgents(1)),
                connect,
                Duration.ofMinutes(3),
                InstantSource.system(),
                () -> 0)) {
            container.step();
            assertThat(state.problem()).content().startsWith("controller-manager.conf does not fit the API server");

            writeKubeconfig(kubeadm, "insecure-skip-tls-verify: true");
            container.step();
        }

        assertThat(state.problem()).isEmptyFile();
        assertThat(state.token()).hasContent("issued");
    }

    private static void writeKubeconfig(KubeadmFiles kubeadm, String trust) throws IOException {
        WholeFile.write(kubeadm.kubeconfig(), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:1", %s}}]
                users: [{name: test, user: {token: any}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(trust));
    }

    /** The first of {@code agents} answers as this machine's agent. */
    static AgentSwitchboard ownAgent(FakeAgents agents) {
        return new AgentSwitchboard() {
            @Override
            public AgentApi to(AgentPod agent) {
                return agents.to(agents.list().getFirst());
            }

            @Override
            public void forgetAllBut(Collection<AgentPod> kept) {}
        };
    }
}
