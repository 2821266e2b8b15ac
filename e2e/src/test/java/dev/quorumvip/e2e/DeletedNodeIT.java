package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node that is deleted in Kubernetes leaves the quorum, and another one votes in its place. */
class DeletedNodeIT extends KubernetesFixture {
    private static final int VOTERS = 3;

    @Override
    int nodeCount() {
        return VOTERS + 1;
    }

    @Override
    int voters() {
        return VOTERS;
    }

    @Override
    void startAgent(Node node) throws IOException {
        cluster.start(node, asOfTheDaemonSet(node).with("--max-voters", String.valueOf(VOTERS)));
    }

    /** By name, whether they vote; none when the node does not answer. */
    private Map<String, Boolean> members(Node witness) {
        Set<Long> voters = rest(witness).voters();
        Map<String, Boolean> members = new HashMap<>();
        rest(witness)
                .tryGet("/v1/status")
                .ifPresent(reply -> reply.json()
                        .path("members")
                        .forEach(member -> members.put(
                                member.path("name").asText(),
                                voters.contains(member.path("id").asLong()))));
        return members;
    }

    @Test
    void itsMemberIsRemovedAndAnotherOneVotes() {
        Node witness = holder();
        Node gone = allBut(witness).stream()
                .filter(node -> members(witness).getOrDefault(node.name(), false))
                .findFirst()
                .orElseThrow();
        awaitMarked(gone);

        cluster.kill(gone);
        kubernetes.remove(gone);

        awaitTrue(
                gone + " is no member any more, and all others vote",
                () -> members(witness).size() == VOTERS
                        && !members(witness).containsKey(gone.name())
                        && !members(witness).containsValue(false));
        assertThat(holder()).isEqualTo(witness);
    }
}
