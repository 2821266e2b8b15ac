package dev.quorumvip.agent.status.catalogue;

import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.api.ProblemReason;

/** The answer to a refused request to found, join or recover a cluster. */
public record DenialText(ProblemReason reason, String message) {
    public static DenialText of(Denial denial) {
        return switch (denial) {
            case Denial.AlreadyMember(var clusterId) ->
                new DenialText(ProblemReason.ALREADY_MEMBER, "this node already belongs to cluster " + clusterId);
            case Denial.WasRemoved(var awaits) ->
                conflict("this node was removed from its cluster. "
                        + (awaits
                                ? "It is starting again as a new node, which will accept instructions"
                                : "To join as a new member, empty the node's data directory"));
            case Denial.Plain.NOT_AWAITING_FOUNDING ->
                conflict("this node accepts no instructions, because it was not started with --await-founding");
            case Denial.Instructed(var toFound, var addresses) ->
                conflict("this node was already instructed to "
                        + (toFound ? "found a cluster with " : "join the cluster of ") + CommaList.of(addresses)
                        + ". To cancel that instruction, empty the node's data directory");
            case Denial.OtherFamily(var other, var own) ->
                invalid(other + " and this node's own address " + own
                        + " are of different families. All agents of a cluster must use the same address family");
            case Denial.NotAmongFounders(var own) ->
                invalid("this node's own address " + own + " is not among the initial peers");
            case Denial.Plain.JOINS_ITSELF ->
                invalid("the field 'join' contains only this node's own address: specify a member of the cluster");
            case Denial.Plain.JUST_RECOVERED ->
                conflict("no recovery is needed, because the cluster has just been recovered: see 'quorumvip status'");
            case Denial.SuccessorAnswers(var member) ->
                conflict(
                        "the cluster was recovered already, and " + member
                                + " answers as a member of the new cluster: join that cluster with 'quorumvip recover --rejoin'");
            case Denial.Plain.RECOVERY_ON_REMOVED_NODE ->
                conflict("this node was removed from the cluster: run the recovery on a member");
            case Denial.Plain.HAS_QUORUM -> majority("this node has a quorum");
            case Denial.QuorumElsewhere(var member) -> majority("the member at " + member + " has a quorum");
            case Denial.VotersAnswer(var answering, var voters) ->
                majority(answering + " of " + voters + " voters answer");
            case Denial.ClusterHidden(var outage) ->
                conflict("nothing was changed, because the cluster may still be working: "
                        + ClusterSection.cause(outage) + ". To continue, " + ClusterSection.advice(outage));
            case Denial.Plain.RECOVERED_AGAIN ->
                conflict(
                        "this node cannot rejoin, because another recovery has just replaced the cluster. See 'quorumvip status'");
            case Denial.FounderSilent(var founder) ->
                conflict(
                        "this node cannot rejoin, because the agent that ran the recovery does not answer at " + founder
                                + ". Start that agent and try again. If that machine is lost, stop the agent on this machine, run 'quorumvip reset', and join another member");
        };
    }

    private static DenialText conflict(String message) {
        return new DenialText(ProblemReason.CONFLICT, message);
    }

    private static DenialText invalid(String message) {
        return new DenialText(ProblemReason.INVALID_VALUE, message);
    }

    private static DenialText majority(String evidence) {
        return new DenialText(
                ProblemReason.MAJORITY_ANSWERS,
                "a majority of the voters answers (" + evidence
                        + "), so the cluster is not lost. Remove permanently lost machines with 'quorumvip members remove'");
    }
}
