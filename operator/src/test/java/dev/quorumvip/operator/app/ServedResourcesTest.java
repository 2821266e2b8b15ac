package dev.quorumvip.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.PatientClient;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@EnableKubernetesMockClient(https = false, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit fills them in
class ServedResourcesTest {
    private static final String LIST = "/apis/quorumvip.io/v1alpha1/virtualips?limit=1";

    private KubernetesMockServer server;
    private KubernetesClient client;

    @Test
    @Timeout(180)
    void waitsUntilTheResourceCanBeListed() throws InterruptedException {
        server.expect()
                .get()
                .withPath(LIST)
                .andReturn(429, "storage is (re)initializing")
                .times(2);
        server.expect().get().withPath(LIST).andReturn(200, "{\"items\":[]}").once();

        new ServedResources(client).await(VirtualIP.class);

        assertThat(server.getRequestCount()).isEqualTo(3);
    }
}
