package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.kube.OperatorReplica;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Relay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The operator meets a network that fails and an agent of another cluster. Each test continues from the one before. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init") // set before each test
class OperatorTroubleIT extends KubernetesFixture {
    /** After half a minute a VIP whose resource is not known is taken for an orphan. */
    private static final Duration TAKEN_FOR_AN_ORPHAN = Duration.ofSeconds(40);

    private Relay way;

    @Override
    OperatorReplica startOperator(String identity) throws IOException {
        way = kubernetes.way();
        return kubernetes.operator(identity, way, asOperator(identity));
    }

    /** All its connections to the API server lead nowhere, without any error, while new ones work. */
    @Test
    @Order(1)
    void itReplacesSilentConnectionsToTheApiServer() throws Exception {
        assertThat(way.forgetConnections()).isPositive();

        apply("after-silence", "{addresses: [10.77.0.61/24]}");

        awaitCondition("after-silence", ConditionType.READY, "True Held");
    }

    /** A node returns with the data directory of another cluster. */
    @Test
    @Order(2)
    void itReportsAnAgentOfAnotherClusterAndGoesOnWithTheOthers() throws Exception {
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
                () -> !events(stray.name(), "AnotherCluster").isEmpty());
        apply("second", "{addresses: [10.77.0.60/24]}");
        awaitCondition("second", ConditionType.READY, "True Held");
        awaitCondition(NAME, ConditionType.READY, "True Held");
        kubernetes.kubectl().run("delete", "vip", "second", "--timeout=30s");
        cluster.kill(stray);
        startAgent(stray);
        awaitAllReady();
    }

    /** The leading replica loses the API server but not the agents, and another replica takes its place. */
    @Test
    @Order(3)
    void itUndoesNothingOfWhatItsSuccessorDoes() throws Exception {
        try (OperatorReplica second = super.startOperator("operator-2")) {
            awaitTrue("the second replica is up", () -> output(second).contains("operator started"));

            int logged = output(operator).length();
            way.close();

            awaitTrue("the second leads", () -> output(second).contains("reconciling"));
            apply("made-since", "{addresses: [10.77.0.60/24]}");
            Long defined = awaitCondition("made-since", ConditionType.READY, "True Held")
                    .revision();
            Node left = holder();
            kubernetes.kubectl().run("annotate", "node", left.name(), "quorumvip.io/drain=true");
            kubernetes.kubectl().run("cordon", left.name());
            awaitMovedFrom(left);

            Thread.sleep(TAKEN_FOR_AN_ORPHAN.toMillis());

            assertThat(operator.isAlive()).isTrue();
            assertThat(output(operator).substring(logged))
                    .contains("the Lease was not renewed recently")
                    .doesNotContain("VIP deleted", "deleted a VIP", "member undrained");
            // Deleted and put back it would have another one.
            assertThat(awaitCondition("made-since", ConditionType.READY, "True Held")
                            .revision())
                    .isEqualTo(defined);
            assertThat(status(NAME).orElseThrow().eligibleNodes()).doesNotContain(left.name());
        }
    }

    private static String output(OperatorReplica replica) {
        try {
            return replica.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
