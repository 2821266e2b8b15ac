package dev.quorumvip.operator.members;

import dev.quorumvip.operator.runtime.Paging;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Watches the Nodes, and keeps a {@link NodeSummary} of each. Without the API server, it keeps the last known state. */
public final class NodeInformer implements NodeSource, AutoCloseable {
    private final Map<String, NodeSummary> nodes = new ConcurrentHashMap<>();
    private final SharedIndexInformer<Node> informer;

    /** Knows nothing before it is started. */
    public NodeInformer(KubernetesClient client) {
        informer = client.nodes().withLimit(Paging.SIZE).runnableInformer(0).itemStore(new SummaryStore());
        informer.exceptionHandler((started, failure) -> true);
    }

    /** Begins to watch. Returns before anything is known. */
    public void start() {
        informer.start();
    }

    @Override
    public List<ObservedNode> list() {
        return nodes.values().stream().map(NodeSummary::observed).toList();
    }

    @Override
    public Set<String> up() {
        return names(node -> !node.unreachable());
    }

    /** The names of the Nodes whose condition NetworkUnavailable is True. */
    public Set<String> networkUnavailable() {
        return names(NodeSummary::networkUnavailable);
    }

    private Set<String> names(Predicate<NodeSummary> which) {
        return nodes.values().stream()
                .filter(which)
                .map(node -> node.observed().name())
                .collect(Collectors.toSet());
    }

    /** The addresses in each Node's status, including host names, by the Node's name. */
    public Map<String, List<String>> addresses() {
        return nodes.values().stream()
                .collect(Collectors.toMap(node -> node.observed().name(), NodeSummary::addresses));
    }

    /** The Pod networks of all Nodes, sorted. */
    public List<String> podNetworks() {
        return nodes.values().stream()
                .flatMap(node -> node.podNetworks().stream())
                .sorted()
                .toList();
    }

    @Override
    public boolean known() {
        return informer.hasSynced();
    }

    @Override
    public void close() {
        informer.close();
    }

    /**
     * Gives the informer only the name and version of each Node. An event handler could not make the summaries, because
     * it may still be behind when the informer has synced, and missing Nodes count as deleted.
     */
    private final class SummaryStore extends BasicItemStore<Node> {
        SummaryStore() {
            super(Cache::metaNamespaceKeyFunc);
        }

        @Override
        public Node put(String key, Node node) {
            nodes.put(key, NodeSummary.of(node));
            return super.put(
                    key,
                    new NodeBuilder()
                            .withNewMetadata()
                            .withName(key)
                            .withResourceVersion(node.getMetadata().getResourceVersion())
                            .endMetadata()
                            .build());
        }

        @Override
        public Node remove(String key) {
            nodes.remove(key);
            return super.remove(key);
        }
    }
}
