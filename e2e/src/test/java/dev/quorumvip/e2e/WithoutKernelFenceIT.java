package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster in which only the first node's kernel keeps deadlines of milliseconds: what the others hold moves later,
 * and is on two nodes as little as elsewhere. The second node has the fence switched off. On the third, its commands have no
 * effect.
 */
@Tag("thorough")
class WithoutKernelFenceIT extends ClusterFixture {
    private static final String DROP_COMMANDS =
            "table ip other { chain first { type filter hook prerouting priority -999; ip protocol 253 drop; }; }";

    @Override
    void startAgents() {
        for (Node node : nodes()) {
            var options = cluster.optionsAlone(node).foundedBy(nodes());
            if (node.equals(node(3))) {
                assertThat(nft(node, DROP_COMMANDS)).matches(Programs.Outcome::succeeded);
            }
            cluster.start(node, node.equals(node(2)) ? options.with("--kernel-fence", "off") : options);
        }
    }

    @Test
    void aNodeThatFallsBackSaysSoAndServes() {
        Node node = node(3);
        assertThat(cluster.agent(node).output()).contains("cannot arm the kernel fence", "commands have no effect");
        assertThat(rest(node).metric("quorumvip_fence_layer_armed", "layer=\"nftables\""))
                .isZero();
        move("default", node);
        awaitTrue("the VIP answers there", probe.answersFromNowOn(node.mac()::equals));
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"KILL", "PAUSE", "CUT_OFF"})
    void aVipMovesFromTheNodeWithoutOne(Fault fault) throws Exception {
        Node slow = holderWithoutKernelFence();
        JsonNode status = rest(slow).status();
        assertThat(status.path("fence").findValuesAsText("detail").toString())
                .contains(slow.equals(node(2)) ? "--kernel-fence off" : "commands have no effect");
        assertThat(status.path("timing").path("promiseMillis").asLong())
                .isGreaterThan(status.path("timing").path("leaseMillis").asLong() + 1_000);
        fault.inject(cluster, slow);
        awaitMovedFrom(slow);
        fault.mend(cluster, slow);
        awaitAllReady();
    }

    private Node holderWithoutKernelFence() {
        Node holder = holder();
        if (!holder.equals(node(1))) {
            return holder;
        }
        Fault.TERMINATE.inject(cluster, holder);
        Node next = awaitMovedFrom(holder);
        Fault.TERMINATE.mend(cluster, holder);
        awaitAllReady();
        return next;
    }
}
