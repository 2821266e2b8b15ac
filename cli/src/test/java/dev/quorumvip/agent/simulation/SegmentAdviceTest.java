package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.status.catalogue.FindingCode;
import org.junit.jupiter.api.Test;

/** The finding about a segment that carries no frames appears, and goes when the switch is repaired. */
class SegmentAdviceTest extends AdviceFixture {
    @Test
    void aHolderThatGetsNoAnswersIsInDoubt() {
        cluster.world.segment.separate();
        cluster.world.machines().forEach(cluster.world.segment::failPort);
        form();
        admin.awaitFinding(n1, FindingCode.VIP_REACH_UNKNOWN);

        cluster.world.segment.repairPorts();
        admin.awaitGone(n1, FindingCode.VIP_REACH_UNKNOWN);
    }
}
