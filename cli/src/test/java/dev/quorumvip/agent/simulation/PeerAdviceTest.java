package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.PeerState;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.quorum.lifecycle.Membership;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An agent runs at a member's address, but in another state. Nobody is told to start it, or to open a port. */
class PeerAdviceTest extends AdviceFixture {
    @BeforeEach
    void formAndStopOne() {
        form();
        cluster.world.time.pass(Duration.ofSeconds(5));
        n2.kill();
    }

    @Test
    void itAwaitsFounding() {
        awaitFounding(n2);
        expect(PeerState.AWAITING_FOUNDING);
        admin.followAdvice(n0, FindingCode.MEMBER_SILENT, "quorumvip members remove n2");
    }

    @Test
    void itBelongsToAnotherCluster() {
        startInAnotherCluster();
        expect(PeerState.OTHER_CLUSTER);
        admin.followAdvice(n0, FindingCode.MEMBER_SILENT, "quorumvip reset", command -> {
            admin.stop(n2);
            admin.reset(n2, command);
            cluster.start(n2);
        });
    }

    @Test
    void itWasRemoved() {
        startInAnotherCluster();
        cluster.world.time.pass(Duration.ofSeconds(1));
        SimulatedNode node = cluster.node(n2).orElseThrow();
        node.run(node.lifecycle()::removed);
        expect(PeerState.REMOVED);
    }

    @Test
    void aMajorityThatHasLostItsDataIsRecovered() {
        awaitFounding(n1);
        awaitFounding(n2);
        Finding lost = admin.awaitFinding(
                n0, FindingCode.NO_QUORUM, finding -> finding.nextStep().contains("quorumvip recover"));
        assertThat(lost.nextStep()).doesNotContain("start the agent");
        admin.followAdvice(n0, FindingCode.NO_QUORUM, "quorumvip recover");
    }

    private void awaitFounding(SimulatedMachine machine) {
        machine.wipe(cluster.world.newNode());
        configure(machine, usual -> new NodeSettings(usual.name(), true, List.of(), List.of(), usual.foundingVips()));
        cluster.start(machine);
    }

    /** It asks this cluster's first machine for its voters. */
    private void startInAnotherCluster() {
        n2.wipe(cluster.world.newNode());
        n2.disk.membership = Optional.of(new Membership(new UUID(7, 7), List.of(n0.address.toString()), 1, false));
        cluster.start(n2);
    }

    private void expect(PeerState state) {
        cluster.world.time.pass(Duration.ofSeconds(15));
        for (SimulatedMachine asked : List.of(n0, n1)) {
            assertThat(admin.findings(asked))
                    .contains(Catalogue.describe(new Diagnostic.MemberRuns("n2", n2.address.toString(), state)))
                    .noneMatch(
                            finding -> finding.nextStep().matches("(?i).*(start (it|the agent)|open (udp|tcp|its)).*"));
        }
    }
}
