package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kernel's neighbor table, in the network namespace of the calling thread. */
public final class NeighborTable {
    private NeighborTable() {}

    /** The neighbors whose MAC address is known. */
    public static List<NeighborEntry> resolved() throws NetlinkException {
        try (NetlinkChannel channel = NetlinkChannel.open()) {
            return resolved(channel)
                    .flatMap(entry -> entry
                            .ip()
                            .flatMap(ip -> entry.mac().map(mac -> new NeighborEntry(entry.interfaceIndex(), ip, mac)))
                            .stream())
                    .toList();
        }
    }

    /** Deletes what the kernel has learned about these addresses. An administrator's permanent entries stay. */
    public static void forget(Set<InetAddress> ips) throws IOException {
        try (NetlinkChannel channel = NetlinkChannel.open()) {
            List<NeighbourEntry> learned = resolved(channel)
                    .filter(entry -> !entry.isPermanent()
                            && entry.ip().filter(ips::contains).isPresent())
                    .toList();
            Optional<IOException> refusal = channel
                    .changeAll("delete", learned, entry -> List.of(entry::deletion), Set.of(Errno.ENOENT, Errno.ENODEV))
                    .values()
                    .stream()
                    .findFirst();
            if (refusal.isPresent()) {
                throw refusal.get();
            }
        }
    }

    static Stream<NeighbourEntry> resolved(NetlinkChannel channel) throws NetlinkException {
        return channel.exchange(NeighbourEntry.dump(), "list neighbors", NeighbourEntry::parse).stream()
                .filter(NeighbourEntry::isResolved);
    }
}
