package dev.quorumvip.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.agent.Cluster;
import dev.quorumvip.e2e.schedule.ClassQueue.Kind;
import dev.quorumvip.e2e.schedule.Spares;
import org.junit.jupiter.api.Tag;

/**
 * Three agents without options of their own. Forming a cluster takes longer than most tests, so these classes pass their
 * clusters on to each other, without VIPs.
 */
@Tag("shared")
abstract class SharedClusterFixture extends ClusterFixture {
    private static final Spares<Cluster> UNUSED = Spares.of(Kind.SHARED);

    @Override
    final void acquire() throws Exception {
        Cluster unused = UNUSED.take().orElse(null);
        if (unused == null) {
            super.acquire();
            startAgents();
            awaitFounded();
        } else {
            System.out.println(getClass().getSimpleName() + " uses the cluster in " + unused.directory());
            cluster = unused;
            network = unused.network();
        }
        awaitTrue("all vote", () -> haveSettled(nodeCount()));
    }

    @Override
    final void form() throws Exception {
        serve();
    }

    /** Whether another class can use the cluster after this one. */
    boolean leavesItUsable() {
        return true;
    }

    @Override
    final void release(boolean intact) throws Exception {
        if (intact && leavesItUsable() && nodes().stream().allMatch(cluster::runs)) {
            awaitAllReady();
            awaitTrue("all VIPs are deleted", this::deleteVips);
            UNUSED.add(cluster);
        } else {
            super.release(intact);
        }
    }

    /** Returns whether no agent shows a VIP. */
    private boolean deleteVips() {
        for (JsonNode vip : rest(node(1)).get("/v1/vips").json().path("vips")) {
            rest(node(1)).request("DELETE", "/v1/vips/" + vip.path("name").asText(), "");
        }
        return nodes().stream()
                .allMatch(node -> rest(node).get("/v1/vips").json().path("vips").isEmpty());
    }
}
