package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import java.net.InetAddress;

/**
 * Another machine has an address of a VIP. This is for display only.
 *
 * @param mac the MAC address that claims it
 * @param reporter the node that saw it
 * @param sinceEpochMillis when the leader recorded it, by its wall clock
 */
public record VipConflict(
        InetAddress address, MacAddress mac, ConflictKind kind, NodeId reporter, long sinceEpochMillis) {

    /** Whether both are about the same conflict, whichever node reported it and when. */
    public boolean sameAs(VipConflict other) {
        return address.equals(other.address) && mac.equals(other.mac) && kind == other.kind;
    }
}
