package dev.quorumvip.agent.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WarmUpClusterTest {
    @Test
    void hasHandoversAndFailoversAndSeesThemToTheirEnd() {
        WarmUpCluster rehearsal = new WarmUpCluster();
        Set<TransitionReason> timed = EnumSet.noneOf(TransitionReason.class);
        // Told of each entry: by the end of a round the same virtual IP may have moved again.
        Consensus observer = rehearsal
                .log()
                .openedBy(
                        new NodeId(99),
                        () -> rehearsal.log().state().vips().values().stream()
                                .flatMap(vip -> vip.lastTransition().stream())
                                .filter(transition -> transition.timing().isPresent())
                                .map(Transition::reason)
                                .forEach(timed::add));
        for (int round = 0; round < 4; round++) {
            long before = rehearsal.log().state().lastGrant();
            rehearsal.run();
            assertThat(rehearsal.log().state().lastGrant()).isGreaterThanOrEqualTo(before + 2);
        }
        assertThat(timed).contains(TransitionReason.NODE_STOPPING, TransitionReason.SESSION_EXPIRED);
        assertThat(rehearsal.log().state().vips().values())
                .map(Vip::assignment)
                .allMatch(assignment -> assignment.isPresent());
        observer.close();
    }
}
