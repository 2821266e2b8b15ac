package dev.quorumvip.elect.election;

import dev.quorumvip.agent.quorum.lease.ClockRate;
import java.util.Optional;

/**
 * Whether this node leads, and until when. Each proof that it has the lock extends the lease, counted from the time when the
 * proof was requested.
 */
final class LeaderLease {
    private final long length;
    private final long previousLength;
    private boolean waitsForPrevious;
    private long previousEndsAt;
    private boolean held;
    private long provenAt;

    LeaderLease(ElectionRules rules) {
        this.length = rules.lease().toNanos();
        this.previousLength = ClockRate.stretch(rules.previousLease().toNanos());
    }

    boolean isHeld() {
        return held;
    }

    /** When the lease ends, if it is held. */
    long deadline() {
        return provenAt + length;
    }

    /** When the latest proof was requested, if the lease is held. */
    long provenAt() {
        return provenAt;
    }

    /** Whether more than half of the lease is left. */
    boolean isFresh(long now) {
        return held && now - provenAt < length / 2;
    }

    boolean isOver(long now) {
        return held && now - deadline() >= 0;
    }

    /**
     * This node's session has got the lock.
     *
     * @param previousIsOver whether the previous leader's lease is known to be over. If not, this node waits until it must be
     */
    void lockTaken(boolean previousIsOver, long now) {
        waitsForPrevious = !previousIsOver && previousLength > 0;
        previousEndsAt = now + previousLength;
    }

    /** Whether the lease of the leader before this session is over. */
    boolean isPreviousOver(long now) {
        return !waitsForPrevious || now - previousEndsAt >= 0;
    }

    /** Whether a proof that was requested at {@code sentAt} allows this node to lead now. */
    boolean allows(long sentAt, long now) {
        return isPreviousOver(now) && sentAt + length - now > 0;
    }

    /** Begins or extends the lease by a proof that {@link #allows} it. Empty if there is a later proof already. */
    Optional<ElectionAction> proven(String session, long sentAt) {
        waitsForPrevious = false;
        if (held && sentAt - provenAt <= 0) {
            return Optional.empty();
        }
        boolean begins = !held;
        held = true;
        provenAt = sentAt;
        return Optional.of(begins ? new ElectionAction.Lead(session, sentAt) : new ElectionAction.Extend(sentAt));
    }

    /** Returns false if it was not held. */
    boolean end() {
        boolean ended = held;
        held = false;
        return ended;
    }
}
