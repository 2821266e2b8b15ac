package dev.quorumvip.e2e.installed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.NetworkNamespace;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The scenario in the cluster of {@code bin/test-cluster}, which needs no container engine. */
@Tag("size")
class NamespaceClusterIT extends InstallationScenario {
    private static final String SCRIPT = CHECKOUT.resolve("bin/test-cluster").toString();

    /** A machine has one such cluster, and the test must not remove a user's. */
    @BeforeAll
    static void noClusterIsUp() {
        assertThat(NetworkNamespace.names())
                .as("namespaces; run 'bin/test-cluster down' first")
                .noneMatch(name -> name.startsWith("qvtc-"));
    }

    @Override
    void create(Path image, Path directory) {
        run(List.of(SCRIPT), "up");
        run(List.of(SCRIPT), "load-image", image.toString());
    }

    @Override
    void delete() {
        run(List.of(SCRIPT), "down");
    }

    @Override
    List<String> kubectlCommand() {
        return List.of(SCRIPT, "kubectl");
    }

    @Override
    List<String> execCommand(String node) {
        return List.of(SCRIPT, "exec", node);
    }
}
