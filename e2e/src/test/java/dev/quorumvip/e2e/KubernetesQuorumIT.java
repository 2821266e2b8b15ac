package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.kube.TestApiServer;
import dev.quorumvip.e2e.net.Node;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Nodes leave a Kubernetes cluster, by plan or for good, and the VIP is served all the same. Agents are killed where a
 * kubelet would stop them, so that only the operator can have moved their votes. Each test restores three voters.
 */
class KubernetesQuorumIT extends KubernetesFixture {
    private static final String CONFIG_MAP = "quorum-vip-cluster";

    @Test
    void nodesAreDeletedDownToOneWhichIsThenReplaced() throws IOException {
        deleteNode(node(3), node(1), node(2));
        deleteNode(node(2), node(1));
        var alone = awaitCondition(NAME, ConditionType.FAULT_TOLERANT, "False SurvivesNoFailure");
        assertThat(message(alone, ConditionType.FAULT_TOLERANT)).startsWith("survives 0 failures: ");

        addNode(node(2));
        awaitTrue("n2 is a spare", () -> "n2".equals(published().get("spares")));
        awaitTrue(
                "kubectl shows n1 as voter and n2 as spare",
                () -> kubernetes
                        .kubectl()
                        .run("get", "vip", "-o", "wide")
                        .replaceAll(" +", " ")
                        .contains("[\"n1\"] [\"n2\"]"));
        deleteNode(node(1), node(2));

        addNode(node(1));
        addNode(node(3));
        awaitSurvivesAFailure();
    }

    /** {@code kubectl delete node}; its machine is switched off once the cluster is prepared for that. */
    private void deleteNode(Node node, Node... staying) {
        awaitMarked(node);
        kubernetes.kubectl().run("delete", "node", node.name());
        Set<String> names = List.of(staying).stream().map(Node::name).collect(Collectors.toSet());
        awaitTrue(names + " have the VIP and a majority of the votes", () -> {
            // One answer for both: a whole change of voters may lie between two.
            var status = rest(staying[0]).status();
            List<String> voters = status.path("members")
                    .valueStream()
                    .filter(member -> member.path("role").asText().equals("voter"))
                    .map(member -> member.path("name").asText())
                    .toList();
            return 2 * voters.stream().filter(names::contains).count() > voters.size()
                    && !status.at("/failureTolerance/changing").asBoolean(true)
                    && !hasAddress(node);
        });
        cluster.kill(node);
        kubernetes.remove(node);
        assertThat(awaitServed(Instant.now())).isIn((Object[]) staying);
        awaitTrue(
                node + " is no member",
                () -> rest(staying[0]).status().path("members").size() == staying.length);
    }

    private void addNode(Node node) throws IOException {
        cluster.wipe(node);
        startAgent(node);
        kubernetes.register(node);
    }

    @Test
    void helmRefusesToNarrowTheAgentsToOneNodeUntilTheOthersAreDrained() throws IOException {
        Path kubeconfig = kubernetes.relayedKubeconfig();
        Helm chart =
                new Helm(Launcher.path().resolveSibling("../charts/quorum-vip").normalize());
        chart.install()
                .withName(TestApiServer.RELEASE)
                .withNamespace(TestApiServer.NAMESPACE)
                .withKubeConfig(kubeconfig)
                // The release stays on the server, which other classes use too.
                .set("uninstallGuard", false)
                .call();
        kubernetes.kubectl().run("label", "--overwrite", "node", "n1", "vip=here");
        Runnable narrow = () -> chart.upgrade()
                .withName(TestApiServer.RELEASE)
                .withNamespace(TestApiServer.NAMESPACE)
                .withKubeConfig(kubeconfig)
                .set("uninstallGuard", false)
                .set("agent.nodeSelector.vip", "here")
                .call();

        String advice = "annotate --overwrite node n2 n3 quorumvip.io/drain=always";
        assertThatThrownBy(narrow::run).hasMessageContaining("kubectl " + advice);
        kubernetes.kubectl().run(advice.split(" "));
        awaitTrue("n2 and n3 are drained", () -> {
            Map<String, String> now = published();
            return "n2,n3".equals(now.get("drained")) && !now.containsKey("votersChanging");
        });
        narrow.run();
        awaitReadyOn(NAME, node(1));
        allBut(node(1)).forEach(cluster::terminate);
        allBut(node(1))
                .forEach(node -> assertThat(cluster.awaitEnd(node, PATIENCE)).hasValue(0));

        assertThat(awaitServed(Instant.now().plusSeconds(2))).isEqualTo(node(1));
        kubernetes.kubectl().run("annotate", "node", "n2", "n3", "quorumvip.io/drain-");
        allBut(node(1)).forEach(cluster::start);
        awaitSurvivesAFailure();
    }

