package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner.Step;

/** Describes a failed membership change for the log, which replaces node ids with names. */
final class StepText {
    private StepText() {}

    static String of(Step step) {
        return switch (step) {
            case Step.TransferLeadership(NodeId to) -> "leadership transfer to node " + to;
            case Step.StepDown() -> "stepping down as leader";
            case Step.ChangeRaft(var members) -> "change of the Raft group to " + CommaList.of(members.keySet());
            case Step.Propose(Command.ChangeVoters change) ->
                "change of the voters to " + CommaList.of(change.voters().keySet());
            case Step.Propose(Command.DropMember(NodeId node)) -> "removal of node " + node;
            case Step.Propose(Command.OpenReconfiguration open) -> "start of a change of the voters";
            case Step.Propose(Command other) -> other.toString();
        };
    }

    static String of(RefusalCause cause) {
        return switch (cause) {
            case STILL_HOLDER -> "the node still holds a VIP";
            case STILL_VOTER -> "the node is still a voter";
            case NOT_SETTLED -> "the previous change of the voters is not complete";
            case STALE_VOTER_SET, STALE_RECONFIGURATION -> "another change came first";
            default -> cause.toString();
        };
    }
}
