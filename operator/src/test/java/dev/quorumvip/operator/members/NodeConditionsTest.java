package dev.quorumvip.operator.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.LabelOperator;
import dev.quorumvip.crd.NodeExpression;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeConditionsTest {
    private static final String EXCLUDE = NodeExpression.NOT_EXCLUDED.key();
    private static final ObservedNode PLAIN = new ObservedNode("worker", Map.of("disk", "ssd"), Optional.empty());
    private static final ObservedNode EXCLUDED = new ObservedNode("cp", Map.of(EXCLUDE, ""), Optional.empty());

    /** Whether each member meets them. */
    private static List<String> met(Set<String> members, NodeExpression... conditions) {
        List<NodeExpression> list = List.of(conditions);
        return NodeConditions.labelled(List.of(PLAIN, EXCLUDED), members, Set.of(list)).stream()
                .map(node -> node.labels().get(NodeConditions.label(list)))
                .toList();
    }

    private static NodeExpression disk(LabelOperator operator, String... values) {
        return new NodeExpression("disk", operator, List.of(values));
    }

    @Test
    void aNodeMeetsAllOrNothing() {
        Set<String> both = Set.of("worker", "cp");
        assertThat(met(both, disk(LabelOperator.IN, "ssd", "nvme"))).containsExactly("true", "false");
        assertThat(met(both, disk(LabelOperator.NOT_IN, "ssd"))).containsExactly("false", "true");
        assertThat(met(both, disk(LabelOperator.EXISTS))).containsExactly("true", "false");
        assertThat(met(both, disk(LabelOperator.DOES_NOT_EXIST))).containsExactly("false", "true");
        assertThat(met(both, disk(LabelOperator.DOES_NOT_EXIST), NodeExpression.NOT_EXCLUDED))
                .containsExactly("false", "false");
    }

    @Test
    void excludedNodesServeWhereNoOthersAreMembers() {
        assertThat(met(Set.of("worker", "cp"), NodeExpression.NOT_EXCLUDED)).containsExactly("true", "false");
        assertThat(met(Set.of("cp"), NodeExpression.NOT_EXCLUDED)).containsExactly("true");
    }
}
