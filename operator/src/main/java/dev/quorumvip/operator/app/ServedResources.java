package dev.quorumvip.operator.app;

import dev.quorumvip.operator.runtime.Reason;
import dev.quorumvip.retry.Backoff;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the API server serves custom resources yet. One that has only just started says that it is ready, and a moment later
 * still answers 429, "storage is (re)initializing"; an informer that begins then takes longer to try again than this.
 */
record ServedResources(KubernetesClient client) {
    private static final Logger LOG = LoggerFactory.getLogger(ServedResources.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(25);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Returns when resources of that type can be listed, be it that there are none. Waits as long as that takes. */
    void await(Class<? extends HasMetadata> type) throws InterruptedException {
        Duration pause = FIRST_PAUSE;
        String lastWord = "";
        for (Optional<String> trouble = trouble(type); trouble.isPresent(); trouble = trouble(type)) {
            if (pause.equals(LONGEST_PAUSE) && !trouble.get().equals(lastWord)) {
                lastWord = trouble.get();
                LOG.atWarn()
                        .addKeyValue("kind", type.getSimpleName())
                        .addKeyValue("reason", lastWord)
                        .log("cannot reconcile yet; trying again");
            }
            Thread.sleep(pause);
            pause = new Backoff(FIRST_PAUSE, LONGEST_PAUSE).after(pause);
        }
    }

    private Optional<String> trouble(Class<? extends HasMetadata> type) {
        try {
            client.resources(type).list(new ListOptionsBuilder().withLimit(1L).build());
            return Optional.empty();
        } catch (KubernetesClientException e) {
            return Optional.of(Reason.of(e));
        }
    }
}
