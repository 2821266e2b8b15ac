package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.kube.TestApiServer.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** In a first installation, an agent's Pod runs long before the agent answers. */
class SlowInstallationIT extends KubernetesFixture {
    @Override
    int nodeCount() {
        return 2;
    }

    @Override
    void form() throws IOException {
        secure();
        nodes().forEach(kubernetes::register);
        startAgent(node(2));
        operator = startOperator("operator-1");
        apply(NAME, "{addresses: [" + CIDR + "]}");
    }

    @Test
    void theStatusSaysThatTheClusterIsStartingUntilKubernetesReportsTheNodeUnreachable() throws IOException {
        Node slow = node(1);
        assertThat(awaitMessage("unless the agent is still starting")).doesNotContain("kubectl");

        // As if it had answered once, and been chosen.
        kubernetes
                .kubectl()
                .run(
                        "--namespace=" + NAMESPACE,
                        "create",
                        "configmap",
                        "quorum-vip-cluster",
                        "--from-literal=founders=" + slow.address() + ":8800");
        assertThat(awaitMessage("the cluster is starting: waiting for the agent on node n1"))
                .doesNotContain("kubectl");
        assertThat(events(NAME, "ClusterLost")).isEmpty();

        kubernetes.setReachable(slow, false);
        awaitMessage("delete configmap quorum-vip-cluster");

        kubernetes.setReachable(slow, true);
        startAgent(slow);
        awaitCondition(NAME, ConditionType.READY, "True Held");
    }

    private String awaitMessage(String text) {
        return message(
                awaitStatus(
                        NAME,
                        "says: " + text,
                        status -> message(status, ConditionType.READY).contains(text)),
                ConditionType.READY);
    }
}
