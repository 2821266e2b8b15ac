package dev.quorumvip.charts;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import org.junit.jupiter.api.Test;

/** {@code bin/test-cluster run routed} runs these Pods. */
class BirdTest {
    private static PodSpec pod(String... values) {
        return Chart.render(values)
                .only(DaemonSet.class)
                .getSpec()
                .getTemplate()
                .getSpec();
    }

    @Test
    void withoutPeersThereIsNoBird() {
        assertThat(pod().getInitContainers()).extracting(Container::getName).containsExactly("data-directory");
    }

    @Test
    void peersAddASidecarThatIsConfiguredByTheAgentsBinary() {
        PodSpec pod = pod(
                "bgp.peers[0]=192.0.2.1",
                "bgp.peers[1]=2001:db8::",
                "bgp.localAs=4200000001",
                "bgp.peerAs=65000",
                "bgp.passwordSecret=bgp",
                "bgp.bfd=true",
                "bgp.image.tag=mine");

        assertThat(pod.getInitContainers().get(1).getArgs())
                .containsExactly(
                        "manifest",
                        "bird",
                        "--output=/run/bird/bird.conf",
                        "--local-as=4200000001",
                        "--peer-as=65000",
                        "--peer=192.0.2.1",
                        "--peer=2001:db8::",
                        "--router-id=$(HOST_IP)",
                        "--password-file=/etc/bgp/password",
                        "--bfd");
        Container bird = pod.getInitContainers().get(2);
        assertThat(bird.getImage()).isEqualTo("ghcr.io/quorum-vip/quorum-vip-bird:mine");
        assertThat(bird.getRestartPolicy()).isEqualTo("Always");
        assertThat(bird.getVolumeMounts()).extracting(VolumeMount::getName).containsExactly("bird");
        assertThat(pod.getVolumes().getLast().getSecret().getSecretName()).isEqualTo("bgp");
        assertThat(pod.getContainers().getFirst().getEnv())
                .contains(new EnvVar("QUORUMVIP_BGP_PEERS", "192.0.2.1,2001:db8::", null));
    }

    @Test
    void timersPortsAndUnnumberedPeersReachBirdAndTheAgent() {
        PodSpec pod = pod(
                "bgp.peers[0]=fe80::%eth1",
                "bgp.localAs=65001",
                "bgp.peerAs=65000",
                "bgp.holdTime=9s",
                "bgp.keepaliveTime=3s",
                "bgp.peerPort=1790",
                "bgp.localPort=1791");

        assertThat(pod.getInitContainers().get(1).getArgs())
                .contains(
                        "--peer=fe80::%eth1",
                        "--hold-time=9s", "--keepalive-time=3s", "--peer-port=1790", "--local-port=1791");
        assertThat(pod.getContainers().getFirst().getEnv())
                .contains(
                        new EnvVar("QUORUMVIP_BGP_PEERS", "fe80::%eth1", null),
                        new EnvVar("QUORUMVIP_BGP_PORTS", "1790,1791", null));
    }
}
