package dev.quorumvip.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ReasonTest {
    @Test
    void withoutAnAnswerItIsTheInnermostCause() {
        IOException call = new IOException("Failed to connect", new ConnectException("Connection refused"));
        assertThat(Reason.of(new KubernetesClientException("Operation: [get] failed.", call)))
                .isEqualTo("Connection refused");
    }

    @Test
    void anAnswerOfTheServerIsTheReasonWhateverIsAroundIt() {
        KubernetesClientException refusal =
                new KubernetesClientException("leases is forbidden. Received status: Status(code=403).", 403, null);
        assertThat(Reason.of(new CompletionException(refusal))).isEqualTo("leases is forbidden.");
    }

    @Test
    void doesNotQuoteAFile() {
        assertThat(Reason.of(new IllegalArgumentException("bad YAML\n token: secret")))
                .isEqualTo("java.lang.IllegalArgumentException: bad YAML");
    }
}
