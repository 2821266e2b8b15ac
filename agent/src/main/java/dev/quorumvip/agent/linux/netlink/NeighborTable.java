package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import java.util.List;

/** The kernel's neighbor table, in the network namespace of the calling thread. */
public final class NeighborTable {
    private NeighborTable() {}

    /** The neighbors whose MAC address is known. */
    public static List<NeighborEntry> resolved() throws NetlinkException {
        try (NetlinkChannel channel = NetlinkChannel.open()) {
            return channel.exchange(NeighbourEntry.dump(), "list neighbors", NeighbourEntry::parse).stream()
                    .filter(NeighbourEntry::isResolved)
                    .flatMap(entry -> entry
                            .ip()
                            .flatMap(ip -> entry.mac().map(mac -> new NeighborEntry(entry.interfaceIndex(), ip, mac)))
                            .stream())
                    .toList();
        }
    }
}
