package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The read-only VirtualIP of a control plane's static Pods moves their VIP only if the operator is told to allow it. */
class ControlPlaneCopyIT extends KubernetesFixture {
    @Override
    void form() throws Exception {
        secure();
        for (Node node : nodes()) {
            startAgent(node);
            kubernetes.registerStatic(node);
        }
        awaitAllReady();
        awaitAccepted(
                node(1),
                "PUT",
                "/v1/vips/" + NAME,
                "{\"addresses\": [\"" + CIDR + "\"], \"nodeSelector\": {\"" + MemberLabels.CONTROL_PLANE
                        + "\": \"true\"}}");
        operator = startOperator("operator-1");
        awaitServed(Instant.now());
        awaitReadyOnHolder(NAME);
    }

    @Override
    void startAgent(Node node) throws IOException {
        cluster.start(
                node,
                secured(cluster.optionsAlone(node))
                        .foundedBy(nodes())
                        .with("--labels", MemberLabels.CONTROL_PLANE + "=true"));
    }

    @Test
    void anAnnotationIsRefusedUntilASettingAllowsIt() throws Exception {
        Node former = holder();
        Node to = allBut(former).getFirst();
        awaitStatus(
                NAME,
                "has " + to + " eligible",
                status -> status.eligibleNodes().contains(to.name()));

        kubernetes.kubectl().run("annotate", "virtualip", NAME, "quorumvip.io/move-to=" + to);

        awaitTrue(
                "an Event names the setting",
                () -> events(NAME, "MoveRefused").stream()
                        .anyMatch(note -> note.contains("operator.moveControlPlane")));
        assertThat(events(NAME, "HandoverRequested")).isEmpty();
        assertThat(holder()).isEqualTo(former);

        operator.kill();
        operator = kubernetes.operator(
                "operator-1",
                Stream.concat(Stream.of(asOperator("operator-1")), Stream.of("--move-control-plane=true"))
                        .toArray(String[]::new));
        kubernetes.kubectl().run("annotate", "virtualip", NAME, "quorumvip.io/move-to=" + to);

        assertThat(awaitMovedFrom(former)).isEqualTo(to);
    }
}
