package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.kube.OperatorReplica;
import dev.quorumvip.e2e.net.Relay;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator whose connections to the API server lead nowhere all at once, without a word, while new ones work. */
@SuppressWarnings("NullAway.Init") // set before the test
@Tag("nightly")
class SilentApiServerIT extends KubernetesFixture {
    /** To notice takes up to two pings, and a first try by another dead connection its time. */
    private static final Duration NOTICED = Duration.ofSeconds(30);

    private Relay way;

    @Override
    OperatorReplica startOperator(String identity) throws IOException {
        way = kubernetes.way();
        return kubernetes.operator(identity, way, asOperator(identity));
    }

    @Test
    void theOperatorHearsAgainOfWhatIsNew() throws Exception {
        assertThat(way.forgetConnections()).isPositive();

        apply("made-since", "{addresses: [10.77.0.60/24]}");

        awaitCondition("made-since", ConditionType.READY, "True Held", NOTICED);
    }
}
