package dev.quorumvip.agent.serving.layer2;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.net.InetAddress;

/** Another machine says that it has {@code address}, and that its hardware address is {@code mac}. */
public record NeighbourClaim(InetAddress address, MacAddress mac, Kind kind) implements NeighbourMessage {
    /** Why the machine said so. */
    public enum Kind {
        /** It was asked. The answer to an IPv6 probe goes to all machines and counts as an announcement. */
        ANSWER,
        /** It announces the address. */
        ANNOUNCEMENT,
        /** It uses the address as its own to ask for another one. */
        USE
    }
}
