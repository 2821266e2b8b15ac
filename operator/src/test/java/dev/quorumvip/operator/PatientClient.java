package dev.quorumvip.operator;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Has clients of the API server's mock wait for as long as a busy machine needs. */
public final class PatientClient implements Consumer<KubernetesClientBuilder> {
    /** How long a test waits for what another thread does. */
    public static final Duration LIMIT = Duration.ofSeconds(60);

    @Override
    public void accept(KubernetesClientBuilder client) {
        int limit = Math.toIntExact(LIMIT.toMillis());
        client.editOrNewConfig()
                .withRequestTimeout(limit)
                .withConnectionTimeout(limit)
                .endConfig();
    }

    /** Writes, and retries after a conflict with a write of the operator, as any client does. */
    public static void write(Callable<?> write) {
        await().atMost(LIMIT)
                .ignoreExceptionsMatching(e -> e instanceof KubernetesClientException refused
                        && refused.getCode() == HttpURLConnection.HTTP_CONFLICT)
                .until(() -> write.call() != null);
    }
}
