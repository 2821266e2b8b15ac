package dev.quorumvip.e2e.installed;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.testcontainers.DockerClientFactory;

/** The scenario in a cluster of Kind. The {@code kind} command creates it, because Testcontainers' module has one node. */
@Tag("size")
class KindIT extends InstallationScenario {
    private static final List<String> KIND = List.of("kind");

    private final String name = "quorum-vip-" + ProcessHandle.current().pid();
    private String kubeconfig = "/dev/null";

    @BeforeAll
    static void haveDocker() {
        assumeTrue(
                DockerClientFactory.instance().isDockerAvailable(),
                "skipped: no Docker engine answers, and Kind's nodes are containers; NamespaceClusterIT runs the same steps");
    }

    @Override
    void create(Path image, Path directory) throws IOException {
        kubeconfig = directory.resolve("kubeconfig").toString();
        Path config = Files.writeString(directory.resolve("kind.yaml"), """
                kind: Cluster
                apiVersion: kind.x-k8s.io/v1alpha4
                nodes: [{role: control-plane}, {role: worker}, {role: worker}]
                """);
        run(
                KIND,
                "create",
                "cluster",
                "--name",
                name,
                "--config",
                config.toString(),
                "--kubeconfig",
                kubeconfig,
                "--wait",
                "5m");
        run(KIND, "load", "image-archive", image.toString(), "--name", name);
    }

    @Override
    void delete() {
        run(KIND, "delete", "cluster", "--name", name, "--kubeconfig", kubeconfig);
    }

    @Override
    List<String> kubectlCommand() {
        return List.of("kubectl", "--kubeconfig", kubeconfig);
    }

    @Override
    List<String> execCommand(String node) {
        return List.of("docker", "exec", node);
    }
}
