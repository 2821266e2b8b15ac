package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.Relay;
import dev.quorumvip.tls.TlsIdentity;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The manifest that is the same on every machine, with a real API server. {@code bin/test-cluster} adds kubeadm and kubelets. */
@SuppressWarnings("NullAway.Init") // the fields are set before each test
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StaticPodIT extends KubernetesFixture {
    private static final String CONTROL_PLANE = "control-plane";

    private final List<StaticPod> pods = new ArrayList<>();
    private final List<Relay> apiServers = new ArrayList<>();
    private String clusterId;

    /** As with kubeadm, the first machine has no Node until the VIP is served. */
    @Override
    void form() throws Exception {
        Programs.Outcome printed =
                cluster.cli(node(1), "manifest", "static-pod", "--vip", CIDR, "--failover-profile=conservative");
        JsonNode manifest = new YAMLMapper().readTree(printed.output());
        for (Node node : nodes()) {
            apiServers.add(kubernetes.serveOn(node));
            pods.add(new StaticPod(manifest, cluster, node, kubernetes.controllerManagerKubeconfig()));
        }
        pods.get(0).start();
        cluster.askAs(ClientTls.of(TlsIdentity.open(
                        pods.get(0).tls(), Optional.empty(), InstantSource.system(), new TlsIdentity.Listener() {}))
                .context());
        awaitServed(Instant.now());
        clusterId = clusterId(node(1));
        nodes().forEach(kubernetes::registerStatic);
        pods.get(1).start();
        pods.get(2).start();
        awaitOneCluster();
    }

    @Override
    void unform() throws Exception {
        super.unform();
        pods.forEach(StaticPod::kill);
        pods.clear();
        for (Relay apiServer : apiServers) {
            apiServer.close();
        }
        apiServers.clear();
    }

    @Test
    @Order(1)
    void theFirstMachineJoinsAfterItHasLostItsData() throws Exception {
        long former = memberId(node(1));
        pods.get(0).kill();
        cluster.wipe(node(1));

        pods.get(0).start();

        awaitTrue(
                "the former member has gone",
                () -> rest(node(2))
                        .members()
                        .noneMatch(member -> member.path("id").asLong() == former));
        awaitOneCluster();
    }

    @Test
    @Order(2)
    void aMemberGoesWithItsNodeAndReturnsWithIt() {
        kubernetes.client().nodes().withName(node(3).name()).delete();
        awaitTrue("two members are left", () -> rest(node(1)).members().count() == 2);

        kubernetes.registerNode(node(3));

        awaitOneCluster();
    }

    @Test
    @Order(3)
    void theOperatorShowsTheVipAndNoChangeOfTheResourceReachesIt() throws Exception {
        long revision = revision();
        String missing = cluster.directory().resolve("not-mounted-yet").toString();
        operator = kubernetes.operator(
                "operator-1",
                "--make-cluster-secret=quorum-vip-cluster",
                "--make-agent-tls=quorum-vip-agent-tls",
                "--make-operator-tls=quorum-vip-operator-tls",
                "--tls-cert-file=" + missing,
                "--tls-key-file=" + missing,
                "--tls-ca-file=" + missing);
        awaitReadyOnHolder(CONTROL_PLANE);
        VirtualIP first = virtualIp(CONTROL_PLANE).orElseThrow();
        assertThat(first.getFinalizers()).isEmpty();
        assertThat(first.getSpec().healthChecks()).hasSize(2);
        awaitTrue(
                "the DaemonSet avoids all nodes",
                () -> kubernetes
                                .client()
                                .nodes()
                                .withLabel("quorumvip.io/static-pod")
                                .list()
                                .getItems()
                                .size()
                        == 3);

        apply(CONTROL_PLANE, "{addresses: [10.77.0.51/24]}");
        awaitTrue(
                "the edit is undone",
                () -> virtualIp(CONTROL_PLANE)
                        .filter(now -> now.getSpec().equals(first.getSpec()))
                        .isPresent());
        kubernetes.kubectl().run("delete", "virtualip", CONTROL_PLANE, "--wait=false");
        awaitTrue(
                "the resource is back",
                () -> virtualIp(CONTROL_PLANE)
                        .filter(now -> !now.getMetadata()
                                .getUid()
                                .equals(first.getMetadata().getUid()))
                        .isPresent());

        awaitReadyOnHolder(CONTROL_PLANE);
        assertThat(revision()).isEqualTo(revision);
    }

    private void awaitOneCluster() {
        awaitAllReady();
        awaitAllVote();
        assertThat(nodes()).extracting(this::clusterId).containsOnly(clusterId);
        awaitServed(Instant.now());
    }

    private long revision() {
        return awaitReply(node(1), "GET", "/v1/vips/" + CONTROL_PLANE, "")
                .json()
                .path("revision")
                .asLong();
    }

    private long memberId(Node node) {
        return rest(node).status().at("/node/id").asLong();
    }

    private String clusterId(Node node) {
        return rest(node).status().path("clusterId").asText();
    }
}
