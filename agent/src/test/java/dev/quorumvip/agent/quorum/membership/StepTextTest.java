package dev.quorumvip.agent.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner.Step;
import org.junit.jupiter.api.Test;

class StepTextTest {
    @Test
    void describesStepsAndRefusalsInWords() {
        NodeId node = new NodeId(7);
        assertThat(StepText.of(new Step.TransferLeadership(node))).isEqualTo("leadership transfer to node 7");
        assertThat(StepText.of(new Step.Propose(new Command.DropMember(node)))).isEqualTo("removal of node 7");
        assertThat(StepText.of(RefusalCause.STILL_HOLDER)).isEqualTo("the node still holds a VIP");
    }
}
