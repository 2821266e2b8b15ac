package dev.quorumvip.operator.members;

import dev.quorumvip.crd.NodeExpression;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Conditions on nodes' labels, as agents know them. Agents compare labels and nothing else, so members have one for each list
 * of conditions, which says whether their node meets it. So agents of every release go by them, and without the operator.
 */
public final class NodeConditions {
    private static final String PREFIX = "quorumvip.io/meets-";

    private NodeConditions() {}

    /** Whether {@link #label} gives such names. */
    static boolean isLabel(String name) {
        return name.startsWith(PREFIX);
    }

    /** The label that is {@code "true"} for members whose node meets all of them. */
    public static String label(List<NodeExpression> conditions) {
        UUID hash = UUID.nameUUIDFromBytes(conditions.toString().getBytes(StandardCharsets.UTF_8));
        return PREFIX + hash.toString().substring(0, 13);
    }

    /**
     * The members' nodes, with such a label for each list. That no load balancer is to use a node counts only where others are members:
     * kubeadm says so of control planes that are the only nodes, too.
     *
     * @param members their names, which are those of their nodes
     */
    public static List<ObservedNode> labelled(
            List<ObservedNode> nodes, Set<String> members, Collection<List<NodeExpression>> lists) {
        boolean others = nodes.stream()
                .filter(node -> members.contains(node.name()))
                .anyMatch(node -> NodeExpression.NOT_EXCLUDED.isMetBy(node.labels()));
        return nodes.stream()
                .filter(node -> members.contains(node.name()))
                .map(node -> {
                    Map<String, String> labels = new TreeMap<>(node.labels());
                    lists.forEach(list -> labels.put(
                            label(list),
                            String.valueOf(list.stream()
                                    .filter(condition -> others || !condition.equals(NodeExpression.NOT_EXCLUDED))
                                    .allMatch(condition -> condition.isMetBy(node.labels())))));
                    return new ObservedNode(node.name(), labels, node.leaving(), node.shutsDown(), node.cordoned());
                })
                .toList();
    }
}
