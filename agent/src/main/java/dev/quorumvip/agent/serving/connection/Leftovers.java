package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.protocol.ClientMessage.Fate;
import dev.quorumvip.agent.model.protocol.ClientMessage.Location;
import dev.quorumvip.agent.model.protocol.ClientMessage.Released;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Entry;
import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Translated;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The former holder's part: the connections that remain on this machine after their address has left.
 *
 * <ul>
 *   <li>After the address has returned without having been elsewhere, they go on.
 *   <li>After it has moved, their sockets are aborted, and servers behind DNAT and clients behind this machine are reset.
 *   <li>After it was deleted, all clients are reset from here too, because there is no successor.
 * </ul>
 */
final class Leftovers {
    private static final Logger LOG = LoggerFactory.getLogger(Leftovers.class);

    /**
     * Between attempts to reset. The fence blocks a deleted address until this node has applied the deletion, which may take
     * seconds. After half a minute, neighbors begin to forget this machine's MAC address, and their answers no longer arrive.
     */
    private static final List<Duration> RETRIES = Stream.of(600, 600, 1_000, 2_000, 4_000, 8_000, 16_000)
            .map(Duration::ofMillis)
            .toList();

    /** Bounds the work for an address with more sockets than a list has room for. */
    private static final int MOST_SWEEPS = 100;

    /** @param truncated whether there may be more than {@code entries} */
    private record Leftover(ServedAddress address, List<Entry> entries, boolean truncated) {
        Released released() {
            return new Released(address.ip(), address.grant());
        }
    }

    private final AgentLoop loop;
    private final ConnectionTable kernel;
    private final Function<InetAddress, AddressPolicy> policies;
    private final Consumer<IOException> failures;
    private final Map<InetAddress, Leftover> waiting = new HashMap<>();

    Leftovers(
            AgentLoop loop,
            ConnectionTable kernel,
            Function<InetAddress, AddressPolicy> policies,
            Consumer<IOException> failures) {
        this.loop = loop;
        this.kernel = kernel;
        this.policies = policies;
        this.failures = failures;
    }

    /** Records the connections of addresses that have left. One that is still local, as with direct server return, is served on. */
    void record(Map<InetAddress, ServedAddress> left) throws IOException {
        if (left.isEmpty()) {
            return;
        }
        waiting.keySet().removeAll(left.keySet());
        int room = ConnectionKeeper.MOST_CONNECTIONS - (int) connections().count();
        List<Entry> found = kernel.list(left.keySet(), room);
        boolean truncated = found.size() == room;
        if (found.isEmpty() && !truncated) {
            return;
        }
        Set<InetAddress> local = kernel.localAddresses();
        Map<InetAddress, List<Entry>> byAddress = found.stream()
                .collect(Collectors.groupingBy(each -> each.connection().local()));
        left.forEach((ip, address) -> {
            if (!local.contains(ip) && (truncated || byAddress.containsKey(ip))) {
                waiting.put(ip, new Leftover(address, byAddress.getOrDefault(ip, List.of()), truncated));
            }
        });
    }

    /** An address that is bound again under the same grant has not been elsewhere. */
    void bound(ServedAddress address) {
        Leftover leftover = waiting.get(address.ip());
        if (leftover != null && leftover.address().grant() == address.grant()) {
            waiting.remove(address.ip());
        }
    }

    boolean has(InetAddress ip) {
        return waiting.containsKey(ip);
    }

    /** The addresses whose fate is not known yet. */
    List<Released> undecided() {
        return waiting.values().stream().map(Leftover::released).toList();
    }

    Stream<Connection> connections() {
        return waiting.values().stream()
                .flatMap(each -> each.entries().stream())
                .map(Entry::connection);
    }

    /**
     * Acts on a voter's answer.
     *
     * @param held whether this node holds the address again
     * @param ending is given the connections before they are ended here
     */
    void decide(Location location, boolean held, Consumer<List<Connection>> ending) {
        InetAddress ip = location.address().ip();
        Leftover leftover = waiting.get(ip);
        if (leftover == null
                || !leftover.released().equals(location.address())
                || (location.fate() == Fate.RETURNED && !held)) {
            return;
        }
        waiting.remove(ip);
        if (location.fate() == Fate.RETURNED || !policies.apply(ip).resets()) {
            return;
        }
        ending.accept(leftover.entries().stream().map(Entry::connection).toList());
        try {
            end(leftover, location.fate());
        } catch (IOException e) {
            failures.accept(e);
        }
    }