    @Test
    void anAnnotationRecoversFromALostMajorityAndIsRefusedBefore() {
        awaitTrue("the cluster is recorded", () -> published().containsKey("clusterId"));
        String lost = published().get("clusterId");
        // The Event quotes this, and so has to be shortened.
        requestRecovery("x".repeat(2_000));
        awaitEvent("RecoveryRefused", "xxx…");
        requestRecovery(lost);
        awaitEvent("RecoveryRefused", "a majority of the voters is still reachable");
        assertThat(configMap().getMetadata().getAnnotations()).doesNotContainKey("quorumvip.io/recover");
        assertThat(published()).containsEntry("clusterId", lost);

        Node survivor = allBut(holder()).getFirst();
        allBut(survivor).forEach(cluster::kill);
        var silent = awaitStatus(
                NAME,
                "has lost the quorum",
                status -> condition(status, ConditionType.READY).equals("Unknown QuorumLost"));
        assertThat(message(silent, ConditionType.READY)).doesNotContain("kubectl");
        allBut(survivor).forEach(node -> kubernetes.setReachable(node, false));
        String advice = message(
                awaitStatus(
                        NAME,
                        "recommends a recovery",
                        status -> condition(status, ConditionType.QUORUM_AVAILABLE)
                                        .equals("False QuorumLost")
                                && message(status, ConditionType.READY).contains("run: kubectl ")),
                ConditionType.READY);
        kubernetes
                .kubectl()
                .run(advice.replaceFirst("(?s).*run: kubectl ([^\n]*).*", "$1").split(" ", -1));

        awaitEvent("Recovered", "recovered on node " + survivor);
        assertThat(awaitServed(Instant.now())).isEqualTo(survivor);
        awaitReadyOn(NAME, survivor);

        // With their old data, and without a shell on any host.
        allBut(survivor).forEach(cluster::start);
        allBut(survivor).forEach(node -> kubernetes.setReachable(node, true));
        awaitSurvivesAFailure();
        assertThat(published().get("clusterId")).isNotEqualTo(lost);
    }

    private void requestRecovery(@Nullable String cluster) {
        kubernetes
                .kubectl()
                .run(
                        "-n",
                        TestApiServer.NAMESPACE,
                        "annotate",
                        "configmap",
                        CONFIG_MAP,
                        "quorumvip.io/recover=" + cluster);
    }

    private void awaitEvent(String reason, String note) {
        awaitTrue(
                "an Event " + reason,
                () ->
                        kubernetes
                                .client()
                                .events()
                                .v1()
                                .events()
                                .inNamespace(TestApiServer.NAMESPACE)
                                .list()
                                .getItems()
                                .stream()
                                .anyMatch(event -> reason.equals(event.getReason())
                                        && event.getNote().contains(note)));
    }

    private void awaitSurvivesAFailure() {
        awaitAllReady();
        awaitAllVote();
        var whole = awaitCondition(NAME, ConditionType.FAULT_TOLERANT, "True SurvivesFailures");
        awaitTrue(
                "the ConfigMap names three voters",
                () -> "n1,n2,n3".equals(published().get("voters")));
        assertThat(message(whole, ConditionType.FAULT_TOLERANT)).isEqualTo("survives 1 failure");
    }

    private ConfigMap configMap() {
        return kubernetes
                .client()
                .configMaps()
                .inNamespace(TestApiServer.NAMESPACE)
                .withName(CONFIG_MAP)
                .require();
    }

    private Map<String, String> published() {
        return configMap().getData();
    }
}
