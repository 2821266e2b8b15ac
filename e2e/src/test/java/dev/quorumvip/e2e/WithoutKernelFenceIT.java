package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorumvip.e2e.fault.Fault;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A cluster in which the second node has the kernel fence switched off: its VIPs move later, and are never on two nodes either. The
 * third node has NOARP on {@code lo} from the start.
 */
@Tag("thorough")
class WithoutKernelFenceIT extends ClusterFixture {
    /** While nft runs, it owns a table of the fence's name. */
    private static final String OBSTACLE =
            "(echo 'add table ip quorumvip_8800 { flags owner; }'; sleep 300) | nft --interactive";

    @Override
    void startAgents() {
        node(3).namespace().ip("link", "set", "lo", "arp", "off");
        for (Node node : nodes()) {
            var options = cluster.optionsAlone(node).foundedBy(nodes());
            cluster.start(node, node.equals(node(2)) ? options.with("--kernel-fence", "off") : options);
        }
    }

    @Test
    void aNodeWithoutArpOnLoopbackServesWithTheFence() {
        Node node = node(3);
        assertThat(armed(node)).isOne();
        move("default", node);
        awaitTrue("the VIP answers there", probe.answersFromNowOn(node.mac()::equals));
    }

    @Test
    void aNodeThatCannotBeFencedVotesButHoldsNothingUntilItCan() throws Exception {
        Node node = node(1);
        Fault.TERMINATE.inject(cluster, node);
        assertThat(cluster.agent(node).awaitEnd(PATIENCE)).hasValue(0);
        assertThat(cluster.cli(node, "clear")).matches(Programs.Outcome::succeeded);
        Process obstacle = node.namespace()
                .start(List.of("sh", "-c", OBSTACLE), cluster.directory().resolve("nft.log"));
        try {
            awaitTrue(
                    "the table is there",
                    () -> nft(node, "list", "tables").output().contains("quorumvip_8800"));
            Fault.TERMINATE.mend(cluster, node);
            awaitAllReady();
            awaitAsserted(() -> assertThat(rest(node).status().path("findings").toString())
                    .contains("holds no virtual IPs", "EPERM"));
            assertThat(armed(node)).isZero();

            // Only this node's vote lets the VIP move, and it goes to the third one.
            Node former = holder();
            Fault.PAUSE.inject(cluster, former);
            assertThat(awaitMovedFrom(former)).isNotEqualTo(node);
            Fault.PAUSE.mend(cluster, former);
        } finally {
            obstacle.descendants().forEach(ProcessHandle::destroy);
            obstacle.destroy();
        }
        awaitTrue("a retry arms the fence", () -> armed(node) == 1);
        awaitAllReady();
        move("default", node);
        awaitTrue("the VIP answers there", probe.answersFromNowOn(node.mac()::equals));
    }

    private double armed(Node node) {
        return rest(node).metric("quorumvip_fence_layer_armed", "layer=\"nftables\"");
    }

    @ParameterizedTest
    @EnumSource(
            value = Fault.class,
            names = {"KILL", "PAUSE", "CUT_OFF"})
    void aVipMovesFromTheNodeWithoutOne(Fault fault) throws Exception {
        Node slow = node(2);
        move("default", slow);
        awaitTrue("the VIP answers there", probe.answersFromNowOn(slow.mac()::equals));
        JsonNode status = rest(slow).status();
        assertThat(status.path("fence").findValuesAsText("detail").toString()).contains("--kernel-fence off");
        assertThat(status.path("timing").path("promiseMillis").asLong())
                .isGreaterThan(status.path("timing").path("leaseMillis").asLong() + 1_000);
        fault.inject(cluster, slow);
        awaitMovedFrom(slow);
        fault.mend(cluster, slow);
        awaitAllReady();
    }
}
