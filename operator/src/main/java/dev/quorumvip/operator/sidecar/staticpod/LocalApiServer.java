package dev.quorumvip.operator.sidecar.staticpod;

import static dev.quorumvip.operator.secrets.ControlPlaneTrust.NAMESPACE;
import static dev.quorumvip.operator.secrets.ControlPlaneTrust.SECRET;

import dev.quorumvip.operator.agents.AgentPod;
import dev.quorumvip.operator.agents.PodInformers;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The API server of this machine, which is reached without the virtual IP. Each method uses only rights of the role
 * {@code system:kube-controller-manager}, and throws {@link KubernetesClientException} if it gets no answer.
 */
public record LocalApiServer(KubernetesClient client) implements AutoCloseable {
    static final int REST_PORT = 9900;

    /** The annotation with the node ID of the one agent that may found the cluster. */
    private static final String FOUNDER = "quorumvip.io/founder";

    private static final int REQUEST_MILLIS = 5_000;

    /** @param endpoint {@code HOST:PORT}. It replaces the kubeconfig's, which may be the virtual IP */
    public static LocalApiServer at(String endpoint, Path kubeconfig) {
        Config config = new ConfigBuilder(Config.fromKubeconfig(kubeconfig.toFile()))
                .withMasterUrl("https://" + endpoint)
                .withRequestTimeout(REQUEST_MILLIS)
                .withConnectionTimeout(REQUEST_MILLIS)
                .withRequestRetryBackoffLimit(0)
                .build();
        return new LocalApiServer(
                new KubernetesClientBuilder().withConfig(config).build());
    }

    /** Identifies the Kubernetes cluster. */
    String clusterUid() {
        Namespace system = client.namespaces().withName(NAMESPACE).get();
        if (system == null) {
            throw new KubernetesClientException("the namespace " + NAMESPACE + " does not exist yet");
        }
        return system.getMetadata().getUid();
    }

    /** The node ID that may found the cluster, or "" if none may. Empty if no founding is recorded. */
    Optional<String> founder() {
        return Optional.ofNullable(
                        client.secrets().inNamespace(NAMESPACE).withName(SECRET).get())
                .map(secret -> secret.getMetadata().getAnnotations().getOrDefault(FOUNDER, ""));
    }

    /** Records the founding, with what the chart needs. Of several attempts, the API server accepts one. */
    void recordFounding(String founder, Map<String, String> forChart) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(SECRET)
                        .withNamespace(NAMESPACE)
                        .addToLabels("app.kubernetes.io/name", "quorum-vip")
                        .addToAnnotations(FOUNDER, founder)
                        .endMetadata()
                        .withStringData(forChart)
                        .build())
                .create();
    }

    /** The agents of all control-plane machines, whether they run or not. */
    public List<AgentPod> agents() {
        return client
                .pods()
                .inNamespace(NAMESPACE)
                .withLabelSelector("app.kubernetes.io/name=quorum-vip,app.kubernetes.io/component=agent,"
                        + "app.kubernetes.io/instance=control-plane")
                .list()
                .getItems()
                .stream()
                .flatMap(pod -> PodInformers.agent(pod, REST_PORT).stream())
                .toList();
    }

    /** The role may list nodes, but not get them. */
    boolean hasNode(String name) {
        return !client.nodes()
                .withField("metadata.name", name)
                .list()
                .getItems()
                .isEmpty();
    }

    @Override
    public void close() {
        client.close();
    }
}
