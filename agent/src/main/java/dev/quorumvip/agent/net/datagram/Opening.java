package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message;

/** The result of opening a datagram. */
public sealed interface Opening {
    /**
     * It is authentic and was not received before.
     *
     * @param sender the node that sealed it, which does not depend on the address it came from
     * @param boot the number of the start of the sender's agent
     * @param counter increases with each datagram of that start
     */
    record Opened(NodeId sender, long boot, long counter, Message message) implements Opening {}

    /**
     * The datagram is ignored.
     *
     * @param detail more about the reason; may be empty
     */
    record Dropped(DropReason reason, String detail) implements Opening {}
}
