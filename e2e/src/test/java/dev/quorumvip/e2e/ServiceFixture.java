package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPPool;
import dev.quorumvip.crd.VirtualIPPoolStatus;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.probe.Answer;
import dev.quorumvip.e2e.probe.RecordingVerdict;
import dev.quorumvip.e2e.probe.WireProbe;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** A cluster with pools for Services of type LoadBalancer. There is no kube-proxy; tests play it. */
@SuppressWarnings("NullAway.Init") // the field is set before each test
abstract class ServiceFixture extends KubernetesFixture {
    /** Each in a pool of its own, so that the order of their use does not depend on earlier tests. */
    static final String FIRST = "10.77.0.60";

    static final String SECOND = "10.77.0.61";

    /** Only for Services that ask for its pool. */
    static final String ELSEWHERE = "10.77.0.64";

    static final String OURS = "type: LoadBalancer, loadBalancerClass: quorumvip.io/vip, ports: [{port: 80}]";
    static final String WITHOUT_CLASS = "type: LoadBalancer, ports: [{port: 80}]";

    WireProbe wire;

    @Override
    void form() throws Exception {
        wire = WireProbe.start(network, FIRST);
        super.form();
        applyAll("""
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIPPool
                metadata: {name: lan}
                spec: {addresses: [%s/32]}
                ---
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIPPool
                metadata: {name: overflow}
                spec: {addresses: [%s/32]}
                ---
                apiVersion: quorumvip.io/v1alpha1
                kind: VirtualIPPool
                metadata: {name: elsewhere}
                spec: {addresses: [%s-%s], autoAssign: false}
                """.formatted(FIRST, SECOND, ELSEWHERE, ELSEWHERE));
    }

    @Override
    void unform() throws Exception {
        wire.close();
        super.unform();
    }

    @AfterEach
    void nobodyAnswersForAnother() {
        assertThat(new RecordingVerdict(wire.recording(testStart, Instant.now())).doubleAnswers())
                .as("answers of two nodes for a Service's address")
                .isEmpty();
    }

    void applyAll(String yaml) {
        var outcome = kubernetes.kubectl().attempt(yaml, "apply", "-f", "-");
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    void service(String name, String spec) {
        service(name, "", spec);
    }

    void service(String name, String annotations, String spec) {
        applyAll("{apiVersion: v1, kind: Service, metadata: {name: %s, annotations: {%s}}, spec: {%s}}"
                .formatted(name, annotations, spec));
    }

    Service service(String name) {
        return Objects.requireNonNull(kubernetes
                .client()
                .services()
                .inNamespace("default")
                .withName(name)
                .get());
    }

    List<LoadBalancerIngress> ingress(String name) {
        return service(name).getStatus().getLoadBalancer().getIngress();
    }

    void awaitIngress(String name, String address) {
        awaitTrue(
                name + " shows " + address,
                () -> ingress(name).stream()
                        .map(LoadBalancerIngress::getIp)
                        .toList()
                        .equals(List.of(address)));
    }

    void delete(String service) {
        kubernetes.kubectl().run("delete", "service", service, "--timeout=30s");
    }

    Node answering() throws InterruptedException {
        Optional<Answer> answer = wire.awaitAnswer(Instant.now(), PATIENCE);
        assertThat(answer).as("an answer for " + FIRST).isPresent();
        return cluster.nodeOf(answer.orElseThrow().mac()).orElseThrow();
    }

    void assertSilent() throws InterruptedException {
        assertThat(wire.awaitAnswer(Instant.now(), Duration.ofSeconds(1))).isEmpty();
        assertThat(nodes()).noneMatch(node -> hasAddress(node, FIRST));
    }

    List<VirtualIP> vipsOf(String service) {
        return kubernetes
                .client()
                .resources(VirtualIP.class)
                .withLabel("quorumvip.io/service-name", service)
                .list()
                .getItems();
    }

    void restartOperator(String... more) throws IOException {
        assertThat(operator.terminate()).isZero();
        operator = kubernetes.operator(
                "operator-1",
                Stream.of(asOperator("operator-1"), more).flatMap(Stream::of).toArray(String[]::new));
    }

    Optional<VirtualIPPoolStatus> poolStatus(String name) {
        return Optional.ofNullable(kubernetes
                .client()
                .resources(VirtualIPPool.class)
                .withName(name)
                .require()
                .getStatus());
    }

    void awaitPool(String name, String type, String expected) {
        awaitTrue(
                type + " of the pool " + name + " is " + expected,
                () -> poolStatus(name).stream()
                        .flatMap(status -> status.conditions().stream())
                        .anyMatch(condition ->
                                type.equals(condition.getType()) && expected.equals(condition.getStatus())));
    }

    void patch(String service, String patch) {
        kubernetes.kubectl().run("patch", "service", service, "-p", patch);
    }
}
