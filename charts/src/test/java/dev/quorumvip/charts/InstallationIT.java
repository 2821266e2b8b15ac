package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import dev.quorumvip.kubetesting.ApiServerExtension;
import dev.quorumvip.kubetesting.Kubectl;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.nio.file.Path;
import java.util.List;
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

    private static String kubectl(String arguments) {
        return KUBE.server().kubectl().run(arguments.split(" ", -1));
    }

    private static void apply(String yaml) {
        Kubectl.Outcome outcome = KUBE.server().kubectl().attempt(yaml, "apply", "-f", "-");
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    private static void awaitCrds() {
        KUBE.server().kubectl().awaitServed("virtualips.quorumvip.io", "virtualippools.quorumvip.io");
    }

    @BeforeEach
    void deleteCrds() {
        kubectl("delete --ignore-not-found " + CRDS);
    }

    /** Other classes use the same server. */
    @AfterEach
    void uninstall() {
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
