package dev.quorumvip.operator.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeInformerTest {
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
        assertThat(NodeInformer.facts(read).leaving().orElse(null)).isEqualTo(why);
    }
}
