package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The kernel's neighbor table, in the network namespace of the calling thread. */
public final class NeighborTable {
    private NeighborTable() {}

    /** Up to {@code most} of the wanted neighbors whose MAC address is known. */
    public static List<NeighborEntry> resolved(Predicate<NeighborEntry> wanted, int most) throws NetlinkException {
        try (NetlinkChannel channel = NetlinkChannel.open()) {
            return resolved(
                    channel,
                    entry -> entry.ip()
                            .flatMap(ip -> entry.mac().map(mac -> new NeighborEntry(entry.interfaceIndex(), ip, mac)))
                            .filter(wanted),
                    most);
        }
    }

    /** Deletes what the kernel has learned about these addresses. An administrator's permanent entries stay. */
    public static void forget(Set<InetAddress> ips) throws IOException {
        try (NetlinkChannel channel = NetlinkChannel.open()) {
            List<NeighbourEntry> learned = resolved(
                    channel,
                    entry -> entry.ip()
                            .filter(ip -> !entry.isPermanent() && ips.contains(ip))
                            .map(ip -> entry),
                    Integer.MAX_VALUE);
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

    static <T> List<T> resolved(NetlinkChannel channel, Function<NeighbourEntry, Optional<T>> selector, int most)
            throws NetlinkException {
        return channel.select(
                NeighbourEntry.dump(),
                "list neighbors",
                payload -> Optional.of(NeighbourEntry.parse(payload))
                        .filter(NeighbourEntry::isResolved)
                        .flatMap(selector),
                most);
    }
}
