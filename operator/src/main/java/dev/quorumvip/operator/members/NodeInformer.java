package dev.quorumvip.operator.members;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Knows the nodes by an informer. With the API server gone it keeps to what it knew. */
public final class NodeInformer implements NodeSource, AutoCloseable {
    /** Drains a node's member: {@code true} while the node is cordoned, {@code always} without a cordon too. */
    public static final String DRAIN_ANNOTATION = "quorumvip.io/drain";

    /**
     * Set by cluster autoscalers, by the cloud's node controller, and by people for machines that are off. Each of them says
     * that the machine goes, or is gone.
     */
    private static final Set<String> GOING = Set.of(
            "node.kubernetes.io/out-of-service",
            "node.cloudprovider.kubernetes.io/shutdown",
            "ToBeDeletedByClusterAutoscaler",
            "karpenter.sh/disrupted");

    /** What a kubelet says of its node while the machine shuts down, since Kubernetes 1.21; beside other troubles, if it has any. */
    private static final String SHUTTING_DOWN = "node is shutting down";

    private final SharedIndexInformer<Node> informer;

    /** Knows nothing before it is started. */
    public NodeInformer(KubernetesClient client) {
        informer = client.nodes().runnableInformer(0);
        informer.exceptionHandler((started, failure) -> true);
    }

    /** Begins to watch. Returns before anything is known. */
    public void start() {
        informer.start();
    }

    @Override
    public List<NodeFacts> list() {
        return informer.getStore().list().stream().map(NodeInformer::facts).toList();
    }

    /** The addresses that each node says it has, by its name; host names among them. */
    public Map<String, List<String>> addresses() {
        return informer.getStore().list().stream()
                .collect(Collectors.toMap(node -> node.getMetadata().getName(), NodeInformer::addresses));
    }

    /** The networks of the Pods of all nodes, in an order that does not change. */
    public List<String> podNetworks() {
        return informer.getStore().list().stream()
                .flatMap(node -> Stream.ofNullable(node.getSpec()))
                .flatMap(spec -> spec.getPodCIDRs().stream())
                .sorted()
                .toList();
    }

    private static List<String> addresses(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getAddresses().stream())
                .map(NodeAddress::getAddress)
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

    static NodeFacts facts(Node node) {
        Optional<String> leaving = leaving(node);
        Optional<String> shutdown = shutdown(node).filter(why -> leaving.isEmpty());
        return new NodeFacts(
                node.getMetadata().getName(),
                node.getMetadata().getLabels(),
                leaving.or(() -> shutdown),
                shutdown.isPresent(),
                isCordoned(node));
    }

    private static boolean isCordoned(Node node) {
        return node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
    }

    private static Optional<String> leaving(Node node) {
        if (node.getMetadata().getDeletionTimestamp() != null) {
            return Optional.of("the node is being deleted");
        }
        if ("always".equals(node.getMetadata().getAnnotations().get(DRAIN_ANNOTATION))) {
            return Optional.of("the node has the annotation " + DRAIN_ANNOTATION + "=always");
        }
        if (isCordoned(node)
                && "true".equals(node.getMetadata().getAnnotations().get(DRAIN_ANNOTATION))) {
            return Optional.of("the node is cordoned and has the annotation " + DRAIN_ANNOTATION);
        }
        return Stream.ofNullable(node.getSpec())
                .flatMap(spec -> spec.getTaints().stream())
                .map(Taint::getKey)
                .filter(GOING::contains)
                .findFirst()
                .map(key -> "the node has the taint " + key);
    }

    private static Optional<String> shutdown(Node node) {
        return Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(c -> "Ready".equals(c.getType()) && "False".equals(c.getStatus()))
                .filter(c -> c.getMessage() != null && c.getMessage().contains(SHUTTING_DOWN))
                .findFirst()
                .map(c -> "the node is shutting down");
    }
}
