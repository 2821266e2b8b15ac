package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.model.protocol.MessageType;

/** Counts datagrams. Several threads call it, so it must be quick and must not throw. */
public interface DatagramCounters {
    /** The kernel accepted a datagram for sending. */
    void sent(MessageType type);

    /** The kernel refused to send a datagram. */
    void sendFailed(MessageType type);

    /** A datagram was received and decoded. */
    void received(MessageType type);

    /** A datagram was received and ignored. */
    void dropped(DropReason reason);
}
