package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.Helm;
import dev.quorumvip.kubetesting.ApiServerExtension;
import dev.quorumvip.kubetesting.Kubectl;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each way to install, on a real API server that does not have the CRDs yet. */
@Tag("kubernetes")
class InstallationIT {
    @RegisterExtension
    static final ApiServerExtension KUBE = new ApiServerExtension();

    private static final String CRDS = "crd/virtualips.quorumvip.io crd/virtualippools.quorumvip.io";

    /** The API server looks for the new kind of a policy's parameters every 30 s. */
    private static final Duration POLICY_LOADED = Duration.ofMinutes(2);

    private static final String IN_USE = """
            apiVersion: quorumvip.io/v1alpha1
            kind: VirtualIP
            metadata: {name: web, finalizers: [quorumvip.io/off-the-wire]}
            spec: {addresses: [192.0.2.5/24]}
            """;

    private static String kubectl(String arguments) {
        return KUBE.server().kubectl().run(arguments.split(" ", -1));
    }

    private static void apply(String yaml) {
        Kubectl.Outcome outcome = KUBE.server().kubectl().attempt(yaml, "apply", "-f", "-");
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    /** Admission reads policies and namespaces from caches. */
    private static void awaitExitCode(int code, String input, String arguments) {
        long began = System.nanoTime();
        while (true) {
            Kubectl.Outcome outcome = KUBE.server().kubectl().attempt(input, arguments.split(" ", -1));
            if (outcome.exitCode() == code) {
                return;
            }
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .as(outcome.output())
                    .isLessThan(POLICY_LOADED);
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
    }

    private static void awaitCrds() {
        KUBE.server().kubectl().awaitServed("virtualips.quorumvip.io", "virtualippools.quorumvip.io");
    }

    private static void deleteVirtualIps() {
        kubectl("delete virtualips --all --wait=false");
        // As the operator does.
        kubectl("patch virtualip web --type=merge --patch={\"metadata\":{\"finalizers\":null}}");
    }

    @BeforeEach
    void deleteCrds() {
        kubectl("delete --ignore-not-found " + CRDS);
    }

    /** Other classes use the same server. */
    @AfterEach
    void uninstall() {
        kubectl("delete validatingadmissionpolicybinding,validatingadmissionpolicy --all");
        kubectl("delete serviceaccount,clusterrole,clusterrolebinding,role,rolebinding,daemonset,deployment"
                + " --all-namespaces --selector=app.kubernetes.io/instance=" + Chart.RELEASE);
    }

    @Test
    void helmTemplatePrintsTheCrds() {
        apply("{apiVersion: v1, kind: Namespace, metadata: {name: quorum-vip}}");
        apply(Chart.template());

        awaitCrds();
        assertThat(kubectl("wait --for=condition=Established " + CRDS).lines()).hasSize(2);
    }

    @Test
    void installYamlNeedsNothingElseAndLetsASingleNodeBeDrained() {
        kubectl("apply -f " + InstallManifestTest.DIRECTORY.resolve("install.yaml"));
        awaitCrds();
        assertThat(kubectl("apply -k " + InstallManifestTest.DIRECTORY))
                .contains("daemonset.apps/quorum-vip-agent")
                .doesNotContain("created");

        apply("{apiVersion: v1, kind: Node, metadata: {name: only}}");
        PodTemplateSpec template = KUBE.admin()
                .apps()
                .deployments()
                .inNamespace(Chart.NAMESPACE)
                .withName("quorum-vip-operator")
                .require()
                .getSpec()
                .getTemplate();
        for (String name : List.of("a", "b")) {
            var pod = KUBE.admin()
                    .resource(new PodBuilder()
                            .withMetadata(template.getMetadata())
                            .editMetadata()
                            .withName(name)
                            .withNamespace(Chart.NAMESPACE)
                            .endMetadata()
                            // There is no kubelet to confirm that it has stopped.
                            .withNewSpecLike(template.getSpec())
                            .withNodeName("only")
                            .withTerminationGracePeriodSeconds(0L)
                            .endSpec()
                            .build())
                    .create();
            pod.setStatus(new PodStatusBuilder().withPhase("Running").build());
            KUBE.admin().resource(pod).updateStatus();
        }

        assertThat(kubectl("drain only --force --delete-emptydir-data --timeout=30s"))
                .contains("node/only drained");
    }

    /** The API server gives a new Node the taint {@code not-ready}. */
    @Test
    void theOperatorIsScheduledOnAServerOfRke2AndOnTheHostNetworkAlsoBeforeItIsReady() throws Exception {
        kubectl("create namespace scheduled");
        apply("""
                apiVersion: v1
                kind: Node
                metadata: {name: server, labels: {kubernetes.io/os: linux, kubernetes.io/hostname: server}}
                spec: {taints: [{key: CriticalAddonsOnly, value: "true", effect: NoExecute}]}
                status: {allocatable: {cpu: "2", memory: 4Gi, pods: "110"}}
                """);
        try (AutoCloseable _ = KUBE.server().startScheduler()) {
            createOperatorPod("usual");
            createOperatorPod("on-host", "operator.hostNetwork=true");
            String await = "-n scheduled wait --timeout=2m --for=condition=PodScheduled";
            kubectl(await + " pod/on-host");
            kubectl(await + "=False pod/usual");

            kubectl("-n scheduled delete pod on-host --force");
            kubectl("taint node server node.kubernetes.io/not-ready-");
            kubectl(await + " pod/usual");
        } finally {
            kubectl("-n scheduled delete pod --all --force");
            kubectl("delete node server");
        }
    }

    private static void createOperatorPod(String name, String... values) {
        KUBE.admin()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("scheduled")
                        .endMetadata()
                        .withSpec(Chart.render(values)
                                .only(Deployment.class)
                                .getSpec()
                                .getTemplate()
                                .getSpec())
                        .build())
                .create();
    }

    @Test
    void installYamlIsNotDeletedWhileAVirtualIpNeedsTheOperator() throws IOException {
        // A namespace of its own: without controllers, a deleted one stays for ever.
        String manifest = Files.readString(InstallManifestTest.DIRECTORY.resolve("install.yaml"))
                .replace("namespace: quorum-vip\n", "namespace: deleted\n")
                .replaceFirst("\n  name: quorum-vip\n", "\n  name: deleted\n");
        apply(manifest);
        awaitCrds();
        apply(IN_USE);
        Kubectl kubectl = KUBE.server().kubectl();
        awaitExitCode(1, "", "delete namespace deleted --dry-run=server");

        Kubectl.Outcome refused = kubectl.attempt(manifest, "delete", "-f", "-");

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output()).contains("the VirtualIP web still exists", "kubectl delete virtualips --all");
        assertThat(refused.output().lines().filter(line -> !line.startsWith("Error from server (Forbidden)")))
                .hasSize(4)
                .allMatch(line -> line.startsWith("validatingadmissionpolicy") || line.contains("quorum-vip-reader"));

        apply(manifest);
        deleteVirtualIps();
        awaitExitCode(0, manifest, "delete --dry-run=server -f -");
        Kubectl.Outcome deleted = kubectl.attempt(manifest, "delete", "--wait=false", "-f", "-");
        assertThat(deleted.exitCode()).as(deleted.output()).isZero();
        kubectl("wait --for=delete " + CRDS);
    }

