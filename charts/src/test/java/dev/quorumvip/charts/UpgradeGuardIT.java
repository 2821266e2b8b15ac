package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.marcnuri.helm.UpgradeCommand;
import dev.quorumvip.kubetesting.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which upgrades are refused because too many voters would lose their agent. n2 and n3 have a NoExecute taint. */
@Tag("kubernetes")
class UpgradeGuardIT {
    @RegisterExtension
    static final ApiServerExtension KUBE = new ApiServerExtension();

    private static final String TERM =
            "agent.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0]";

    @BeforeAll
    static void install() {
        Chart.helm()
                .install()
                .withName("guard")
                .withNamespace("default")
                .withKubeConfig(KUBE.server().adminKubeconfig())
                // The release stays on the server, which other classes use too.
                .set("uninstallGuard", false)
                .call();
        StringBuilder yaml = new StringBuilder("{apiVersion: v1, kind: ServiceAccount, metadata: {name: agent}}\n");
        for (int number = 1; number <= 3; number++) {
            yaml.append("""
                    ---
                    apiVersion: v1
                    kind: Node
                    metadata: {name: n%1$d, labels: {kubernetes.io/os: linux, host: n%1$d}}
                    spec: {taints: [%2$s]}
                    ---
                    apiVersion: v1
                    kind: Pod
                    metadata:
                      name: agent-%1$d
                      labels: {app.kubernetes.io/name: quorum-vip, app.kubernetes.io/instance: guard, app.kubernetes.io/component: agent}
                    spec: {nodeName: n%1$d, serviceAccountName: agent, containers: [{name: agent, image: agent}]}
                    """.formatted(number, number == 1 ? "" : "{key: special, effect: NoExecute}"));
        }
        var outcome = KUBE.server().kubectl().attempt(yaml.toString(), "create", "-f", "-");
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    /** An asterisk marks a drained voter. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "-", textBlock = """
            n1,n2,n3 | agent.logLevel=debug                                       | -
            n1,n2,n3 | agent.nodeSelector.host=n1                                 | node n2 n3 quorumvip.io/drain=always
            n1       | agent.nodeSelector.host=n1                                 | -
            n1,n2*,n3  | agent.nodeSelector.host=n1                               | node n2 n3 quorumvip.io/drain=always
            n1,n2*,n3* | agent.nodeSelector.host=n1                               | -
            n1       | agent.nodeSelector.host=n9                                 | No agent would stay
            ''       | agent.nodeSelector.host=n1                                 | First upgrade without this change
            n1,n2,n3 | agent.nodeSelector.host=n1 agent.allowRemovingVoters=true  | -
            n1,n2,n3 | TERM.key=host TERM.operator=In TERM.values[0]=n3           | node n1 n2 quorumvip.io/drain=always
            n1,n2,n3 | TERM.key=host TERM.operator=NotIn TERM.values[0]=n3        | -
            n1,n2,n3 | agent.tolerations[0].key=other                             | node n2 n3 quorumvip.io/drain=always
            """)
    void refusesOnlyWhatCouldLoseTheQuorum(String voters, String values, @Nullable String refusal) {
        KUBE.admin()
                .resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("quorum-vip-cluster")
                        .withNamespace("default")
                        .endMetadata()
                        .withData(Map.of(
                                "voters",
                                voters.replace("*", ""),
                                "drained",
                                Stream.of(voters.split(","))
                                        .filter(name -> name.endsWith("*"))
                                        .map(name -> name.replace("*", ""))
                                        .collect(Collectors.joining(","))))
                        .build())
                .serverSideApply();
        UpgradeCommand upgrade = Chart.helm()
                .upgrade()
                .withName("guard")
                .withNamespace("default")
                .withKubeConfig(KUBE.server().adminKubeconfig())
                .set("uninstallGuard", false);
        for (String value : values.replace("TERM", TERM).split(" ", -1)) {
            int equals = value.indexOf('=');
            upgrade.set(value.substring(0, equals), value.substring(equals + 1));
        }

        Throwable thrown = catchThrowable(upgrade::call);

        if (refusal == null) {
            assertThat(thrown).isNull();
            assertThat(updateStrategy())
                    .as("the agent that receives the votes must not restart")
                    .isEqualTo(voters.contains("*") ? "OnDelete" : "RollingUpdate");
        } else {
            assertThat(thrown).hasMessageContaining(refusal);
        }
    }

    private static String updateStrategy() {
        return KUBE.admin()
                .apps()
                .daemonSets()
                .inNamespace("default")
                .withLabel("app.kubernetes.io/instance", "guard")
                .list()
                .getItems()
                .getFirst()
                .getSpec()
                .getUpdateStrategy()
                .getType();
    }
}
