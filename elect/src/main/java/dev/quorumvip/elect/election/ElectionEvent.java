package dev.quorumvip.elect.election;

import dev.quorumvip.elect.consul.ConsulException;
import dev.quorumvip.elect.consul.KeyState;

/** What an election has to know. {@code sentAt} is when the request was sent: an answer was true then or later. */
public sealed interface ElectionEvent {
    /** The answer to a request for this session. It is ignored if there is another session by now. */
    sealed interface OfSession extends ElectionEvent {
        String session();
    }

    /** Time has passed. */
    record Tick() implements ElectionEvent {}

    record Opened(String session, long sentAt) implements ElectionEvent {}

    record OpenFailed(ConsulException why) implements ElectionEvent {}

    record Renewed(String session, long sentAt) implements OfSession {}

    /** The session may still exist. */
    record RenewFailed(String session, ConsulException why) implements OfSession {}

    /** The session does not exist any more. */
    record SessionGone(String session) implements OfSession {}

    /** A watch has returned the key. */
    record Watched(String session, long sentAt, KeyState key) implements OfSession {}

    record WatchFailed(String session, ConsulException why) implements OfSession {}

    /** {@link ElectionAction.Acquire} was answered: the lock was taken, or it was not available. */
    record AcquireAnswered(String session, long sentAt, boolean taken) implements OfSession {}

    /** The lock may have been taken all the same. */
    record AcquireFailed(String session, ConsulException why) implements OfSession {}

    /** {@link ElectionAction.Prove} has returned the key. */
    record Proven(String session, long sentAt, KeyState key) implements OfSession {}

    /** {@link ElectionAction.Rewrite} has written the value. This session has the lock, or has taken it again. */
    record Rewritten(String session, long sentAt) implements OfSession {}

    /** {@link ElectionAction.Prove} or {@link ElectionAction.Rewrite} has failed. */
    record ProofFailed(String session, ConsulException why) implements OfSession {}

    /** Another Consul agent answers now. A watch at the previous one may never return. */
    record AgentChanged() implements ElectionEvent {}

    /** Whether this node is able to hold the VIP has changed. */
    record Able(boolean able, String why) implements ElectionEvent {}

    /** This node has tried to hold the VIP and failed, so another node should lead. */
    record CannotHold(String why) implements ElectionEvent {}

    /** The program should end. */
    record Stop() implements ElectionEvent {}
}
