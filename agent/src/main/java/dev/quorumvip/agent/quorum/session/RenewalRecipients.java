package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message.Renew;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the voters that get a renewal, and knows whether they have acknowledged it.
 *
 * <p>A lease needs only a majority. But the other voters need renewals, too: they show this node in their status, and
 * one of them may lead next. So a renewal goes to a majority alone only if the others have just acknowledged the same
 * report.
 */
final class RenewalRecipients {
    /** How many renewals in a row may leave out a voter. So its promise does not end before the next one. */
    private static final int LEFT_OUT_AT_MOST = 2;

    private final NodeId self;
    private final Set<NodeId> awaited = new HashSet<>();

    private @Nullable Renew last;
    private int leftOut;

    RenewalRecipients(NodeId self) {
        this.self = self;
    }

    /**
     * All other voters. Answers count only from the voter set of the lease. Newer voters are asked, too, because they
     * report whether the session is open in the new set.
     */
    Collection<ClusterAddress> all(Renew renew, VoterSet counted, VoterSet newest) {
        Map<NodeId, ClusterAddress> voters = new TreeMap<>(counted.members());
        voters.putAll(newest.members());
        leftOut = 0;
        return ask(renew, voters, newest);
    }

    /** The leader, and as many other voters as a majority needs; or all, if it is time for that. */
    Collection<ClusterAddress> majority(Renew renew, VoterSet counted, VoterSet newest, NodeId leader) {
        if (leftOut >= LEFT_OUT_AT_MOST
                || !allAcknowledged()
                || !repeatsLast(renew)
                || !renew.version().equals(newest.version())
                || !newest.contains(self)
                || !newest.contains(leader)) {
            return all(renew, counted, newest);
        }
        Map<NodeId, ClusterAddress> voters = new TreeMap<>();
        int others = newest.majority() - 2;
        for (Map.Entry<NodeId, ClusterAddress> voter : newest.members().entrySet()) {
            if (voter.getKey().equals(self) || voter.getKey().equals(leader) || others-- > 0) {
                voters.put(voter.getKey(), voter.getValue());
            }
        }
        leftOut++;
        return ask(renew, voters, newest);
    }

    private Collection<ClusterAddress> ask(Renew renew, Map<NodeId, ClusterAddress> voters, VoterSet newest) {
        last = renew;
        awaited.clear();
        awaited.addAll(voters.keySet());
        awaited.retainAll(newest.members().keySet());
        voters.remove(self);
        return voters.values();
    }

    private boolean repeatsLast(Renew renew) {
        return last != null
                && last.session().equals(renew.session())
                && last.version().equals(renew.version())
                && last.eligible() == renew.eligible()
                && last.raftIncarnation() == renew.raftIncarnation()
                && last.holdingPages() == renew.holdingPages()
                && last.holding().equals(renew.holding());
    }

    void acknowledged(NodeId voter, long round) {
        if (last != null && last.round() == round) {
            awaited.remove(voter);
        }
    }

    /** Whether each current voter that got the last renewal has acknowledged it. */
    boolean allAcknowledged() {
        return awaited.isEmpty();
    }

    /** Whether the last renewal went to all voters. */
    boolean askedAll() {
        return leftOut == 0;
    }
}
