package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;

/** The result of opening a datagram. */
public sealed interface Opening {
    /**
     * It is authentic and was not received before.
     *
     * @param sender the node that sealed it, which does not depend on the address it came from
     * @param boot how often an agent had started on the sender's data directory
     * @param counter the number of the datagram since that start
     */
    record Opened(NodeId sender, long boot, long counter, Message message) implements Opening {}

    /**
     * The datagram is ignored.
     *
     * @param detail more about the reason; may be empty
     */
    record Dropped(DropReason reason, String detail) implements Opening {}
}
