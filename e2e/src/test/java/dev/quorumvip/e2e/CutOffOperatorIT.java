package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.kube.OperatorReplica;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Relay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica of the operator that leads, and loses the API server but not the agents, while another one takes its place. */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("nightly")
class CutOffOperatorIT extends KubernetesFixture {
    /** After half a minute a VIP whose resource is not known is taken for an orphan. */
    private static final Duration TAKEN_FOR_AN_ORPHAN = Duration.ofSeconds(40);

    private Relay way;

    @Override
    OperatorReplica startOperator(String identity) throws IOException {
        way = kubernetes.way();
        return kubernetes.operator(identity, way, asOperator(identity));
    }

    @Test
    void itUndoesNothingOfWhatTheNextOneDoes() throws Exception {
        try (OperatorReplica second = super.startOperator("operator-2")) {
            awaitTrue("the second replica is up", READY, () -> output(second).contains("operator started"));

            way.close();

            awaitTrue(
                    "the second leads",
                    Duration.ofSeconds(60),
                    () -> output(second).contains("reconciling"));
            apply("made-since", "{addresses: [10.77.0.60/24]}");
            awaitCondition("made-since", ConditionType.READY, "True Held", READY);
            Long defined = status("made-since").orElseThrow().revision();
            Node left = holder();
            kubernetes.kubectl().run("annotate", "node", left.name(), "quorumvip.io/drain=true");
            kubernetes.kubectl().run("cordon", left.name());
            awaitMovedFrom(left, READY);

            Thread.sleep(TAKEN_FOR_AN_ORPHAN.toMillis());

            assertThat(operator.isAlive()).isTrue();
            assertThat(output(operator))
                    .contains("the Lease was not renewed recently")
                    .doesNotContain("VIP deleted", "deleted a VIP", "member undrained");
            // Deleted and put back it would have another one.
            awaitCondition("made-since", ConditionType.READY, "True Held", READY);
            assertThat(status("made-since").orElseThrow().revision()).isEqualTo(defined);
            assertThat(status(NAME).orElseThrow().eligibleNodes()).doesNotContain(left.name());
        }
    }

    private static String output(OperatorReplica replica) {
        try {
            return replica.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
