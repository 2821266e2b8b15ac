package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.kube.TestApiServer;
import dev.quorumvip.e2e.net.Node;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * A control plane's own virtual IP, with a configuration for each machine: it is served before there is an API server, and
 * operator and resource come later.
 */
@SuppressWarnings("NullAway.Init") // the fields are set before each test
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AdoptionIT extends KubernetesFixture {
    private static final String CONTROL_PLANE = "control-plane";

    /** What nobody may do to a VIP that is served would be done by then. */
    private static final Duration SETTLED = Duration.ofSeconds(3);

    private String clusterId;

    @Override
    int nodeCount() {
        return 4;
    }

    @Override
    int voters() {
        return 3;
    }

    /**
     * The first machine founds the cluster, two more join it, by their own configuration; then the API server learns of them,
     * and an operator and an agent that waits for instructions start.
     */
    @Override
    void form() throws Exception {
        Path file = Files.writeString(
                cluster.directory().resolve("agent.yaml"),
                "vips: {%s: {addresses: [%s]}}\n".formatted(CONTROL_PLANE, CIDR));
        secure();
        Instant begin = Instant.now();
        cluster.start(
                node(1),
                secured(cluster.optionsAlone(node(1)))
                        .foundedBy(List.of(node(1)))
                        .with("--config", file.toString()));
        awaitServed(begin);
        for (Node node : List.of(node(2), node(3))) {
            cluster.start(node, secured(cluster.optionsAlone(node)).joining(List.of(node(1))));
        }
        awaitReady(nodes().subList(0, 3));
        assertThat(cluster.awaitVoters(3, node(1), PATIENCE)).isTrue();
        clusterId = clusterId(node(1));

        nodes().subList(0, 3).forEach(kubernetes::registerStatic);
        startAgent(node(4));
        kubernetes.register(node(4));
        operator = startOperator("operator-1");
        awaitAllReady();
        awaitAllVote();
    }

    @Test
    @Order(1)
    void anAgentThatComesLaterIsToldToJoinTheClusterThatTheOperatorFinds() throws Exception {
        assertThat(nodes()).extracting(this::clusterId).containsOnly(clusterId);
        awaitTrue(
                "which cluster there is is written down",
                () -> kubernetes
                        .kubectl()
                        .run(
                                "get",
                                "configmaps",
                                "--namespace=" + TestApiServer.NAMESPACE,
                                "--field-selector=metadata.name=quorum-vip-cluster",
                                "-o",
                                "jsonpath={.items[*].data.clusterId}")
                        .equals(clusterId));
        Thread.sleep(SETTLED.toMillis());
        assertThat(first().at("/spec/owner").isMissingNode()).isTrue();
        awaitTrue(
                "the operator has marked the static Pods as those that vote",
                () -> rest(node(1))
                        .members()
                        .filter(member -> member.path("labels").has(MemberLabels.CONTROL_PLANE))
                        .map(member -> member.path("name").asText())
                        .sorted()
                        .toList()
                        .equals(allBut(node(4)).stream().map(Node::name).toList()));
        assertNobodyMovedIt();
    }

    @Test
    @Order(2)
    void aResourceOfTheSameNameTakesTheVipWhereItIs() throws Exception {
        Instant before = Instant.now();

        apply(CONTROL_PLANE, "{addresses: [" + CIDR + "]}");

        awaitCondition(CONTROL_PLANE, ConditionType.READY, "True Held");
        String uid = virtualIp(CONTROL_PLANE).orElseThrow().getMetadata().getUid();
        // The agent that is asked here may have applied it a moment after the leader, whom the operator reads from.
        awaitTrue("it has its owner", () -> first().at("/spec/owner").asText().equals("kubernetes/" + uid));
        Thread.sleep(SETTLED.toMillis());
        assertNobodyMovedIt();
        assertUninterrupted(holder(), before);
        awaitTrue(
                "there is a quorum",
                () -> condition(CONTROL_PLANE, ConditionType.QUORUM_AVAILABLE).startsWith("True "));
    }

    @Test
    @Order(3)
    void deletingThatResourceLeavesTheVip() {
        apply(CONTROL_PLANE, "{addresses: [" + CIDR + "]}");
        awaitCondition(CONTROL_PLANE, ConditionType.READY, "True Held");

        kubernetes.kubectl().run("delete", "virtualip", CONTROL_PLANE);

        assertNobodyMovedIt();
    }

    /** The API server looks at every field, as it would at what a kubelet shows it of a static Pod. */
    @Test
    @Order(4)
    void whatTheManifestCommandPrintsIsWhatAnApiServerTakes() throws Exception {
        List<String> options = List.of(
                "--vip=192.0.2.5/24",
                "--interface=eth0",
                "--peers=192.0.2.11",
                "--health-check-port=6443",
                "--tls",
                "--image=example.org/quorum-vip:1");
        List<String> machine = new ArrayList<>(options);
        machine.add("--node-ip=192.0.2.11");
        assertTaken(printed("static-pod", machine).split("(?m)^---$", -1)[1]);
        assertTaken(printed("daemonset", options));
        assertTaken(Files.readString(Launcher.path().resolveSibling("../deploy/static-pod/quorum-vip.yaml")));
    }

    @Test
    @Order(5)
    void itFailsOverToAnotherMachineWithTheApiServerDead() {
        apply(CONTROL_PLANE, "{addresses: [" + CIDR + "]}");
        awaitCondition(CONTROL_PLANE, ConditionType.READY, "True Held");
        Node former = holder();
        kubernetes.stop();
        cluster.kill(former);
        awaitMovedFrom(former);
        kubernetes.restart();
        awaitReadyOnHolder(CONTROL_PLANE);
    }

    private void assertTaken(String manifest) {
        var outcome =
                kubernetes.kubectl().attempt(manifest, "apply", "--dry-run=server", "--validate=strict", "-f", "-");
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
    }

    private static String printed(String kind, List<String> options) throws Exception {
        List<String> command = new ArrayList<>(List.of(Launcher.path().toString(), "manifest", kind));
        command.addAll(options);
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return out;
    }

    private JsonNode first() {
        return rest(node(1)).get("/v1/vips/" + CONTROL_PLANE).json();
    }

    private void assertNobodyMovedIt() {
        awaitServed(Instant.now());
        JsonNode events = rest(node(1)).get("/v1/events?follow=false").json().path("events");
        assertThat(events.valueStream()
                        .filter(event -> event.path("type").asText().equals("transition"))
                        .map(event -> event.path("reason").asText()))
                .containsExactly("FIRST_ASSIGNMENT");
    }

    private String clusterId(Node node) {
        return rest(node).status().path("clusterId").asText();
    }
}