    @Test
    void helmUninstallAndDeletingTheNamespaceAreRefusedWholeWhileAVirtualIpExists() {
        Path kubeconfig = KUBE.server().adminKubeconfig();
        Chart.helm()
                .install()
                .withName("used")
                .withNamespace("used")
                .createNamespace()
                .withKubeConfig(kubeconfig)
                .set("pools.lan.addresses[0]", "192.0.2.100-192.0.2.120")
                .call();
        apply(IN_USE);
        awaitExitCode(1, "", "delete namespace used --dry-run=server");
        String objects = "get -n used -l app.kubernetes.io/instance=used -o jsonpath={.items[*].metadata.uid} "
                + "daemonset,deployment,role,clusterrole,vippool,validatingadmissionpolicy,validatingadmissionpolicybinding";
        String before = kubectl(objects);
        Runnable uninstall = () -> Helm.uninstall("used")
                .withNamespace("used")
                .withKubeConfig(kubeconfig)
                .call();

        assertThatThrownBy(uninstall::run).hasMessageContaining("the VirtualIP web still exists");

        assertThat(kubectl(objects)).isEqualTo(before);
        assertThat(kubectl("get -n used secret -l owner=helm -o jsonpath={.items[*].metadata.labels.status}"))
                .isEqualTo("deployed");
        kubectl("delete namespace kube-node-lease --dry-run=server");
        // A rollback may delete this role.
        kubectl("delete clusterrole used-quorum-vip-reader --dry-run=server");

        deleteVirtualIps();
        awaitExitCode(0, "", "delete namespace used --dry-run=server");
        uninstall.run();
        assertThat(kubectl("get -n used -o name daemonset,role,validatingadmissionpolicy"))
                .isEmpty();
    }

