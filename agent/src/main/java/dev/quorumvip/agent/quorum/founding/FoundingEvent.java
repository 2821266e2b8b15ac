package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;

/** What happens to a {@link FoundingMachine}. */
public sealed interface FoundingEvent {
    /** Time has passed. It should come about every 50 ms. Its rate affects only the speed, never the result. */
    record Tick() implements FoundingEvent {}

    /**
     * A datagram arrived.
     *
     * @param from the address it came from
     * @param sender the node that sent it, by its seal
     */
    record Received(ClusterAddress from, NodeId sender, Message.Founding message) implements FoundingEvent {}

    /** The record of {@link FoundingEffect.Persist} with this token, or of a later one, is on disk. */
    record Persisted(long token) implements FoundingEvent {}
}
