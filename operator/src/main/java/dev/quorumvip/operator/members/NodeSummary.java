package dev.quorumvip.operator.members;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeSpec;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All that the operator uses of a Node.
 *
 * @param addresses the addresses in its status, including host names
 * @param unreachable whether its kubelet has stopped reporting
 * @param networkUnavailable whether that condition is True
 */
record NodeSummary(
        ObservedNode observed,
        List<String> addresses,
        List<String> podNetworks,
        boolean unreachable,
        boolean networkUnavailable) {
    /** Drains a node's member: {@code true} while the node is cordoned, {@code always} without a cordon too. */
    private static final String DRAIN_ANNOTATION = "quorumvip.io/drain";

    /** Set by autoscalers, the cloud's node controller or an administrator, for a machine that is about to go or is gone. */
    private static final Set<String> GOING = Set.of(
            "node.kubernetes.io/out-of-service",
            "node.cloudprovider.kubernetes.io/shutdown",
            "ToBeDeletedByClusterAutoscaler",
            "karpenter.sh/disrupted");

    /** Part of the message of the condition Ready while the machine shuts down. */
    private static final String SHUTTING_DOWN = "node is shutting down";

    static NodeSummary of(Node node) {
        ObjectMeta metadata = node.getMetadata();
        NodeSpec spec = Objects.requireNonNullElseGet(node.getSpec(), NodeSpec::new);
        NodeStatus status = Objects.requireNonNullElseGet(node.getStatus(), NodeStatus::new);
        boolean cordoned = Boolean.TRUE.equals(spec.getUnschedulable());
        Optional<String> leaving = leaving(metadata, spec, cordoned);
        Optional<String> shutdown = condition(status, "Ready", "False")
                .map(NodeCondition::getMessage)
                .filter(message -> message.contains(SHUTTING_DOWN) && leaving.isEmpty())
                .map(_ -> "the node is shutting down");
        return new NodeSummary(
                new ObservedNode(
                        metadata.getName(),
                        interned(metadata.getLabels()),
                        leaving.or(() -> shutdown),
                        shutdown.isPresent(),
                        cordoned),
                status.getAddresses().stream().map(NodeAddress::getAddress).toList(),
                List.copyOf(spec.getPodCIDRs()),
                condition(status, "Ready", "Unknown").isPresent(),
                condition(status, "NetworkUnavailable", "True").isPresent());
    }

    /** Thousands of Nodes may each have a hundred labels, nearly all of them the same. */
    private static Map<String, String> interned(Map<String, String> labels) {
        return labels.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        label -> label.getKey().intern(),
                        label -> label.getValue().intern()));
    }

    private static Optional<String> leaving(ObjectMeta metadata, NodeSpec spec, boolean cordoned) {
        String drain = metadata.getAnnotations().get(DRAIN_ANNOTATION);
        if (metadata.getDeletionTimestamp() != null) {
            return Optional.of("the node is being deleted");
        }
        if ("always".equals(drain)) {
            return Optional.of("the node has the annotation " + DRAIN_ANNOTATION + "=always");
        }
        if (cordoned && "true".equals(drain)) {
            return Optional.of("the node is cordoned and has the annotation " + DRAIN_ANNOTATION);
        }
        return spec.getTaints().stream()
                .map(Taint::getKey)
                .filter(GOING::contains)
                .findFirst()
                .map(key -> "the node has the taint " + key);
    }

    private static Optional<NodeCondition> condition(NodeStatus status, String type, String value) {
        return status.getConditions().stream()
                .filter(each -> type.equals(each.getType()) && value.equals(each.getStatus()))
                .findFirst();
    }
}
