package dev.quorumvip.operator.vip;

import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the status of all VirtualIPs to Unknown when the last replica stops, because nobody would correct it later. It
 * needs only the right to patch their status, which the chart leaves behind when it is uninstalled.
 */
public final class FinalStatuses {
    private static final Logger LOG = LoggerFactory.getLogger(FinalStatuses.class);

    /** Half of the Pod's termination grace period. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private static final int WRITES_AT_ONCE = 16;

    private final KubernetesClient client;

    public FinalStatuses(KubernetesClient client) {
        this.client = client;
    }

    /** Writes the statuses, unless another replica runs in the namespace. Returns within a bounded time. */
    public void writeIfLast(String namespace, String identity, List<VirtualIP> vips, Instant now) {
        if (vips.isEmpty() || hasSuccessor(namespace, identity)) {
            return;
        }
        LOG.atInfo()
                .addKeyValue("virtualips", vips.size())
                .log("no other replica is running; setting the status of all VirtualIPs to Unknown");
        ExecutorService writers =
                Executors.newFixedThreadPool(WRITES_AT_ONCE, Thread.ofVirtual().factory());
        List<Callable<Object>> writes = vips.stream()
                .map(vip -> Executors.callable(() -> write(vip, now)))
                .toList();
        try {
            writers.invokeAll(writes, LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            writers.shutdownNow();
        }
    }

    private boolean hasSuccessor(String namespace, String identity) {
        try {
            return client
                    .pods()
                    .inNamespace(namespace)
                    .withLabel("app.kubernetes.io/component", "operator")
                    .list()
                    .getItems()
                    .stream()
                    .filter(pod -> !pod.getMetadata().getName().equals(identity))
                    .anyMatch(pod -> !pod.isMarkedForDeletion()
                            && "Running".equals(pod.getStatus().getPhase()));
        } catch (KubernetesClientException e) {
            // After an uninstall, the right to list Pods is gone.
            return false;
        }
    }

    private void write(VirtualIP vip, Instant now) {
        try {
            VirtualIPReconciler.applyStatus(client, vip, Statuses.unobserved(vip, now));
        } catch (KubernetesClientException e) {
            LOG.atWarn()
                    .addKeyValue("vip", vip.getMetadata().getName())
                    .addKeyValue("reason", Reason.of(e))
                    .log("the operator is stopping, but could not set the VirtualIP's status to Unknown");
        }
    }
}
