package dev.quorumvip.agent.quorum.lease;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The holder's side of the lease protocol, for one session of this node.
 *
 * <pre>
 * After a renewal round was sent at s, and a majority of the voters of the round's voter set acknowledged it:
 *     the lease is valid until s + L.
 * After a newer voter set is learned: further rounds are counted under it; rounds in flight keep theirs.
 * After the deadline: nothing may be held, until a later round succeeds.
 * After a probe, which asks for no promise: the deadline is unchanged, regardless of acks.
 * </pre>
 *
 * The deadline counts from the <em>send</em> time, because a voter's promise begins no earlier than that
 * (docs/internals/PROTOCOL.md, "Why never two").
 */
public final class SessionLease {
    private final SessionId session;
    private final long leaseNanos;
    private final SortedMap<Long, Round> underWay = new TreeMap<>();
    private final Set<NodeId> closedBy = new HashSet<>();
    private VoterSet voters;
    private long lastRound;
    private boolean everAcknowledged;
    private long firstSend;
    private long confirmedSend;

    /**
     * @param voters a voter set that was in effect before the session was opened, or while it was open
     * @param leaseNanos L, in nanoseconds
     */
    public SessionLease(SessionId session, VoterSet voters, long leaseNanos) {
        this.session = session;
        this.voters = voters;
        this.leaseNanos = leaseNanos;
    }

    public SessionId session() {
        return session;
    }

    /** The voter set under which the next round will be counted. */
    public VoterSet voters() {
        return voters;
    }

    /**
     * Begins a round.
     *
     * @param now a clock reading taken before the first datagram of the round is sent
     * @return the round's number
     */
    public long beginRound(long now) {
        return begin(now, false);
    }

    /** Begins a round that only tests whether a majority answers, and returns its number. */
    public long beginProbe(long now) {
        return begin(now, true);
    }

    private long begin(long now, boolean probe) {
        // A round older than L could not move the deadline past now.
        underWay.values().removeIf(round -> now - round.sentAt >= leaseNanos);
        if (lastRound == 0) {
            firstSend = now;
        }
        lastRound++;
        underWay.put(lastRound, new Round(now, voters, probe, new HashSet<>()));
        return lastRound;
    }

    /**
     * Records a voter's ack of a round.
     *
     * @return the round's outcome, {@link RoundResult#CONFIRMED} at most once for each round
     */
    public RoundResult acknowledged(NodeId from, long roundNumber, VoterSetVersion version) {
        Round round = underWay.get(roundNumber);
        if (round == null || !round.voters.version().equals(version) || !round.voters.contains(from)) {
            return RoundResult.IRRELEVANT;
        }
        round.acks.add(from);
        if (!round.voters.isMajority(round.acks)) {
            return RoundResult.COUNTED;
        }
        underWay.headMap(roundNumber + 1).clear();
        if (round.probe) {
            return RoundResult.PROBE_ANSWERED;
        }
        if (!everAcknowledged || round.sentAt - confirmedSend > 0) {
            confirmedSend = round.sentAt;
            everAcknowledged = true;
        }
        return RoundResult.CONFIRMED;
    }

    /** A voter has closed this session and will never acknowledge it again. */
    public void closed(NodeId by) {
        closedBy.add(by);
    }

    /** Whether so many voters closed the session that no round can succeed any more. */
    public boolean doomed() {
        return voters.needsOneOf(closedBy);
    }

    /**
     * Whether some voter has closed the session, and the remaining voters have not formed a majority for a while. This state may
     * be permanent: the remaining voters keep acknowledging the session, so it cannot be expired, and a missing voter may never
     * return.
     *
     * @return false while the lease is valid, and within L of its end
     */
    public boolean stuckAt(long now) {
        boolean closed = !Collections.disjoint(voters.members().keySet(), closedBy);
        long since = everAcknowledged ? deadline() : firstSend + leaseNanos;
        return closed && now - since >= leaseNanos;
    }

    /**
     * Updates the voter set. Ignores a set that is older than the known one.
     *
     * <p>Call only with a set that was in effect while this session was open, so that an expiry counts the answers of this set or
     * a newer one. In a set that took effect after the session expired, new voters that do not know the session would acknowledge
     * it.
     */
    public void learn(VoterSet known) {
        if (known.version().compareTo(voters.version()) > 0) {
            voters = known;
        }
    }

    /** Whether this node may hold VIPs at {@code now}. */
    public boolean validAt(long now) {
        return everAcknowledged && now - deadline() < 0;
    }

    /** The clock reading until which this node may hold VIPs. Undefined before the first confirmed round. */
    public long deadline() {
        return confirmedSend + leaseNanos;
    }

    /** Nanoseconds from {@code now} to the deadline; 0 if it has passed or there is none yet. */
    public long remainingAt(long now) {
        return validAt(now) ? deadline() - now : 0;
    }

    /** Nanoseconds since the newest confirmed round was sent; {@link Long#MAX_VALUE} if there was none. */
    public long sinceConfirmedSend(long now) {
        return everAcknowledged ? now - confirmedSend : Long.MAX_VALUE;
    }

    /** The effect of an acknowledgement. */
    public enum RoundResult {
        /** The ack matches no current round, or its sender is not a voter in that round. */
        IRRELEVANT,
        /** The ack counts, but there is no majority yet. */
        COUNTED,
        /** The ack completes the majority. */
        CONFIRMED,
        /** The ack completes the majority of a probe. */
        PROBE_ANSWERED
    }

    private record Round(long sentAt, VoterSet voters, boolean probe, Set<NodeId> acks) {}
}
