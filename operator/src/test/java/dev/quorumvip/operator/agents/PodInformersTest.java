package dev.quorumvip.operator.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodInformersTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();

    private static AgentPod agent(String phase, String containers) {
        return PodInformers.agent(pod(phase, containers), 9900).orElseThrow();
    }

    private static Pod pod(String phase, String containers) {
        return YAML.unmarshal("""
                metadata: {name: agent}
                spec:
                  nodeName: n1
                  containers:
                  - {name: agent, ports: [{name: cluster, containerPort: 8800}, {name: rest, containerPort: 9901}]}
                  - {name: injected}
                status: {phase: %s, hostIP: 10.0.0.1, containerStatuses: %s}
                """.formatted(phase, containers), Pod.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}}  | true
            restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}}  | false
            restartCount: 3, state: {waiting: {reason: ContainerCreating}} | false
            restartCount: 3, state: {running: {}}                          | false
            """)
    void keepsCrashingOnlyAfterSeveralRestarts(String status, boolean crashing) {
        assertThat(PodInformers.keepsCrashing(pod("Running", "[{name: agent, " + status + "}]")))
                .isEqualTo(crashing);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Running | [{name: agent, state: {running: {startedAt: '2026-01-01T12:00:00Z'}}}]  | true
            Running | [{name: agent, state: {waiting: {reason: CrashLoopBackOff}}}]           | false
            Running | [{name: agent, state: {terminated: {exitCode: 1}}}]                     | false
            Running | [{name: injected, state: {waiting: {reason: CrashLoopBackOff}}}]        | true
            Running | []                                                                      | true
            Pending | []                                                                      | false
            """)
    void isRunningWhenItsContainerIs(String phase, String containers, boolean running) {
        assertThat(agent(phase, containers).running()).isEqualTo(running);
    }

    @Test
    void isTheSameAgentWhetherItRunsOrNot() {
        AgentPod up = agent("Running", "[]");
        assertThat(up.rest()).isEqualTo("10.0.0.1:9901");
        assertThat(agent("Pending", "[]")).isEqualTo(up).hasSameHashCodeAs(up);
    }
}
