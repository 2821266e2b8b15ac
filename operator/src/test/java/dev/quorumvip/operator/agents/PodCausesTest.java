package dev.quorumvip.operator.agents;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.operator.runtime.Cause;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodCausesTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private static PodCauses causes(@Nullable String level) {
        return new PodCauses("vip", () -> Optional.ofNullable(level), _ -> Optional.of("the last warning"));
    }

    private static Pod pod(String node, String status) {
        return YAML.unmarshal("""
                metadata: {name: agent-%1$s, namespace: vip}
                spec: {nodeName: %1$s}
                status: {%2$s}
                """.formatted(node, status), Pod.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AgentUnschedulable  | (no free ports)            | conditions: [{type: PodScheduled, status: 'False', message: no free ports}]
            AgentImageNotPulled | the image vip:1            | initContainerStatuses: [{image: 'vip:1', state: {waiting: {reason: ErrImagePull, message: x}}}]
            AgentCrashing       | code 78 (no interface)     | containerStatuses: [{name: agent, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 78, message: "starting\\nno interface\\n"}}}]
            AgentCrashing       | -n vip logs agent-n1 -c a  | initContainerStatuses: [{name: a, state: {terminated: {exitCode: 1}}}]
            AgentCrashing       | out of memory              | containerStatuses: [{state: {terminated: {exitCode: 137, reason: OOMKilled}}}]
            AgentNotStarted     | (no such key)              | containerStatuses: [{state: {waiting: {reason: CreateContainerConfigError, message: no such key}}}]
            AgentNotStarted     | (the last warning)         | phase: Pending, containerStatuses: [{state: {waiting: {reason: PodInitializing}}}]
            AgentNotStarted     | (out of CPU)               | phase: Failed, message: out of CPU
            """)
    void namesWhyPodsDoNotRun(String reason, String text, String status) {
        assertThat(causes(null).ofPods(List.of(pod("n2", status), pod("n1", status))))
                .singleElement()
                .satisfies(cause -> {
                    assertThat(cause.reason()).isEqualTo(reason);
                    assertThat(cause.message()).startsWith("on nodes n1, n2, ").contains(text);
                });
    }

    @Test
    void ignoresEarlierFailuresOfPodsThatStartOrRun() {
        Pod starting = pod("n1", "phase: Pending, initContainerStatuses: [{state: {terminated: {exitCode: 0}}}]");
        Pod running = pod(
                "n2",
                "phase: Running, containerStatuses: [{state: {running: {}}, lastState: {terminated: {exitCode: 1}}}]");

        assertThat(causes(null).ofPods(List.of(starting, running))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            baseline   | 3 | 0 | PodSecurity      | kubectl label --overwrite namespace vip
            restricted | 3 | 1 | PodSecurity      | level restricted
            -          | 3 | 0 | AgentPodsRefused | (the last warning). If that is Pod Security
            privileged | 3 | 1 | AgentPodsRefused | (the last warning). Remove the cause
            privileged | 0 | 0 | NoNodeSelected   | agent.nodeSelector
            baseline   | 1 | 1 | -                | -
            """)
    void namesWhyPodsAreMissing(String level, int desired, int current, String reason, String text) {
        DaemonSet set = YAML.unmarshal("""
                metadata: {name: agent}
                status: {observedGeneration: 1, desiredNumberScheduled: %d, currentNumberScheduled: %d}
                """.formatted(desired, current), DaemonSet.class);

        List<Cause> found = causes(level).ofDaemonSets(List.of(set), current == 0 ? List.of() : List.of(pod("n1", "")));

        assertThat(found).hasSize(reason == null ? 0 : 1).allSatisfy(cause -> {
            assertThat(cause.reason()).isEqualTo(reason);
            assertThat(cause.message()).contains(text);
        });
    }
}
