package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The operator, with its shipped JVM options, in a cluster that has many other Nodes and Services. */
class LargeClusterIT extends KubernetesFixture {
    /** The chart's memory limit for the operator. */
    private static final long LIMIT_KIB = 320 * 1024;

    private static final Map<String, String> LABELS = IntStream.range(0, 30)
            .boxed()
            .collect(Collectors.toMap(number -> "example.org/feature-" + number, _ -> "true"));

    /** As many as a kubelet reports. */
    private static final List<ContainerImage> IMAGES = IntStream.range(0, 50)
            .mapToObj(number -> "registry.example/team/application-" + number)
            .map(name -> new ContainerImage(List.of(name + "@sha256:" + "0".repeat(64), name + ":v1"), 1L << 27))
            .toList();

    /** Kubernetes supports 150,000 Pods and 10,000 Services. */
    private static final int PODS_PER_SERVICE = 15;

    @Override
    int nodeCount() {
        return 1;
    }

    /** More than one page. */
    int otherNodes() {
        return 150;
    }

    int otherServices() {
        return 150;
    }

    @Test
    void theOperatorReadsEveryPageWithinItsMemoryLimit() throws IOException {
        int nodes = otherNodes();
        int services = otherServices();
        operator.terminate();
        create(nodes, LargeClusterIT::otherNode);
        create(services, LargeClusterIT::otherService);
        create(services, number -> endpoints(number, nodes));
        // Both the agent's Node and this Service are listed last.
        String name = "zebra";
        kubernetes.kubectl().run("label", "node", "n1", name + "=true");
        var outcome = kubernetes.kubectl().attempt("""
                        apiVersion: quorumvip.io/v1alpha1
                        kind: VirtualIPPool
                        metadata: {name: lan}
                        spec: {addresses: [10.77.0.60-10.77.0.69]}
                        ---
                        apiVersion: v1
                        kind: Service
                        metadata: {name: %s, namespace: default}
                        spec: {type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: [{port: 80}]}
                        """.formatted(name), "apply", "-f", "-");
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();

        operator = startOperator("operator-1");

        awaitTrue(
                "the Service has an address",
                () -> !kubernetes
                        .client()
                        .services()
                        .inNamespace("default")
                        .withName(name)
                        .require()
                        .getStatus()
                        .getLoadBalancer()
                        .getIngress()
                        .isEmpty());
        awaitTrue(
                "the member has its Node's label",
                () -> rest(node(1))
                        .members()
                        .anyMatch(member -> member.path("labels").has(name)));
        awaitCondition(NAME, ConditionType.READY, "True Held");
        long peakKib = Long.parseLong(Files.readString(Path.of("/proc/" + operator.pid() + "/status"))
                .replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1"));
        System.out.printf(
                "%d Nodes, %d Services: the operator's peak RSS is %d MiB%n", nodes, services, peakKib / 1024);
        assertThat(peakKib).isLessThan(LIMIT_KIB);
    }

    private void create(int count, IntFunction<HasMetadata> object) {
        assertThat(IntStream.range(0, count)
                        .mapToObj(object)
                        .gather(Gatherers.mapConcurrent(
                                16, each -> kubernetes.client().resource(each).create()))
                        .count())
                .isEqualTo(count);
    }

    private static HasMetadata otherNode(int number) {
        String name = "machine-" + number;
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .withLabels(LABELS)
                .addToLabels("kubernetes.io/hostname", name)
                .endMetadata()
                .withNewSpec()
                .withPodCIDRs("10.%d.%d.0/24".formatted(128 + number / 250, number % 250))
                .endSpec()
                .withNewStatus()
                .addNewAddress("10.1.%d.%d".formatted(number / 250, 1 + number % 250), "InternalIP")
                .addNewAddress(name, "Hostname")
                .withImages(IMAGES)
                .endStatus()
                .build();
    }

    private static HasMetadata endpoints(int service, int nodes) {
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("other-" + service)
                .addToLabels("kubernetes.io/service-name", "other-" + service)
                .endMetadata()
                .withAddressType("IPv4")
                .withEndpoints(IntStream.range(0, PODS_PER_SERVICE)
                        .map(pod -> (service * PODS_PER_SERVICE + pod) % nodes)
                        .mapToObj(node -> new EndpointBuilder()
                                .withAddresses("10.%d.%d.9".formatted(128 + node / 250, node % 250))
                                .withNodeName("machine-" + node)
                                .build())
                        .toList())
                .build();
    }

    private static Service otherService(int number) {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("other-" + number)
                .addToLabels("other", "true")
                .addToAnnotations("meta.helm.sh/release-name", "release-" + number)
                .endMetadata()
                .withNewSpec()
                .withClusterIP("None")
                .addToSelector("app", "other-" + number)
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
    }
}
