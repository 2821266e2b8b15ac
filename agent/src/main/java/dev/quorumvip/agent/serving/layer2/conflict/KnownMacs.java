package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.util.Set;

/**
 * The MAC addresses of the cluster's nodes.
 *
 * @param own the addresses of this node's interfaces
 * @param members the addresses of the other members' interfaces, as far as they have reported them
 */
public record KnownMacs(Set<MacAddress> own, Set<MacAddress> members) {
    /** The owner of a MAC address. */
    public enum Whose {
        /** This node. The frame was its own and came back, or another of its interfaces sent it. */
        OWN,
        /** Another member, which held the VIP before or holds it now. */
        MEMBER,
        /** A machine outside the cluster. */
        STRANGER
    }

    public KnownMacs {
        own = Set.copyOf(own);
        members = Set.copyOf(members);
    }

    /** The owner of {@code mac}. */
    public Whose whose(MacAddress mac) {
        if (own.contains(mac) || mac.equals(MacAddress.ZERO)) {
            return Whose.OWN;
        }
        return members.contains(mac) ? Whose.MEMBER : Whose.STRANGER;
    }
}
