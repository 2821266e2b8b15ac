package dev.quorumvip.operator.service.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.PatientClient;
import dev.quorumvip.operator.Samples;
import dev.quorumvip.operator.service.observe.ServicePolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.net.HttpURLConnection;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false, kubernetesClientBuilderCustomizer = PatientClient.class)
@SuppressWarnings("NullAway.Init") // JUnit fills them in
class ServiceWritesTest {
    private KubernetesClient client;
    private KubernetesMockServer server;

    @Test
    void deletesNoVirtualIpButTheOneThatItKnows() throws InterruptedException {
        server.expect()
                .delete()
                .withPath("/apis/quorumvip.io/v1alpha1/virtualips/web")
                .andReturn(HttpURLConnection.HTTP_CONFLICT, "")
                .always();
        VirtualIP known = Samples.virtualIp("web", "{addresses: [192.0.2.5/32]}");
        known.getMetadata().setResourceVersion("77");

        assertThatExceptionOfType(KubernetesClientException.class)
                .isThrownBy(() -> new ServiceWrites(client, new ServicePolicy(false, false, false)).delete(known));

        assertThat(server.getLastRequest().getUtf8Body()).contains("\"preconditions\":{\"resourceVersion\":\"77\"}");
    }
}
