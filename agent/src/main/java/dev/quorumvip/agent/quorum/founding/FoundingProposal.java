package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AcceptedFounder;
import dev.quorumvip.agent.model.protocol.Message.Ballot;
import dev.quorumvip.agent.model.protocol.Message.Founder;
import dev.quorumvip.agent.model.protocol.Message.Founding;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * One ballot of a proposer of single-decree Paxos.
 *
 * <p>When a majority has promised the ballot, it asks all peers to accept a founder. If promises name founders that
 * were accepted before, it is the one with the highest ballot, otherwise the proposer's own. When a majority has
 * accepted, that founder is chosen.
 */
final class FoundingProposal {
    private final Ballot ballot;
    private final int majority;
    private final long deadlineNanos;
    private final Set<ClusterAddress> promised = new HashSet<>();
    private final Set<ClusterAddress> accepted = new HashSet<>();
    private final Founder own;
    private Optional<AcceptedFounder> earlier = Optional.empty();
    private boolean accepting;

    FoundingProposal(Ballot ballot, Founder own, int majority, long deadlineNanos) {
        this.ballot = ballot;
        this.own = own;
        this.majority = majority;
        this.deadlineNanos = deadlineNanos;
    }

    Ballot ballot() {
        return ballot;
    }

    boolean isLate(long nowNanos) {
        return nowNanos - deadlineNanos >= 0;
    }

    boolean isPromisedBy(ClusterAddress peer) {
        return promised.contains(peer);
    }

    /** Counts a promise. Returns whether it completes a majority. */
    boolean promised(ClusterAddress by, Optional<AcceptedFounder> before) {
        if (accepting || !promised.add(by)) {
            return false;
        }
        if (before.isPresent()
                && earlier.filter(e -> e.ballot().compareTo(before.orElseThrow().ballot()) >= 0)
                        .isEmpty()) {
            earlier = before;
        }
        accepting = promised.size() >= majority;
        return accepting;
    }

    /** Counts an acceptance. Returns whether it completes a majority. */
    boolean accepted(ClusterAddress by) {
        return accepting && accepted.add(by) && accepted.size() == majority;
    }

    /** The proposed founder. It is final once a majority has promised. */
    Founder founder() {
        return earlier.map(AcceptedFounder::founder).orElse(own);
    }

    /** The request that {@code peer} has not answered yet, if any. */
    Optional<Founding> question(ClusterAddress peer) {
        if (accepting) {
            return accepted.contains(peer)
                    ? Optional.empty()
                    : Optional.of(new Message.Founding.Accept(ballot, founder()));
        }
        return promised.contains(peer) ? Optional.empty() : Optional.of(new Message.Founding.Prepare(ballot));
    }
}
