package dev.quorumvip.e2e;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.net.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that comes back with the data directory of another cluster, as one that was used elsewhere. */
@Tag("nightly")
class StrayAgentIT extends KubernetesFixture {
    @Test
    void theOperatorReportsItAndGoesOnWithTheOthers() throws Exception {
        Node stray = allBut(holder()).getLast();
        Path elsewhere = Files.createDirectories(cluster.directory().resolve("elsewhere"));
        Path secret = Files.writeString(elsewhere.resolve("secret"), "the secret of another cluster");
        cluster.kill(stray);

        cluster.start(
                stray,
                secured(cluster.optionsAlone(stray)
                        .storedIn(elsewhere.resolve("data"))
                        .withSecret(secret)));

        awaitTrue(
                "an Event of " + stray,
                READY,
                () -> !events(stray.name(), "AnotherCluster").isEmpty());
        apply("second", "{addresses: [10.77.0.60/24]}");
        awaitCondition("second", ConditionType.READY, "True Held", READY);
        awaitCondition(NAME, ConditionType.READY, "True Held", READY);
        kubernetes.kubectl().run("delete", "vip", "second", "--timeout=30s");
    }
}
