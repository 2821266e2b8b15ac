package dev.quorumvip.agent.quorum.reach;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PeerState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers which addresses were asked for their agent's state, and their answers. It is for display only. Times are in nanoseconds. */
public final class PeerStates {
    /** Clients poll the status, which asks. */
    private static final Duration ASK_AGAIN = Duration.ofMillis(500);

    /** A little more than the interval at which findings are collected. */
    private static final Duration VALID = Duration.ofSeconds(4);

    /** Who has answered, and what. */
    public record Answer(NodeId node, PeerState state, long at) {}

    private final Map<ClusterAddress, Long> asked = new HashMap<>();
    private final Map<ClusterAddress, Answer> answers = new HashMap<>();

    /** Whether an answer would be known by now. */
    public boolean wasAsked(ClusterAddress address, long now) {
        asked.values().removeIf(at -> now - at > VALID.toNanos());
        answers.values().removeIf(answer -> now - answer.at > VALID.toNanos());
        return asked.containsKey(address);
    }

    /** Returns whether a question is due, and then counts it as sent. */
    public boolean ask(ClusterAddress address, long now) {
        if (wasAsked(address, now) && now - asked.getOrDefault(address, now) < ASK_AGAIN.toNanos()) {
            return false;
        }
        asked.put(address, now);
        return true;
    }

    public void answered(ClusterAddress from, NodeId node, PeerState state, long now) {
        if (wasAsked(from, now)) {
            answers.put(from, new Answer(node, state, now));
        }
    }

    public Optional<Answer> of(ClusterAddress address, long now) {
        return wasAsked(address, now) ? Optional.ofNullable(answers.get(address)) : Optional.empty();
    }
}
