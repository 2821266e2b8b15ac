package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.kube.TestApiServer.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.net.Node;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A Node or the ConfigMap is deleted, and comes back without an administrator's help. */
class ReturningNodeIT extends KubernetesFixture {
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

    /** A voter has a log that still lists it, and a spare has none. */
    @Test
    void aVoterAndASpareReturnWithTheirDisksAsNewMembers() throws IOException {
        awaitAllReady();
        Set<Long> voterIds = rest(node(1)).voters();
        Map<Boolean, List<Node>> byVote = nodes().stream()
                .collect(Collectors.partitioningBy(
                        node -> voterIds.contains(rest(node).id())));
        List<Node> voters = byVote.getOrDefault(true, List.of());
        Node staying = voters.getFirst();
        List<Node> deleted =
                List.of(voters.getLast(), byVote.getOrDefault(false, List.of()).getFirst());
        List<Long> formerIds = deleted.stream().map(node -> rest(node).id()).toList();
        deleted.forEach(this::awaitMarked);

        deleted.forEach(cluster::kill);
        deleted.forEach(kubernetes::remove);
        awaitTrue("both members are removed", () -> rest(staying).members().count() == 2);
        for (Node node : deleted) {
            startAgent(node);
            kubernetes.register(node);
        }

        awaitAllReady();
        awaitAllVote();
        assertThat(rest(staying).members().map(member -> member.path("id").asLong()))
                .hasSize(nodeCount())
                .doesNotContainAnyElementsOf(formerIds);
        awaitServed(Instant.now());
    }

    @Test
    void theDeletedConfigMapReturns() {
        awaitTrue("the voters are recorded", () -> recorded().containsKey("voters"));
        Map<String, String> before = recorded();

        configMap().delete();

        awaitTrue("the ConfigMap is back", () -> recorded().keySet().containsAll(List.of("voters", "memberAddresses")));
        assertThat(recorded())
                .containsEntry("clusterId", before.get("clusterId"))
                .containsEntry("founders", before.get("founders"));
    }

    private Resource<ConfigMap> configMap() {
        return kubernetes.client().configMaps().inNamespace(NAMESPACE).withName("quorum-vip-cluster");
    }

    private Map<String, String> recorded() {
        return Optional.ofNullable(configMap().get()).map(ConfigMap::getData).orElse(Map.of());
    }
}