    @Test
    void theCommandsInTheNotesLetTheAgentsIntoANamespaceThatEnforcesBaseline() {
        kubectl("create namespace baseline");
        kubectl("label namespace baseline pod-security.kubernetes.io/enforce=baseline");
        String notes = Chart.helm()
                .install()
                .withName(Chart.RELEASE)
                .withNamespace("baseline")
                .withKubeConfig(KUBE.server().adminKubeconfig())
                .call()
                .getOutput();
        String agent = Serialization.asYaml(new PodBuilder()
                .withNewMetadata()
                .withName("agent")
                .withNamespace("baseline")
                .endMetadata()
                .withSpec(KUBE.admin()
                        .apps()
                        .daemonSets()
                        .inNamespace("baseline")
                        .withName("quorum-vip-agent")
                        .require()
                        .getSpec()
                        .getTemplate()
                        .getSpec())
                .build());
        assertThat(KUBE.server()
                        .kubectl()
                        .attempt(agent, "create", "--dry-run=server", "-f", "-")
                        .output())
                .contains("violates PodSecurity");

        notes.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("kubectl label") || line.contains("rollout restart"))
                .forEach(line -> kubectl(line.substring("kubectl ".length())));

        awaitExitCode(0, agent, "create --dry-run=server -f -");
    }

    @Test
    void helmInstallsPoolsAndLeavesCrdsAndTheRightToWriteAFinalStatus() {
        Path kubeconfig = KUBE.server().adminKubeconfig();
        Chart.helm()
                .install()
                .withName("gone")
                .withNamespace("helm")
                .createNamespace()
                .withKubeConfig(kubeconfig)
                .set("pools.lan.addresses[0]", "192.0.2.100-192.0.2.120")
                .call();
        assertThat(kubectl("get vippool lan -o jsonpath={.spec.addresses[0]}")).isEqualTo("192.0.2.100-192.0.2.120");
        kubectl("create clusterrolebinding gone-reader --clusterrole=gone-quorum-vip-reader --user=reader");
        awaitExitCode(0, "", "--as=reader get vip,vippool");
        awaitExitCode(1, "", "--as=reader delete vippool lan --dry-run=server");

        Helm.uninstall("gone").withNamespace("helm").withKubeConfig(kubeconfig).call();

        kubectl("get " + CRDS);
        kubectl("get -n helm serviceaccount gone-quorum-vip-operator");
        assertThat(kubectl("auth can-i --list --as=system:serviceaccount:helm:gone-quorum-vip-operator")
                        .lines())
                .filteredOn(line -> line.contains("quorumvip.io"))
                .singleElement()
                .asString()
                .matches("virtualips.quorumvip.io/status .*\\[patch] *");
    }
}
