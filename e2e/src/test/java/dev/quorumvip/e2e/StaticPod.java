package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.kube.TestApiServer;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs the containers of a control plane's manifest on a node, as processes, with directories in place of the volumes. */
final class StaticPod {
    private final JsonNode spec;
    private final Cluster cluster;
    private final Node node;
    private final Path kubernetes;
    private final Path run;
    private @Nullable Process membership;

    /** Also writes what kubeadm would. */
    StaticPod(JsonNode manifest, Cluster cluster, Node node, Path kubeconfig) throws IOException {
        this.spec = manifest.path("spec");
        this.cluster = cluster;
        this.node = node;
        this.kubernetes = cluster.directory().resolve(node.name() + "-kubernetes");
        this.run = Files.createDirectory(cluster.directory().resolve(node.name() + "-run"));
        Files.writeString(
                Files.createDirectories(kubernetes.resolve("pki")).resolve("sa.key"),
                "-----BEGIN RSA PRIVATE KEY-----\nthe same on all machines\n");
        Files.writeString(
                Files.createDirectories(kubernetes.resolve("manifests")).resolve("kube-apiserver.yaml"),
                "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint: " + node.address() + ":"
                        + TestApiServer.KUBEADM_PORT);
        Files.copy(kubeconfig, kubernetes.resolve("controller-manager.conf"));
    }

    TlsFiles tls() {
        return new TlsFiles(run.resolve("tls/tls.crt"), run.resolve("tls/tls.key"), run.resolve("tls/ca.crt"));
    }

    void start() throws IOException {
        Files.createDirectories(cluster.dataDir(node));
        Programs.Outcome prepared = node.namespace().attempt(command(spec.at("/initContainers/0")), Cluster.PATIENCE);
        assertThat(prepared.succeeded()).as(prepared.output()).isTrue();
        Map<String, String> settings =
                Map.of("--node-name", node.name(), "--config", local(spec.at("/containers/0/args/2")));
        cluster.start(node, new StartOptions(new TreeMap<>(settings), List.of(Certificates.options(tls()))));
        membership = node.namespace()
                .start(command(spec.at("/containers/1")), cluster.directory().resolve(node.name() + "-membership.log"));
    }

    void kill() {
        if (membership != null) {
            Programs.awaitEnd(membership.destroyForcibly(), Cluster.PATIENCE);
            cluster.agent(node).kill();
        }
    }

    private List<String> command(JsonNode container) {
        List<String> command = new ArrayList<>(List.of("env"));
        container
                .path("env")
                .forEach(variable -> command.add(variable.path("name").asText() + "=" + local(variable.path("value"))));
        container.path("command").forEach(word -> command.add(local(word)));
        command.add("--kubernetes-dir=" + kubernetes);
        return command;
    }

    private String local(JsonNode text) {
        return text.asText()
                .replace("/opt/quorumvip/bin/quorumvip", Launcher.path().toString())
                .replace("/var/lib/quorumvip", cluster.dataDir(node).toString())
                .replace("/run/quorumvip-control-plane", run.toString());
    }
}
