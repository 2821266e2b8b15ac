package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds out when the sessions of silent nodes can be ended safely.
 *
 * <ol>
 *   <li>Shortly before the leader's own promise to a session ends, every voter is asked whether it would close it.
 *   <li>When enough voters would, every voter is asked to close it, which is final.
 *   <li>When enough voters have closed it, the session can be expired.
 * </ol>
 *
 * <p>If the session is renewed again, or the voter set changes, all this starts again.
 *
 * <p>Enough means that every majority that could confirm a lease contains one of them. These are the majorities of the
 * current voter set and, until the last change of voters has settled, of the former set.
 *
 * <p>The voters are asked first because closing cannot be undone: a minority must not close a session that only the
 * leader cannot reach.
 */
public final class ExpiryWatch {
    private final long askAgainNanos;
    private final Map<SessionId, Case> cases = new TreeMap<>();

    /** @param askAgainNanos how long to wait for answers before asking again */
    public ExpiryWatch(long askAgainNanos) {
        this.askAgainNanos = askAgainNanos;
    }

    /** Send {@code Close} for this session to every voter. */
    public record Ask(SessionId session, VoterSetVersion version, boolean dryRun) {}

    /**
     * Decides what to ask the voters.
     *
     * @param lapsed open sessions to which the leader's own promise has ended, or is about to
     * @param settling the voter set before the current one, while its change has not settled
     * @return what to ask every voter now
     */
    public List<Ask> tick(Collection<SessionId> lapsed, VoterSet voters, Optional<VoterSet> settling, long now) {
        cases.keySet().retainAll(lapsed);
        List<Ask> asks = new ArrayList<>();
        for (SessionId session : lapsed) {
            Case open = cases.get(session);
            if (open == null || !open.voters.version().equals(voters.version())) {
                open = new Case(voters);
                cases.put(session, open);
            }
            open.settling = settling;
            if (open.areEnough(open.closed)) {
                continue;
            }
            if (!open.asked || now - open.askedAt >= askAgainNanos) {
                open.asked = true;
                open.askedAt = now;
                asks.add(new Ask(session, voters.version(), !open.committing));
            }
        }
        return asks;
    }

    /**
     * A voter answered.
     *
     * @return true if enough have answered for the next step: ask {@link #tick} again, or take {@link #ready}
     */
    public boolean answered(
            NodeId voter, SessionId session, VoterSetVersion version, boolean dryRun, CloseVerdict verdict) {
        Case open = cases.get(session);
        if (open == null || !open.voters.version().equals(version) || verdict != CloseVerdict.CLOSED) {
            return false;
        }
        if (!dryRun) {
            open.closed.add(voter);
            return open.areEnough(open.closed);
        }
        open.willing.add(voter);
        if (open.committing || !open.areEnough(open.willing)) {
            return false;
        }
        open.committing = true;
        open.asked = false;
        return true;
    }

    /** Sessions that enough voters have closed, counted under the given version. */
    public List<SessionId> ready(VoterSetVersion version) {
        return cases.entrySet().stream()
                .filter(e -> e.getValue().voters.version().equals(version))
                .filter(e -> e.getValue().areEnough(e.getValue().closed))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether any session is being closed. */
    public boolean busy() {
        return !cases.isEmpty();
    }

    /** Forgets everything. Call it when this node loses leadership. */
    public void clear() {
        cases.clear();
    }

    private static final class Case {
        private final VoterSet voters;
        private final Set<NodeId> willing = new HashSet<>();
        private final Set<NodeId> closed = new HashSet<>();
        private Optional<VoterSet> settling = Optional.empty();
        private boolean committing;
        private boolean asked;
        private long askedAt;

        Case(VoterSet voters) {
            this.voters = voters;
        }

        boolean areEnough(Set<NodeId> nodes) {
            return voters.needsOneOf(nodes)
                    && settling.filter(former -> !former.needsOneOf(nodes)).isEmpty();
        }
    }
}