    private void end(Leftover leftover, Fate fate) throws IOException {
        InetAddress ip = leftover.address().ip();
        List<Entry> entries = new ArrayList<>(leftover.entries());
        if (entries.stream().anyMatch(Translated.class::isInstance)
                && (policies.apply(ip).service() || kernel.proxiedAddresses().contains(ip))) {
            // Clients on this node still reach their Pods, and cannot be told from the others.
            entries.removeIf(Translated.class::isInstance);
        }
        Set<InetAddress> local = kernel.localAddresses();
        List<Connection> backends =
                only(Translated.class, entries).map(Translated::backend).toList();
        List<Connection> toReset = new ArrayList<>(clientsToReset(leftover.address(), entries, fate));
        toReset.addAll(backends);
        toReset.removeIf(each -> local.contains(each.remote()) || each.remote().equals(ip));
        try {
            kernel.destroy(only(Socket.class, entries).toList());
            destroyRedirected(backends, local);
            if (leftover.truncated()) {
                sweep(ip);
            }
        } finally {
            reset(ip, toReset, 0);
        }
        if (!entries.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("address", IpText.of(ip))
                    .addKeyValue("connections", entries.size())
                    .addKeyValue("reason", fate == Fate.MOVED ? "the VIP has moved" : "the address was deleted")
                    .log("closed connections");
        }
    }

    /** A successor may have no route to clients on this machine's other interfaces, such as its containers. */
    private List<Connection> clientsToReset(ServedAddress address, List<Entry> entries, Fate fate) throws IOException {
        Stream<Connection> all = entries.stream().map(Entry::connection);
        if (fate == Fate.DELETED) {
            return all.toList();
        }
        Set<InetAddress> clients =
                entries.stream().map(entry -> entry.connection().remote()).collect(Collectors.toSet());
        Set<InetAddress> behind = kernel
                .neighbors(
                        each -> address.interfaceIndex() != 0
                                && each.interfaceIndex() != address.interfaceIndex()
                                && clients.contains(each.ip()),
                        Integer.MAX_VALUE)
                .stream()
                .map(NeighborEntry::ip)
                .collect(Collectors.toSet());
        return all.filter(each -> behind.contains(each.remote())).toList();
    }

    /** Aborts the sockets of connections that were translated to another address of this machine. */
    private void destroyRedirected(List<Connection> backends, Set<InetAddress> local) throws IOException {
        Set<Connection> redirected = new HashSet<>();
        backends.stream()
                .filter(each -> local.contains(each.remote()))
                .forEach(each -> redirected.add(each.reversed()));
        if (!redirected.isEmpty()) {
            Set<InetAddress> ips = redirected.stream().map(Connection::local).collect(Collectors.toSet());
            kernel.destroy(only(Socket.class, kernel.list(ips, ConnectionKeeper.MOST_CONNECTIONS))
                    .filter(each -> redirected.contains(each.connection()))
                    .toList());
        }
    }

    /** Aborts the sockets for which the list had no room. */
    private void sweep(InetAddress ip) throws IOException {
        for (int i = 0; i < MOST_SWEEPS; i++) {
            List<Socket> more = only(Socket.class, kernel.list(Set.of(ip), ConnectionKeeper.MOST_CONNECTIONS))
                    .toList();
            if (more.isEmpty() || kernel.localAddresses().contains(ip)) {
                return;
            }
            kernel.destroy(more);
        }
    }

    private void reset(InetAddress ip, List<Connection> connections, int attempt) {
        if (connections.isEmpty()) {
            return;
        }
        List<Connection> silent = attemptReset(ip, connections, attempt);
        if (attempt < RETRIES.size()) {
            loop.after(RETRIES.get(attempt), () -> reset(ip, silent, attempt + 1));
        }
    }

    /** @return the connections that remain to be reset */
    private List<Connection> attemptReset(InetAddress ip, List<Connection> connections, int attempt) {
        try {
            // Once the address is back, a client may have connected again from the same port.
            return attempt > 0 && kernel.localAddresses().contains(ip) ? List.of() : kernel.reset(connections, attempt);
        } catch (IOException e) {
            failures.accept(e);
            return connections;
        }
    }

    private static <T extends Entry> Stream<T> only(Class<T> kind, List<Entry> entries) {
        return entries.stream().filter(kind::isInstance).map(kind::cast);
    }
}
