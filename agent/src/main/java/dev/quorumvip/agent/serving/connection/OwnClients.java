package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.protocol.ClientPage;
import dev.quorumvip.agent.model.protocol.Clients;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.Clients.Neighbor;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Entry;
import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This node's list of clients: those of the addresses that it holds, and of those that it has just released. */
final class OwnClients {
    private static final Logger LOG = LoggerFactory.getLogger(OwnClients.class);

    private static final Duration NEIGHBORS_EVERY = Duration.ofSeconds(1);

    /** Clients of a released address stay listed for this long, for a successor that is late. */
    private static final Duration LINGER = Duration.ofSeconds(20);

    /** The kernel keeps 1,024 of each family by default. */
    private static final int MOST_NEIGHBORS_READ = 16_384;

    /** Keeps equal addresses together, so that pages are short, and the same list has the same pages. */
    private static final Comparator<Connection> ORDER = Comparator.<Connection>comparingInt(
                    each -> each.local().hashCode())
            .thenComparingInt(each -> each.remote().hashCode())
            .thenComparingInt(Connection::localPort)
            .thenComparingInt(Connection::remotePort);

    private record Former(Clients clients, long untilNanos) {}

    private final ConnectionTable kernel;
    private final Function<InetAddress, AddressPolicy> policies;
    private final ScanPace pace = new ScanPace();
    private final Deque<Former> former = new ArrayDeque<>();
    private List<ServedAddress> onSegments = List.of();
    private Set<InetAddress> resetting = Set.of();
    private List<Connection> connections = List.of();
    private List<Neighbor> neighbors = List.of();
    private long neighborsDueNanos;
    private boolean changed;
    private boolean overLimit;

    OwnClients(ConnectionTable kernel, Function<InetAddress, AddressPolicy> policies) {
        this.kernel = kernel;
        this.policies = policies;
    }

    /** The held addresses or their policies may have changed. */
    void holds(Collection<ServedAddress> held, long now) {
        Set<InetAddress> before = resetting;
        resetting = held.stream()
                .map(ServedAddress::ip)
                .filter(ip -> policies.apply(ip).resets())
                .collect(Collectors.toSet());
        onSegments = onSegments(held);
        neighborsDueNanos = now;
        if (!resetting.containsAll(before)) {
            connections = connections.stream()
                    .filter(each -> resetting.contains(each.local()))
                    .toList();
            changed = true;
        }
        if (before.isEmpty()) {
            pace.force();
        }
    }

    /** Keeps the neighbors of released addresses listed. */
    void released(Collection<ServedAddress> addresses, long now) throws IOException {
        linger(new Clients(List.of(), neighborsOf(onSegments(addresses))), now);
    }

    /** Keeps these clients listed for some time, in place of older ones if there are too many. */
    void linger(Clients clients, long now) {
        former.addFirst(new Former(clients, now + LINGER.toNanos()));
        int connectionCount = 0;
        int neighborCount = 0;
        for (var each = former.iterator(); each.hasNext(); ) {
            Clients next = each.next().clients();
            connectionCount += next.connections().size();
            neighborCount += next.neighbors().size();
            if ((connectionCount > ConnectionKeeper.MOST_CONNECTIONS
                            && !next.connections().isEmpty())
                    || (neighborCount > ConnectionKeeper.MOST_NEIGHBORS
                            && !next.neighbors().isEmpty())) {
                each.remove();
            }
        }
        changed = true;
    }

    /** Reads from the kernel what is due. */
    void scan(long now) throws IOException {
        changed |= former.removeIf(each -> now - each.untilNanos() >= 0);
        if (now - neighborsDueNanos >= 0) {
            neighborsDueNanos = now + NEIGHBORS_EVERY.toNanos();
            List<Neighbor> found = neighborsOf(onSegments);
            changed |= !found.equals(neighbors);
            neighbors = found;
        }
        if (resetting.isEmpty()) {
            return;
        }
        long activity = kernel.activity();
        if (pace.isDue(activity, now)) {
            long start = kernel.cpuNanos();
            try {
                scanConnections();
            } finally {
                pace.scanned(activity, kernel.cpuNanos() - start, now);
            }
        }
    }

    private void scanConnections() throws IOException {
        List<Entry> entries = kernel.list(resetting, ConnectionKeeper.MOST_CONNECTIONS + 1);
        boolean over = entries.size() > ConnectionKeeper.MOST_CONNECTIONS;
        if (over && !overLimit) {
            LOG.atWarn()
                    .addKeyValue("limit", ConnectionKeeper.MOST_CONNECTIONS)
                    .log("this node has too many client connections to track. After a failover, some clients will "
                            + "hang until they send data");
        }
        overLimit = over;
        List<Connection> found =
                entries.stream().map(Entry::connection).sorted(ORDER).toList();
        changed |= !found.equals(connections);
        connections = found;
    }

    /** Whether {@link #pages} may differ from its last result, apart from the leftovers. */
    boolean hasChanged() {
        return changed;
    }

    /** @param leftovers the connections of released addresses that are still open here */
    List<ClientPage> pages(Stream<Connection> leftovers) {
        changed = false;
        Stream<Connection> closed = former.stream().flatMap(each -> each.clients().connections().stream());
        List<Connection> listed = Stream.concat(Stream.concat(leftovers, connections.stream()), closed)
                .filter(each -> !each.remote().equals(each.local()))
                .limit(ConnectionKeeper.MOST_CONNECTIONS)
                .sorted(ORDER)
                .toList();
        List<Neighbor> around = Stream.concat(
                        former.stream().flatMap(each -> each.clients().neighbors().stream()), neighbors.stream())
                .distinct()
                .limit(ConnectionKeeper.MOST_NEIGHBORS)
                .toList();
        return ClientPage.of(new Clients(listed, around));
    }

    private List<ServedAddress> onSegments(Collection<ServedAddress> addresses) {
        return addresses.stream()
                .filter(each -> policies.apply(each.ip()).layer2())
                .limit(Takeovers.MOST_SOLICITED_ADDRESSES)
                .toList();
    }

    /** The kernel does not say which neighbors use a VIP, so all on its interface count. */
    private List<Neighbor> neighborsOf(List<ServedAddress> addresses) throws IOException {
        if (addresses.isEmpty()) {
            return List.of();
        }
        Set<Integer> interfaces =
                addresses.stream().map(ServedAddress::interfaceIndex).collect(Collectors.toSet());
        Map<Integer, List<NeighborEntry>> byInterface =
                kernel.neighbors(each -> interfaces.contains(each.interfaceIndex()), MOST_NEIGHBORS_READ).stream()
                        .sorted(Comparator.comparingInt(each -> each.ip().hashCode()))
                        .collect(Collectors.groupingBy(NeighborEntry::interfaceIndex));
        List<Neighbor> found = new ArrayList<>();
        for (ServedAddress address : addresses) {
            for (NeighborEntry entry : byInterface.getOrDefault(address.interfaceIndex(), List.of())) {
                if (found.size() < ConnectionKeeper.MOST_NEIGHBORS
                        && entry.ip().getClass() == address.ip().getClass()
                        && !entry.ip().equals(address.ip())) {
                    found.add(new Neighbor(address.ip(), entry.ip(), entry.mac()));
                }
            }
        }
        return found;
    }
}
