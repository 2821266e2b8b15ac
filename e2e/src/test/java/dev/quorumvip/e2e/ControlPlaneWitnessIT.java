package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.client.ClientTls;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.Relay;
import dev.quorumvip.tls.TlsFiles;
import dev.quorumvip.tls.TlsIdentity;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two static Pods, and a witness without a Node. It has the settings that {@code WitnessJoinTest} expects from {@code join}. */
class ControlPlaneWitnessIT extends KubernetesFixture {
    private final List<StaticPod> pods = new ArrayList<>();
    private final List<Relay> apiServers = new ArrayList<>();

    @Override
    void form() throws Exception {
        Programs.Outcome printed =
                cluster.cli(node(1), "manifest", "static-pod", "--vip", CIDR, "--failover-profile=conservative");
        JsonNode manifest = new YAMLMapper().readTree(printed.output());
        for (Node node : allBut(node(3))) {
            apiServers.add(kubernetes.serveOn(node));
            pods.add(new StaticPod(manifest, cluster, node, kubernetes.controllerManagerKubeconfig()));
        }
        pods.get(0).start();
        TlsFiles tls = pods.get(0).tls();
        cluster.askAs(ClientTls.of(
                        TlsIdentity.open(tls, Optional.empty(), InstantSource.system(), new TlsIdentity.Listener() {}))
                .context());
        awaitServed(Instant.now());
        allBut(node(3)).forEach(kubernetes::registerStatic);
        pods.get(1).start();
        cluster.start(
                node(3),
                cluster.optionsAlone(node(3))
                        .joining(List.of(node(1)))
                        .on("none")
                        .withSecret(tls.key().resolveSibling("../cluster.secret"))
                        .with("--labels", MemberLabels.WITNESS + "=true")
                        .with(Certificates.options(tls)));
        awaitAllReady();
        awaitAllVote();
    }

    @Override
    void unform() throws Exception {
        super.unform();
        pods.forEach(StaticPod::kill);
        for (Relay apiServer : apiServers) {
            apiServer.close();
        }
    }

    @Test
    void theVipFailsOverAndTheWitnessStaysWhenTheLostMachinesNodeIsDeleted() {
        Node former = holder();

        pods.get(nodes().indexOf(former)).kill();

        Node survivor = awaitMovedFrom(former);
        assertThat(survivor).isNotEqualTo(node(3));

        kubernetes.client().nodes().withName(former.name()).delete();

        awaitTrue("two members are left", () -> rest(survivor).members().count() == 2);
        assertThat(rest(survivor).members().map(member -> member.path("name").asText()))
                .containsExactlyInAnyOrder(survivor.name(), node(3).name());
    }
}
