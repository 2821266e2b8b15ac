package dev.quorumvip.operator.agents;

import dev.quorumvip.operator.runtime.Cause;
import dev.quorumvip.operator.runtime.Loop;
import dev.quorumvip.operator.runtime.Paging;
import dev.quorumvip.operator.runtime.Reason;
import io.fabric8.kubernetes.api.model.EventList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link PodCauses} current. While all Pods run, each turn costs one request for the DaemonSet. */
public final class PodDiagnosis extends Loop {
    private static final Logger LOG = LoggerFactory.getLogger(PodDiagnosis.class);

    private static final Duration TICK = Duration.ofSeconds(3);

    private final KubernetesClient client;
    private final PodInformers pods;
    private final String namespace;
    private final String selector;
    private volatile List<Cause> causes = List.of();

    private record Warning(String at, String message) {}

    /** The last warning about each object, by its UID. Read at most once in a turn. */
    private @Nullable Map<String, Warning> warnings;

    /**
     * @param namespace the DaemonSet's namespace
     * @param selector the labels of the agents' Pods and DaemonSet
     */
    public PodDiagnosis(
            KubernetesClient client, PodInformers pods, String namespace, String selector, LongSupplier nanos) {
        super("pod-diagnosis", nanos);
        this.client = client;
        this.pods = pods;
        this.namespace = namespace;
        this.selector = selector;
    }

    /** Empty while all agents run. */
    public List<Cause> causes() {
        return causes;
    }

    @Override
    protected void turn() throws InterruptedException {
        if (pods.known()) {
            warnings = null;
            List<Pod> all = pods.all();
            PodCauses explain = new PodCauses(namespace, this::enforced, this::lastWarning);
            List<Cause> found = new ArrayList<>(explain.ofPods(all));
            read(() -> client.apps()
                            .daemonSets()
                            .inNamespace(namespace)
                            .withLabelSelector(selector)
                            .list()
                            .getItems())
                    .ifPresent(sets -> found.addAll(explain.ofDaemonSets(sets, all)));
            causes = List.copyOf(found);
        }
        Thread.sleep(TICK);
    }

    private Optional<String> enforced() {
        return read(() -> client.namespaces().withName(namespace).require())
                .map(own -> own.getMetadata().getLabels().get(PodCauses.ENFORCE_LABEL));
    }

    private Optional<String> lastWarning(HasMetadata object) {
        if (warnings == null) {
            warnings = read(this::lastWarnings).orElse(Map.of());
        }
        return Optional.ofNullable(warnings.get(object.getMetadata().getUid())).map(Warning::message);
    }

    /** The namespace may be kube-system, with the Events of thousands of other Pods. */
    private Map<String, Warning> lastWarnings() {
        Map<String, Warning> last = new HashMap<>();
        String next = null;
        do {
            EventList page = client.v1()
                    .events()
                    .inNamespace(namespace)
                    .withField("type", "Warning")
                    .list(new ListOptionsBuilder()
                            .withLimit(Paging.SIZE)
                            .withContinue(next)
                            .build());
            page.getItems()
                    .forEach(event -> last.merge(
                            event.getInvolvedObject().getUid(),
                            new Warning(Objects.requireNonNullElse(event.getLastTimestamp(), ""), event.getMessage()),
                            BinaryOperator.maxBy(Comparator.comparing(Warning::at))));
            progressed();
            next = page.getMetadata().getContinue();
        } while (next != null && !next.isEmpty());
        return last;
    }

    /** Empty on failure. */
    private static <T> Optional<T> read(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (KubernetesClientException e) {
            LOG.atDebug().addKeyValue("reason", Reason.of(e)).log("cannot find out why agent Pods do not run");
            return Optional.empty();
        }
    }
}
