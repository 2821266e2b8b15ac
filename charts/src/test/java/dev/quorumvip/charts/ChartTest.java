package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.LintResult;
import dev.quorumvip.charts.Chart.Rendered;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ChartTest {
    @Test
    void lintFindsNothing() {
        LintResult result = Chart.helm().lint().strict().call();
        assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
        assertThat(result.getMessages()).noneMatch(message -> message.contains("WARN") || message.contains("ERROR"));
    }

    static Stream<List<String>> valuesThatMayBe() {
        return Stream.of(
                List.of(),
                List.of("fullnameOverride=other", "image.digest=sha256:" + "0".repeat(64)),
                List.of(
                        "agent.ipv6=true",
                        "agent.interface=bond0.7",
                        "agent.maxUnavailable=10%",
                        "agent.maxVoters=3",
                        "agent.drainOnStop=true"),
                List.of("operator.replicas=1", "operator.hostNetwork=true", "operator.serviceAccount.name=mine"),
                List.of("clusterSecret.existingSecret=mine", "networkPolicy.enabled=true"),
                List.of("services=null", "agent.seLinuxOptions=null"),
                List.of("services.withoutClass=true", "services.honourExcludeLabel=false", "services.portsOnly=false"),
                List.of("services.egressExcept[0]=10.0.0.0/8", "services.egressExcept[1]=2001:db8::/32"),
                List.of("agent.seLinuxOptions.type=spc_t", "agent.seLinuxOptions.level=s0"),
                List.of("operator.podDisruptionBudget.enabled=true"),
                List.of("tls.mode=cert-manager"),
                List.of("tls.mode=cert-manager", "tls.certManager.issuerRef.name=mine"),
                List.of("tls.mode=existing", "tls.existing.agentSecret=a", "tls.existing.operatorSecret=o"),
                List.of(
                        "metrics.podMonitor.enabled=true",
                        "metrics.prometheusRule.enabled=true",
                        "metrics.dashboard.enabled=true"));
    }

    @ParameterizedTest
    @MethodSource("valuesThatMayBe")
    void everyObjectIsOfThisReleaseAndItsNamespace(List<String> values) {
        Rendered rendered = Chart.render(values.toArray(String[]::new));
        assertThat(rendered.yaml()).doesNotContain("<no value>", "<nil>", "%!");
        assertThat(rendered.objects()).isNotEmpty().allSatisfy(object -> {
            assertThat(Rendered.labels(object)).containsEntry("app.kubernetes.io/instance", Chart.RELEASE);
            assertThat(object.getMetadata().getNamespace()).isIn(Chart.NAMESPACE, "kube-system", "default", null);
        });
        assertThat(rendered.objects().stream().map(ChartTest::identity)).doesNotHaveDuplicates();
    }

    private static String identity(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getNamespace() + "/"
                + object.getMetadata().getName();
    }

    @Test
    void agentHasTheNetworksCapabilitiesAndNothingElse() {
        PodSpec pod =
                Chart.render().only(DaemonSet.class).getSpec().getTemplate().getSpec();
        Container agent = pod.getContainers().getFirst();
        SecurityContext rights = agent.getSecurityContext();
        assertThat(rights.getCapabilities().getDrop()).containsExactly("ALL");
        assertThat(rights.getCapabilities().getAdd()).containsExactly("NET_ADMIN", "NET_RAW");
        assertThat(rights.getPrivileged()).isNull();
        assertThat(rights.getReadOnlyRootFilesystem()).isTrue();
        assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
        assertThat(pod.getSecurityContext().getRunAsUser()).isEqualTo(65532);
        assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
        assertThat(pod.getAutomountServiceAccountToken()).isFalse();
        assertThat(pod.getHostPID()).isNull();
        Container owner = pod.getInitContainers().getFirst();
        assertThat(owner.getSecurityContext().getCapabilities().getAdd()).containsExactly("CHOWN", "DAC_OVERRIDE");
        assertThat(owner.getCommand()).contains("prepare-data", "/var/lib/quorumvip");
        assertThat(agent.getVolumeMounts()).noneMatch(mount -> mount.getName().equals("api-access"));
    }

    @Test
    void agentMayHaveSeLinuxOptions() {
        PodSpec pod = Chart.render("agent.seLinuxOptions.type=spc_t")
                .only(DaemonSet.class)
                .getSpec()
                .getTemplate()
                .getSpec();
        assertThat(pod.getSecurityContext().getSeLinuxOptions().getType()).isEqualTo("spc_t");
    }

    @Test
    void anotherChartMayDependOnThisOneAndSwitchItOff() throws IOException {
        assertThat(Chart.renderAsDependency("quorum-vip.enabled=true").all(DaemonSet.class))
                .hasSize(1);
        assertThat(Chart.renderAsDependency("quorum-vip.enabled=false").all(DaemonSet.class))
                .isEmpty();
    }

    @Test
    void agentRunsOnEveryNodeAndOneAtATimeIsReplaced() {
        DaemonSet agents = Chart.render().only(DaemonSet.class);
        PodSpec pod = agents.getSpec().getTemplate().getSpec();
        assertThat(pod.getHostNetwork()).isTrue();
        assertThat(pod.getTolerations()).singleElement().satisfies(all -> {
            assertThat(all.getOperator()).isEqualTo("Exists");
            assertThat(all.getKey()).isNull();
        });
        assertThat(agents.getSpec()
                        .getUpdateStrategy()
                        .getRollingUpdate()
                        .getMaxUnavailable()
                        .getIntVal())
                .isEqualTo(1);
    }

    @Test
    void agentAvoidsNodesWithAStaticPodWhateverElseItsAffinitySays() {
        String terms = "agent.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";

        assertThat(requiredOfNodes(Chart.render())).containsExactly(List.of("quorumvip.io/static-pod DoesNotExist"));
        assertThat(requiredOfNodes(Chart.render(
                        terms + "[0].matchExpressions[0].key=edge",
                        terms + "[0].matchExpressions[0].operator=Exists",
                        terms + "[1].matchExpressions[0].key=core",
                        terms + "[1].matchExpressions[0].operator=Exists")))
                .containsExactly(
                        List.of("edge Exists", "quorumvip.io/static-pod DoesNotExist"),
                        List.of("core Exists", "quorumvip.io/static-pod DoesNotExist"));
    }

    private static List<List<String>> requiredOfNodes(Rendered rendered) {
        PodSpec pod = rendered.only(DaemonSet.class).getSpec().getTemplate().getSpec();
        return pod
                .getAffinity()
                .getNodeAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .getNodeSelectorTerms()
                .stream()
                .map(term -> term.getMatchExpressions().stream()
                        .map(expression -> expression.getKey() + " " + expression.getOperator())
                        .toList())
                .toList();
    }

    @Test
    void agentIsToldItsNodesNameAndAddress() {
        List<EnvVar> environment = environment(Chart.render("agent.ipv6=true", "agent.restPort=9901"));
        assertThat(environment)
                .filteredOn(variable -> variable.getName().equals("QUORUMVIP_NODE_NAME"))
                .singleElement()
                .satisfies(name -> assertThat(name.getValueFrom().getFieldRef().getFieldPath())
                        .isEqualTo("spec.nodeName"));
        assertThat(environment.stream().map(variable -> variable.getName() + "=" + variable.getValue()))
                .contains(
                        "QUORUMVIP_BIND_CLUSTER=[$(HOST_IP)]:8800",
                        "QUORUMVIP_BIND_HTTP=[$(HOST_IP)]:9901",
                        "QUORUMVIP_AWAIT_FOUNDING=true");
        // Kubernetes replaces $(HOST_IP) only by what stands before it in the list.
        assertThat(environment.getFirst().getName()).isEqualTo("HOST_IP");
    }

    private static List<EnvVar> environment(Rendered rendered) {
        PodSpec pod = rendered.only(DaemonSet.class).getSpec().getTemplate().getSpec();
        return pod.getContainers().getFirst().getEnv();
    }

    @Test
    void operatorHasNoRightsOnItsNode() {
        Deployment operator = Chart.render().only(Deployment.class);
        PodSpec pod = operator.getSpec().getTemplate().getSpec();
        SecurityContext rights = pod.getContainers().getFirst().getSecurityContext();
        assertThat(operator.getSpec().getReplicas()).isEqualTo(2);
        assertThat(pod.getHostNetwork()).isNull();
        assertThat(rights.getAllowPrivilegeEscalation()).isFalse();
        assertThat(rights.getReadOnlyRootFilesystem()).isTrue();
        assertThat(rights.getCapabilities().getDrop()).containsExactly("ALL");
        assertThat(rights.getCapabilities().getAdd()).isEmpty();
    }

    @Test
    void operatorOnItsNodesNetworkMakesRoomForItsSuccessor() {
        Deployment operator = Chart.render("operator.hostNetwork=true").only(Deployment.class);
        RollingUpdateDeployment update = operator.getSpec().getStrategy().getRollingUpdate();
        assertThat(update.getMaxSurge().getIntVal()).isZero();
        assertThat(update.getMaxUnavailable().getIntVal()).isEqualTo(1);
        assertThat(Chart.render().only(Deployment.class).getSpec().getStrategy())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "false, CriticalAddonsOnly, NoExecute, true",
        "false, node-role.kubernetes.io/etcd, NoExecute, true",
        "false, node.kubernetes.io/not-ready, NoSchedule, false",
        "false, node.kubernetes.io/not-ready, NoExecute, false",
        "true, CriticalAddonsOnly, NoExecute, true",
        "true, node.kubernetes.io/not-ready, NoSchedule, true",
        "true, node.kubernetes.io/not-ready, NoExecute, true",
        "true, node.kubernetes.io/network-unavailable, NoSchedule, true",
        "true, node.cloudprovider.kubernetes.io/uninitialized, NoSchedule, true",
        "true, node.kubernetes.io/unreachable, NoExecute, false",
        "true, node.kubernetes.io/unschedulable, NoSchedule, false"
    })
    void operatorStaysOnNodesThatMayWaitForAVirtualIp(boolean hostNetwork, String taint, String effect, boolean stays) {
        Rendered rendered = hostNetwork ? Chart.render("operator.hostNetwork=true") : Chart.render();
        List<Toleration> matching =
                rendered.only(Deployment.class).getSpec().getTemplate().getSpec().getTolerations().stream()
                        .filter(toleration -> taint.equals(toleration.getKey()))
                        .filter(toleration -> toleration.getEffect() == null || effect.equals(toleration.getEffect()))
                        .toList();

        assertThat(!matching.isEmpty() && matching.stream().allMatch(each -> each.getTolerationSeconds() == null))
                .isEqualTo(stays);
    }

    @Test
    void theValuesOfThePreviousReleaseStillWork() throws IOException {
        Path values = Path.of("src/test/resources/released-values.yaml").toAbsolutePath();

        assertThat(List.of(Chart.renderWith(values), Chart.renderReusing(values)))
                .allSatisfy(rendered -> {
                    assertThat(rendered.all(DaemonSet.class)).hasSize(1);
                    assertThat(rendered.all(Deployment.class)).hasSize(1);
                    assertThat(rendered.yaml()).doesNotContain("<no value>", "<nil>", "%!");
                    PodSpec agent = rendered.only(DaemonSet.class)
                            .getSpec()
                            .getTemplate()
                            .getSpec();
                    assertThat(agent.getContainers().getFirst().getEnv())
                            .noneMatch(variable -> variable.getValue() == null && variable.getValueFrom() == null);
                });
    }

    @Test
    void theUninstallGuardIsOnUnlessItIsSwitchedOff() {
        assertThat(Chart.render("uninstallGuard=null").yaml()).contains("kind: ValidatingAdmissionPolicy");
        assertThat(Chart.render("uninstallGuard=false").yaml()).doesNotContain("ValidatingAdmissionPolicy");
    }

    @Test
    void aControlPlanesCopyMovesItsAddressOnlyIfAValueAllowsIt() {
        for (boolean allowed : new boolean[] {false, true}) {
            Rendered rendered = allowed ? Chart.render("operator.moveControlPlane=true") : Chart.render();
            PodSpec operator =
                    rendered.only(Deployment.class).getSpec().getTemplate().getSpec();
            assertThat(operator.getContainers().getFirst().getEnv())
                    .filteredOn(variable -> variable.getName().equals("QUORUMVIP_OPERATOR_MOVE_CONTROL_PLANE")
                            && variable.getValue().equals("true"))
                    .hasSize(allowed ? 1 : 0);
        }
    }

    @Test
    void agentsAndOperatorGoByTheSameZoneLabel() {
        Rendered rendered = Chart.render("agent.zoneLabel=example.org/room");
        PodSpec operator =
                rendered.only(Deployment.class).getSpec().getTemplate().getSpec();
        assertThat(operator.getContainers().getFirst().getEnv())
                .anyMatch(variable -> variable.getName().equals("QUORUMVIP_OPERATOR_ZONE_LABEL")
                        && variable.getValue().equals("example.org/room"));
        assertThat(environment(rendered))
                .anyMatch(variable -> variable.getName().equals("QUORUMVIP_ZONE_LABEL")
                        && variable.getValue().equals("example.org/room"));
    }

    /** The end-to-end tests run the operator and the agents' init container with these. */
    @Test
    void operatorHasExactlyTheRightsThatItIsTestedWith() throws IOException {
        Rendered tested = new Rendered(Files.readString(Path.of("../e2e/src/main/resources/kube/rbac.yaml")));
        Rendered chart = Chart.render();
        assertThat(rights(chart)).isEqualTo(rights(tested)).isNotEmpty();
    }

    private static Map<String, List<PolicyRule>> rights(Rendered rendered) {
        Map<String, List<PolicyRule>> rights = new TreeMap<>();
        rendered.all(ClusterRole.class)
                .forEach(role -> rights.put(role.getMetadata().getName(), role.getRules()));
        rendered.all(Role.class).forEach(role -> rights.put(identity(role), role.getRules()));
        return rights;
    }

    @Test
    void operatorReadsItsOwnSecretsOnlyUsesNoWildcardsAndDeletesNothingButVirtualIps() {
        assertThat(rules(Chart.render())).allSatisfy(rule -> {
            assertThat(rule.getResources()).doesNotContain("*");
            assertThat(rule.getVerbs()).doesNotContain("*", "deletecollection");
            if (rule.getVerbs().contains("delete")) {
                assertThat(rule.getResources()).containsExactly("virtualips");
            }
            if (rule.getResources().contains("secrets") && !rule.getVerbs().equals(List.of("create"))) {
                assertThat(List.of(rule.getVerbs(), rule.getResourceNames()))
                        .isIn(
                                List.of(
                                        List.of("get", "update"),
                                        List.of(
                                                "quorum-vip-cluster",
                                                "quorum-vip-agent-tls",
                                                "quorum-vip-operator-tls")),
                                List.of(List.of("get"), List.of("quorum-vip-control-plane")));
            }
            assertThat(rule.getApiGroups()).doesNotContain("*");
        });
    }

    private static List<PolicyRule> rules(Rendered rendered) {
        return Stream.concat(
                        rendered.all(ClusterRole.class).stream().flatMap(role -> role.getRules().stream()),
                        rendered.all(Role.class).stream().flatMap(role -> role.getRules().stream()))
                .toList();
    }

    /** Where it is rendered without a cluster, as by Argo CD, each time would make other secrets. */
    @Test
    void everyRenderingIsTheSame() {
        Rendered rendered = Chart.renderAnew();
        assertThat(rendered.all(Secret.class)).isEmpty();
        assertThat(Chart.renderAnew().yaml()).isEqualTo(rendered.yaml());
    }

    @Test
    void secretsOfOnesOwnAreUsedAndNoneAreMade() {
        Rendered rendered = Chart.render(
                "clusterSecret.existingSecret=mine",
                "tls.mode=existing",
                "tls.existing.agentSecret=a",
                "tls.existing.operatorSecret=o");
        assertThat(rules(rendered)).noneMatch(rule -> rule.getResources().contains("secrets"));
        assertThat(secretVolumes(
                        rendered.only(DaemonSet.class).getSpec().getTemplate().getSpec()))
                .containsExactlyInAnyOrder("mine", "a");
        assertThat(secretVolumes(
                        rendered.only(Deployment.class).getSpec().getTemplate().getSpec()))
                .containsExactly("o");
    }

    private static List<String> secretVolumes(PodSpec pod) {
        return pod.getVolumes().stream()
                .filter(volume -> volume.getSecret() != null)
                .map(volume -> volume.getSecret().getSecretName())
                .toList();
    }

    @Test
    void certManagerMakesAuthorityAndCertificates() {
        Rendered rendered = Chart.render("tls.mode=cert-manager");
        assertThat(rendered.objects().stream()
                        .filter(object -> object.getApiVersion().startsWith("cert-manager.io/"))
                        .map(object ->
                                object.getKind() + " " + object.getMetadata().getName()))
                .containsExactlyInAnyOrder(
                        "Issuer quorum-vip-self-signed",
                        "Certificate quorum-vip-ca",
                        "Issuer quorum-vip-ca",
                        "Certificate quorum-vip-agent",
                        "Certificate quorum-vip-operator");
    }

    @Test
    void agentsSeeTheNodesProcessesOnlyOnRequest() {
        assertThat(List.of(Chart.render(), Chart.render("agent.hostPID=true")))
                .extracting(rendered -> rendered.only(DaemonSet.class)
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getHostPID())
                .containsExactly(null, true);
    }

    @Test
    void oneOperatorHasNoBudgetAndAnAccountOfOnesOwnIsNotMade() {
        Rendered rendered = Chart.render(
                "operator.replicas=1",
                "operator.podDisruptionBudget.enabled=true",
                "operator.serviceAccount.name=mine");
        assertThat(rendered.all(PodDisruptionBudget.class)).isEmpty();
        assertThat(rendered.only(ServiceAccount.class).getMetadata().getName()).isEqualTo("quorum-vip-agent");
        assertThat(Chart.render("operator.podDisruptionBudget.enabled=true").all(PodDisruptionBudget.class))
                .hasSize(1);
    }

    @Test
    void operatorsNetworkPolicyLetsItReachAgentsAndTheApiServerOnly() {
        NetworkPolicy policy = Chart.render("networkPolicy.enabled=true").only(NetworkPolicy.class);
        assertThat(policy.getSpec().getEgress().getFirst().getPorts().stream()
                        .map(port -> port.getPort().getIntVal()))
                .containsExactly(9900, 443, 6443);
    }
}
