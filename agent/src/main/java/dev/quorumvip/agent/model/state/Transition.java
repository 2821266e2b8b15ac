package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.Optional;

/**
 * One move of a VIP.
 *
 * @param from the holder before, if there was one
 * @param atEpochMillis the leader's wall-clock time when it proposed the assignment, for display only
 * @param timing how long it took, once the new holder has reported it
 */
public record Transition(
        Optional<NodeId> from,
        NodeId to,
        TransitionReason reason,
        long atEpochMillis,
        Optional<TransitionTiming> timing) {
    Transition withTiming(TransitionTiming taken) {
        return new Transition(from, to, reason, atEpochMillis, Optional.of(taken));
    }
}
