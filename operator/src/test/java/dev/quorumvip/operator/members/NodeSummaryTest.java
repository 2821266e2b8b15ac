package dev.quorumvip.operator.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeSummaryTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            spec: {}                                                                   | -
            status: {conditions: [{type: Ready, status: 'False', message: node is shutting down}]} | the node is shutting down
            status: {conditions: [{type: Ready, status: 'False', message: '[container runtime is down, node is shutting down]'}]} | the node is shutting down
            status: {conditions: [{type: Ready, status: 'False', message: container runtime is down}]} | -
            status: {conditions: [{type: Ready, status: 'False'}]}                 | -
            spec: {unschedulable: true}                                            | -
            spec: {taints: [{key: ToBeDeletedByClusterAutoscaler, effect: NoSchedule}]} | the node has the taint ToBeDeletedByClusterAutoscaler
            """)
    void knowsWhyANodeLeaves(String node, String why) {
        Node read = YAML.unmarshal("metadata: {name: n1}\n" + node, Node.class);
        assertThat(NodeSummary.of(read).observed().leaving().orElse(null)).isEqualTo(why);
    }

    @ParameterizedTest
    @CsvSource({
        "Ready, Unknown, true, false",
        "Ready, False, false, false",
        "NetworkUnavailable, True, false, true",
        "NetworkUnavailable, False, false, false"
    })
    void readsConditions(String type, String status, boolean unreachable, boolean networkUnavailable) {
        NodeSummary summary = NodeSummary.of(YAML.unmarshal(
                "metadata: {name: n1}\nstatus: {conditions: [{type: %s, status: '%s'}]}".formatted(type, status),
                Node.class));

        assertThat(summary.unreachable()).isEqualTo(unreachable);
        assertThat(summary.networkUnavailable()).isEqualTo(networkUnavailable);
    }
}
