package dev.quorumvip.elect.election;

import dev.quorumvip.elect.consul.ConsulException;

/** What to do for the election, in the order of the list. Most requests to Consul are answered by an {@link ElectionEvent}. */
public sealed interface ElectionAction {
    /** Create a session, with its checks. */
    record Open() implements ElectionAction {}

    record Renew(String session) implements ElectionAction {}

    /** Wait until the key differs from what it was at {@code index}. This replaces an earlier watch. */
    record Watch(String session, long index) implements ElectionAction {}

    /** Try to take the lock, and write the value. */
    record Acquire(String session) implements ElectionAction {}

    /** Read the key, with a short time-out. */
    record Prove(String session) implements ElectionAction {}

    /** Write the value again. For a leader this is a proof too, and Consul limits writes separately from reads. */
    record Rewrite(String session) implements ElectionAction {}

    /** This node leads, because of a proof that was requested at {@code provenAt}. */
    record Lead(String session, long provenAt) implements ElectionAction {}

    /** It still leads, because of a later proof. */
    record Extend(long provenAt) implements ElectionAction {}

    /** It stops leading. Finish this before the next action. */
    record Resign(String why) implements ElectionAction {}

    /**
     * Release the lock if this session has it, and end the session. No event follows, and it does not matter when this is
     * done or whether it fails: the session is not used again, so a late release cannot take the lock from anybody.
     *
     * @param previousIsOver whether the lease of the leader before this session is over. If not, the next leader has to wait
     *     for it too
     */
    record Release(String session, boolean previousIsOver) implements ElectionAction {}

    /** The same, and then the program ends. */
    record ReleaseAndEnd(String session, boolean previousIsOver) implements ElectionAction {}

    /** The program ends, and has no session. */
    record End() implements ElectionAction {}

    /** Log that no session could be created, and when the next attempt is. */
    record TellOpenFailed(ConsulException why, long retryNanos) implements ElectionAction {}

    /** Log that Consul gave no answer or an error. This comes once, until Consul answers again. */
    record TellTrouble(String what, ConsulException why) implements ElectionAction {}

    /** Log that the key is not a lock, so that nobody can lead while it exists. */
    record TellConflict(long flags) implements ElectionAction {}

    /** Log that this node releases the lock because its proofs come too late. */
    record TellTooSlow() implements ElectionAction {}

    /** Log that another node has the lock, or nobody if {@code holder} is empty. */
    record TellHolder(String holder) implements ElectionAction {}

    /** Call {@link ElectionMachine#step} with a tick when the clock shows this, or earlier. */
    record WakeAt(long nanos) implements ElectionAction {}
}
