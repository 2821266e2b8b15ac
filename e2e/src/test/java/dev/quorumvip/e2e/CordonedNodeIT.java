package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.crd.ConditionType;
import dev.quorumvip.e2e.net.Node;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A plain {@code kubectl drain} only cordons a node, as far as its agent is concerned. The node's vote moves to a spare. */
@Tag("thorough")
class CordonedNodeIT extends KubernetesFixture {
    private static final int VOTERS = 3;

    @Override
    int nodeCount() {
        return VOTERS + 1;
    }

    @Override
    int voters() {
        return VOTERS;
    }

    private boolean votes(Node node) {
        Set<Long> voters = rest(node).voters();
        return rest(node)
                .members()
                .anyMatch(member -> member.path("name").asText().equals(node.name())
                        && voters.contains(member.path("id").asLong()));
    }

    @Test
    void twoOfThreeVotersCanLosePowerAfterTheyWereCordoned() {
        Node spare = nodes().stream().filter(node -> !votes(node)).findFirst().orElseThrow();
        List<Node> cordoned = allBut(spare).subList(0, 2);
        Node former = holder();

        cordoned.forEach(node -> kubernetes.kubectl().run("cordon", node.name()));

        awaitTrue(spare + " votes", () -> votes(spare));
        awaitAllVote();
        assertThat(cordoned).filteredOn(this::votes).hasSize(1);
        assertThat(holder()).isEqualTo(former);

        cordoned.forEach(cluster::kill);
        apply("second", "{addresses: [10.77.0.51/24]}");
        awaitCondition("second", ConditionType.READY, "True Held");
        awaitServed(Instant.now());
    }
}
