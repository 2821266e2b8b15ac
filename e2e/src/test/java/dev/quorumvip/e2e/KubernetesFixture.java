package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.crd.HolderStatus;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPStatus;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.kube.OperatorReplica;
import dev.quorumvip.e2e.kube.TestApiServer;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.schedule.ClassQueue.Kind;
import dev.quorumvip.e2e.schedule.Spares;
import dev.quorumvip.kubetesting.KubeAssets;
import dev.quorumvip.tls.TlsRole;
import io.fabric8.kubernetes.api.model.Condition;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/**
 * A cluster whose agents are driven by Kubernetes: a real API server, the operator's process, and one VirtualIP. Agents and
 * operator show each other certificates, as the chart has them do.
 *
 * <p>These classes run one at a time, and share one network and one API server. Each starts its own agents and operator.
 */
@Tag("kubernetes")
@SuppressWarnings("NullAway.Init") // the fields are set before each test
abstract class KubernetesFixture extends ClusterFixture {
    static final String NAME = "web";

    /** Three voters and a spare. */
    private static final int MOST_NODES = 4;

    private record Shared(TestNetwork network, TestApiServer kubernetes) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            kubernetes.close();
            network.close();
        }
    }

    private static final Spares<Shared> UNUSED = Spares.of(Kind.KUBERNETES);

    TestApiServer kubernetes;
    OperatorReplica operator;
    private Certificates certificates;

    @BeforeAll
    static void haveKubernetes() {
        assumeTrue(
                KubeAssets.ofEnvironment().isPresent(),
                "skipped: KUBE_ASSETS names no directory with kube-apiserver, etcd and kubectl; bin/test makes one");
    }

    @Override
    final void acquire() throws Exception {
        Shared unused = UNUSED.take().orElse(null);
        network = unused == null ? TestNetwork.create(MOST_NODES) : unused.network();
        cluster = newCluster();
        kubernetes = unused == null
                ? TestApiServer.start(network, KubeAssets.ofEnvironment().orElseThrow(), cluster.directory())
                : unused.kubernetes();
        kubernetes.keepLogsIn(cluster.directory());
    }

    @Override
    final void release(boolean intact) throws Exception {
        cluster.killAll();
        if (intact) {
            kubernetes.deleteAll();
            awaitTrue(
                    "the kernel has removed the addresses of the killed agents",
                    () -> nodes().stream()
                            .noneMatch(
                                    node -> node.namespace().ip("-4", "address").contains("/32")));
            UNUSED.add(new Shared(network, kubernetes));
        } else {
            new Shared(network, kubernetes).close();
        }
    }

    @Override
    void form() throws Exception {
        secure();
        for (Node node : nodes()) {
            startAgent(node);
            kubernetes.register(node);
        }
        operator = startOperator("operator-1");
        apply(NAME, "{addresses: [" + CIDR + "]}");
        awaitServed(Instant.now());
        awaitReadyOnHolder(NAME);
        awaitAllVote();
    }

    /** So that a death leaves a majority: until the last change has settled, that is one of those from before it, too. */
    void awaitAllVote() {
        awaitTrue(voters() + " members vote, and nothing of that is open", () -> haveSettled(voters()));
    }

    /** How many members vote when all is well. */
    int voters() {
        return nodes().size();
    }

    /** For what is started from now on: the certificates that an installation of the chart makes. */
    void secure() {
        certificates = new Certificates(cluster.directory());
        cluster.askAs(certificates.asOperator());
    }

    /** An agent as the DaemonSet starts it. */
    void startAgent(Node node) throws IOException {
        cluster.start(node, asOfTheDaemonSet(node));
    }

    StartOptions asOfTheDaemonSet(Node node) throws IOException {
        return secured(cluster.optionsAlone(node)).with("--await-founding", "true");
    }

    /** With a certificate, and served to the operator. */
    StartOptions secured(StartOptions options) throws IOException {
        return options.servingOn("0.0.0.0:" + StartOptions.HTTP_PORT)
                .with(certificates.optionsFor(options.nodeName(), TlsRole.AGENT));
    }

    OperatorReplica startOperator(String identity) throws IOException {
        return kubernetes.operator(identity, asOperator(identity));
    }

    String[] asOperator(String identity) throws IOException {
        return certificates.optionsFor(identity, TlsRole.OPERATOR);
    }

    @Override
    void unform() throws Exception {
        if (operator != null) {
            operator.close();
        }
        if (certificates != null) {
            certificates.close();
        }
    }

    /** {@code kubectl apply} of a VirtualIP. */
    void apply(String name, String spec) {
        var outcome = kubernetes.apply(name, spec);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    /** The VirtualIP as the API server has it; empty if it has none, or does not answer. */
    Optional<VirtualIP> virtualIp(String name) {
        return kubernetes.virtualIp(name);
    }

    Optional<VirtualIPStatus> status(String name) {
        return kubernetes.status(name);
    }

    /** {@code STATUS REASON} of a condition. */
    String condition(String name, String type) {
        return status(name).map(status -> condition(status, type)).orElse("");
    }

    static String condition(VirtualIPStatus status, String type) {
        return find(status, type)
                .map(condition -> condition.getStatus() + " " + condition.getReason())
                .orElse("");
    }

    String message(String name, String type) {
        return status(name).map(status -> message(status, type)).orElse("");
    }

    static String message(VirtualIPStatus status, String type) {
        return find(status, type).map(Condition::getMessage).orElse("");
    }

    private static Optional<Condition> find(VirtualIPStatus status, String type) {
        return status.conditions().stream()
                .filter(condition -> type.equals(condition.getType()))
                .findFirst();
    }

    static boolean isReady(VirtualIPStatus status) {
        return condition(status, ConditionType.READY).equals("True Held");
    }

    /** Waits until status names this node, and says that it is ready. */
    VirtualIPStatus awaitReadyOn(String name, Node node) {
        return awaitStatus(name, "is ready on " + node, status -> isReady(status) && names(status, node));
    }

    /** Waits until status names the node that answers. While programs start on a busy machine, the VIP may move again. */
    VirtualIPStatus awaitReadyOnHolder(String name) {
        return awaitStatus(
                name, "is ready on the node that answers", status -> isReady(status) && names(status, holder()));
    }

    private static boolean names(VirtualIPStatus status, Node node) {
        return Optional.ofNullable(status.holder())
                .map(HolderStatus::node)
                .filter(node.name()::equals)
                .isPresent();
    }

    /**
     * Returns the status that was as expected. Assert on that one: if an agent is slow to answer the operator, the next one
     * may say that nothing is known.
     */
    VirtualIPStatus awaitStatus(String name, String what, Predicate<VirtualIPStatus> expected) {
        AtomicReference<VirtualIPStatus> seen = new AtomicReference<>();
        awaitTrue("status of " + name + " " + what, () -> {
            status(name).filter(expected).ifPresent(seen::set);
            return seen.get() != null;
        });
        return Objects.requireNonNull(seen.get());
    }

    VirtualIPStatus awaitCondition(String name, String type, String expected) {
        return awaitStatus(
                name,
                "has " + type + " " + expected,
                status -> condition(status, type).equals(expected));
    }

    /** The operator drains and removes only members that it has seen on a node. */
    void awaitMarked(Node node) {
        awaitTrue(
                "the operator has marked " + node,
                () -> rest(node)
                        .members()
                        .anyMatch(member -> member.path("name").asText().equals(node.name())
                                && member.path("labels").has("quorumvip.io/node")));
    }

    /** The notes of a VirtualIP's Events of one reason. */
    List<String> events(String name, String reason) {
        return kubernetes.client().events().v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> event.getRegarding() != null
                        && name.equals(event.getRegarding().getName())
                        && reason.equals(event.getReason()))
                .map(event -> event.getNote())
                .toList();
    }
}
