package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.kube.TestApiServer.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A cluster is rebuilt or restored, or its agents cannot start. The tests run the commands that the status recommends. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesLifecycleIT extends KubernetesFixture {
    private static final String CONFIG_MAP = "quorum-vip-cluster";

    /** One agent founds the cluster and serves. Its data would suffice to bind the addresses of an old cluster. */
    @Override
    int nodeCount() {
        return 1;
    }

    @Test
    @Order(1)
    void dataIsKeptInAnUpgradeAndSetAsideInAnotherKubernetesCluster() throws IOException {
        String old = awaitRecorded();
        Path data = cluster.dataDir(node(1));
        Path origin = data.resolve("kubernetes");

        // Releases before 0.5.0 recorded no origin, and the node's clock may have been wrong.
        Files.setLastModifiedTime(data.resolve("identity"), FileTime.from(Instant.EPOCH));
        prepareData();
        assertThat(setAside()).isEmpty();
        assertThat(Files.readAllLines(origin))
                .containsExactly(
                        kubectl("get namespace kube-system -o jsonpath={.metadata.uid}"),
                        kubectl("-n " + NAMESPACE
                                + " get serviceaccount quorum-vip-agent -o jsonpath={.metadata.uid}"));

        operator.close();
        kubectl("-n " + NAMESPACE + " delete configmap/" + CONFIG_MAP + " lease/quorum-vip-operator");
        Files.delete(origin);
        Files.writeString(origin, "another Kubernetes cluster\nits service account\n");
        assertThat(kubernetes.prepareData(data).output()).contains("another agent on this machine uses");
        assertThat(setAside()).isEmpty();

        cluster.kill(node(1));
        prepareData();
        assertThat(setAside())
                .singleElement()
                .satisfies(aside -> assertThat(aside.resolve("raft")).exists());
        startAgent(node(1));
        operator = startOperator("operator-1");
        awaitNewCluster(old);
    }

    @Test
    @Order(2)
    void aRestoredClusterFormsByItselfIfEveryOldAddressHasAnEmptyAgent() throws IOException {
        String old = awaitRecorded();

        cluster.kill(node(1));
        cluster.wipe(node(1));
        startAgent(node(1));

        awaitNewCluster(old);
    }

    @Test
    @Order(3)
    void aRestoredClusterOnOtherMachinesWaitsForOneCommand() throws IOException {
        String old = awaitRecorded();
        cluster.kill(node(1));
        cluster.wipe(node(1));
        awaitTrue("the operator has no members to publish", () -> !recorded().containsKey("voters"));
        kubectl("-n " + NAMESPACE + " patch configmap " + CONFIG_MAP
                + " --patch={\"data\":{\"memberAddresses\":\"192.0.2.1:8800\"}}");
        startAgent(node(1));

        String advice = awaitCause("ClusterLost", "restore to new machines");
        assertThat(hasAddress(node(1))).isFalse();
        follow(advice);

        awaitNewCluster(old);
    }

    @Test
    @Order(4)
    void theStatusSaysWhyAgentsDoNotRunEvenDuringADeletion() throws IOException {
        apply("deleted", "{addresses: [10.77.0.60/24]}");
        awaitCondition("deleted", ConditionType.READY, "True Held");
        cluster.kill(node(1));
        kubectl("delete virtualip deleted --wait=false");
        awaitCondition("deleted", ConditionType.READY, "Unknown AgentsUnreachable");

        kubectl("-n " + NAMESPACE + " patch pod quorum-vip-agent-n1 --subresource=status --patch={\"status\":"
                + "{\"containerStatuses\":[{\"name\":\"agent\",\"image\":\"mistyped\","
                + "\"state\":{\"waiting\":{\"reason\":\"ImagePullBackOff\"}}}]}}");
        awaitCause("AgentImageNotPulled", "on node n1, the agent's Pod cannot pull the image mistyped");

        try {
            kubernetes.kubectl().attempt("""
                    apiVersion: apps/v1
                    kind: DaemonSet
                    metadata:
                      name: refused
                      labels: &labels {app.kubernetes.io/name: quorum-vip, app.kubernetes.io/component: agent}
                    spec:
                      selector: {matchLabels: *labels}
                      template:
                        metadata: {labels: *labels}
                        spec: {hostNetwork: true, containers: [{name: agent, image: quorum-vip}]}
                    """, "-n", NAMESPACE, "create", "-f", "-");
            kubectl("label namespace " + NAMESPACE + " pod-security.kubernetes.io/enforce=baseline");
            kubernetes.remove(node(1));

            follow(awaitCause("PodSecurity", "enforces the level baseline"));

            startAgent(node(1));
            kubernetes.register(node(1));
            awaitReadyOn(NAME, node(1));
            awaitTrue("the deletion ends", () -> virtualIp("deleted").isEmpty());
        } finally {
            kubectl("label namespace " + NAMESPACE + " pod-security.kubernetes.io/enforce-");
            kubectl("-n " + NAMESPACE + " delete --ignore-not-found daemonset refused");
        }
    }

    /** Waits until an Event and the condition Ready name the cause. Returns the Event's text. */
    private String awaitCause(String reason, String text) {
        String note = cluster.awaitPresent(
                "an Event " + reason,
                () -> events(NAME, reason).stream()
                        .filter(each -> each.contains(text))
                        .findFirst());
        awaitStatus(
                NAME,
                "names the cause",
                status -> message(status, ConditionType.READY).contains(note));
        return note;
    }

    private void follow(String advice) {
        String commands = advice.substring(advice.indexOf("kubectl "));
        Stream.of(commands.split(" && ", -1)).forEach(command -> kubectl(command.substring("kubectl ".length())));
    }

    private void prepareData() throws IOException {
        var outcome = kubernetes.prepareData(cluster.dataDir(node(1)));
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    private List<Path> setAside() throws IOException {
        try (Stream<Path> files = Files.list(cluster.dataDir(node(1)))) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith("other-cluster-"))
                    .toList();
        }
    }

    private void awaitNewCluster(String old) {
        awaitTrue("a new cluster is recorded", () -> !old.equals(recorded().getOrDefault("clusterId", old)));
        awaitServed(Instant.now());
        awaitReadyOn(NAME, node(1));
    }

    private String awaitRecorded() {
        awaitTrue(
                "the members are recorded",
                () -> recorded().keySet().containsAll(List.of("clusterId", "memberAddresses")));
        return recorded().getOrDefault("clusterId", "");
    }

    private Map<String, String> recorded() {
        return Optional.ofNullable(kubernetes
                        .client()
                        .configMaps()
                        .inNamespace(NAMESPACE)
                        .withName(CONFIG_MAP)
                        .get())
                .map(ConfigMap::getData)
                .orElse(Map.of());
    }

    private String kubectl(String arguments) {
        return kubernetes.kubectl().run(arguments.split(" ", -1));
    }
}
