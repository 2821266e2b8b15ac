package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.kube.ControlPlane;
import dev.quorumvip.e2e.net.Node;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes leave a Kubernetes cluster, by plan or for good, and the VIP is served all the same. Agents are killed where a
 * kubelet would stop them, so that only the operator can have moved their votes. Each test restores three voters.
 */
@Tag("long")
class KubernetesQuorumIT extends KubernetesFixture {
    private static final String CONFIG_MAP = "quorum-vip-cluster";

    @Test
    void anAnnotationRecoversFromALostMajorityAndIsRefusedBefore() {
        String lost = published().get("clusterId");
        requestRecovery(lost);
        awaitEvent("RecoveryRefused", "a majority of the voters answers");
        assertThat(configMap().getMetadata().getAnnotations()).doesNotContainKey("quorumvip.io/recover");
        assertThat(published()).containsEntry("clusterId", lost);

        Node survivor = allBut(holder()).getFirst();
        allBut(survivor).forEach(cluster::kill);
        awaitCondition(NAME, ConditionType.QUORUM_AVAILABLE, "False QuorumLost", SOON);
        requestRecovery(lost);

        awaitEvent("Recovered", "recovered on " + survivor);
        assertThat(awaitServed(Instant.now(), READY)).isEqualTo(survivor);
        awaitReadyOn(NAME, survivor, READY);

        // With their old data, and without a shell on any host.
        allBut(survivor).forEach(cluster::start);
        awaitSurvivesAFailure();
        assertThat(published().get("clusterId")).isNotEqualTo(lost);
    }

    private void requestRecovery(@Nullable String cluster) {
        kubernetes
                .kubectl()
                .run(
                        "-n",
                        ControlPlane.NAMESPACE,
                        "annotate",
                        "configmap",
                        CONFIG_MAP,
                        "quorumvip.io/recover=" + cluster);
    }

    private void awaitEvent(String reason, String note) {
        awaitTrue(
                "an Event " + reason,
                SOON,
                () ->
                        kubernetes
                                .client()
                                .events()
                                .v1()
                                .events()
                                .inNamespace(ControlPlane.NAMESPACE)
                                .list()
                                .getItems()
                                .stream()
                                .anyMatch(event -> reason.equals(event.getReason())
                                        && event.getNote().contains(note)));
    }

    private void awaitSurvivesAFailure() {
        awaitAllReady();
        awaitAllVote();
        awaitCondition(NAME, ConditionType.FAULT_TOLERANT, "True SurvivesFailures", READY);
        awaitTrue(
                "the ConfigMap names three voters",
                SOON,
                () -> "n1,n2,n3".equals(published().get("voters")));
        assertThat(message(NAME, ConditionType.FAULT_TOLERANT)).isEqualTo("survives 1 failure");
    }

    private ConfigMap configMap() {
        return kubernetes
                .client()
                .configMaps()
                .inNamespace(ControlPlane.NAMESPACE)
                .withName(CONFIG_MAP)
                .require();
    }

    private Map<String, String> published() {
        return configMap().getData();
    }
}
