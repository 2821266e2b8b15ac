package dev.quorumvip.agent.net.datagram;

import dev.quorumvip.agent.net.datagram.Opening.Opened;
import java.net.InetSocketAddress;

/** Handles the messages that other agents send. */
@FunctionalInterface
public interface DatagramListener {
    /**
     * A member's message was received. This runs on the thread that receives datagrams, so pass the message on and
     * return.
     *
     * @param from the address it came from, which is not authenticated
     * @param receivedNanos when it was read from the socket, by the monotonic clock
     */
    void received(Opened opened, InetSocketAddress from, long receivedNanos);
}
