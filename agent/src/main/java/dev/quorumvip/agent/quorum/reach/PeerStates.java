package dev.quorumvip.agent.quorum.reach;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.PeerState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tracks the state requests sent to other agents, and their answers. For display only. Times are in nanoseconds. */
public final class PeerStates {
    /** Limits the request rate, because each status poll triggers a request. */
    private static final Duration ASK_AGAIN = Duration.ofMillis(500);

    /** A little more than the interval at which findings are collected. */
    private static final Duration VALID = Duration.ofSeconds(4);

    /** A node's answer. */
    public record Answer(NodeId node, PeerState state, long at) {}

    private final Map<ClusterAddress, Long> asked = new HashMap<>();
    private final Map<ClusterAddress, Answer> answers = new HashMap<>();

    /** Whether the address was asked recently, so that an answer would be known by now. */
    public boolean wasAsked(ClusterAddress address, long now) {
        asked.values().removeIf(at -> now - at > VALID.toNanos());
        answers.values().removeIf(answer -> now - answer.at > VALID.toNanos());
        return asked.containsKey(address);
    }

    /** Returns whether a request is due and, if so, records it as sent. */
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
