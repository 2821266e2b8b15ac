package dev.quorumvip.agent.simulation;

import dev.quorumvip.agent.status.catalogue.FindingCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The findings about a segment that drops frames appear, and go when the switch is repaired. */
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

    @Test
    void aVipThatIsAnsweredNowhereIsCriticalUntilThePortsAllowIt() {
        cluster.world.segment.separate();
        form();
        run("vip patch web --node n0,n1");
        cluster.world.segment.securedPorts.addAll(List.of(n0, n1));
        cluster.world.time.pass(Duration.ofMinutes(1));
        admin.awaitFinding(n1, FindingCode.VIP_UNANSWERED);

        cluster.world.segment.securedPorts.clear();
        admin.awaitGone(n1, FindingCode.VIP_UNANSWERED);
        admin.followAdvice(n1, FindingCode.STANDBY_UNABLE, "quorumvip vip move");
    }
}
