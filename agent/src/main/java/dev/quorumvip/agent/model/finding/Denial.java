package dev.quorumvip.agent.model.finding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.util.List;
import java.util.UUID;

/** Why a node refuses to found, join or recover a cluster. */
public sealed interface Denial {
    enum Plain implements Denial {
        NOT_AWAITING_FOUNDING,
        JOINS_ITSELF,
        JUST_RECOVERED,
        RECOVERY_ON_REMOVED_NODE,
        HAS_QUORUM,
        /** Another recovery has replaced the cluster that this node was about to rejoin. */
        RECOVERED_AGAIN
    }

    record AlreadyMember(UUID clusterId) implements Denial {}

    record WasRemoved(boolean awaitsFounding) implements Denial {}

    record OtherFamily(ClusterAddress other, ClusterAddress own) implements Denial {}

    record NotAmongFounders(ClusterAddress own) implements Denial {}

    /** An earlier instruction contradicts this one. */
    record Instructed(boolean toFound, List<ClusterAddress> addresses) implements Denial {}

    record SuccessorAnswers(ClusterAddress member) implements Denial {}

    record QuorumElsewhere(ClusterAddress member) implements Denial {}

    record VotersAnswer(long answering, int voters) implements Denial {}

    /** The cluster may be working: see {@link Outage#hidesCluster}. */
    record ClusterHidden(Outage outage) implements Denial {}

    record FounderSilent(ClusterAddress founder) implements Denial {}
}
