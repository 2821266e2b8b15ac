package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage;
import java.net.InetAddress;

/**
 * The part of the network in which an address is unique (RFC 4007 §5).
 *
 * @param interfaceIndex that of a link-local address; 0 for all others
 */
record Zone(int interfaceIndex) {
    private static final Zone GLOBAL = new Zone(0);

    static Zone of(InetAddress ip, int interfaceIndex) {
        return ip.isLinkLocalAddress() ? new Zone(interfaceIndex) : GLOBAL;
    }

    /** Whether a message that arrived on one interface can be about an address that is, or would be, on {@code link}. */
    static boolean concerns(NeighbourMessage message, int interfaceIndex, LiveLink link) {
        return of(message.address(), interfaceIndex)
                .equals(of(message.address(), link.now().index()));
    }
}
