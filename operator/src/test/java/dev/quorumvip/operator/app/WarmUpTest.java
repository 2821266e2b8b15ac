package dev.quorumvip.operator.app;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    /** One that could not would say so at every start, and have rehearsed nothing. */
    @Test
    void canReadWhatItRehearses() {
        assertThatCode(() -> WarmUp.resources(new KubernetesSerialization())).doesNotThrowAnyException();
        assertThatCode(WarmUp::answers).doesNotThrowAnyException();
    }
}
