package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.protocol.Message.JoinVerdict;
import dev.quorumvip.agent.model.state.RefusalCause;
import java.util.Optional;

/** The negative answers to a join request. The datagram carries them as text, which the joining node only displays. */
public record JoinAnswers(Message.Join join) {
    public Message notInCluster() {
        return notYet("the contacted node is not in a cluster yet");
    }

    public Message noQuorum() {
        return notYet("the cluster has no quorum now");
    }

    public Message busy() {
        return notYet("other nodes are being admitted");
    }

    public Message formerMayRun() {
        return notYet("this machine recently ran an agent with node id "
                + join.former().orElseThrow()
                + ". The join waits until the cluster confirms that the old agent stopped");
    }

    public Message tooOld(FeatureLevel level, FeatureLevel readable) {
        return refused("the cluster has feature level " + level + ", but this agent supports only level " + readable
                + ". Install the release of quorum-vip that the other members run");
    }

    public Message full(int members, int limit) {
        return refused(
                "the cluster has " + members + " members, and the limit is " + limit
                        + ". Remove members that no longer exist, or run agents on fewer machines. In Kubernetes, set agent.nodeSelector");
    }

    public Message refusedByLog(RefusalCause cause) {
        return refused(
                switch (cause) {
                    case MEMBER_REMOVED ->
                        "node " + join.node()
                                + " was removed from the cluster. To join as a new member, empty its data directory";
                    case NAME_TAKEN ->
                        "another member is named '" + join.name()
                                + "'. Give this node another --node-name, or remove that member";
                    case ADDRESS_CHANGED ->
                        "node " + join.node() + " is registered with an address other than " + join.address()
                                + ". Its data directory was copied, or its address changed. Run 'quorumvip reset' to join as a new node";
                    default -> "the cluster refused: " + cause;
                });
    }

    private Message notYet(String detail) {
        return new Message.JoinReply(join.node(), JoinVerdict.NOT_YET, Optional.empty(), Optional.empty(), detail);
    }

    private Message refused(String detail) {
        return new Message.JoinReply(join.node(), JoinVerdict.REFUSED, Optional.empty(), Optional.empty(), detail);
    }
}
