package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.protocol.Clients.Connection;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A kernel that records what it was asked to do. */
public final class SimulatedConnectionTable implements ConnectionTable {
    public final Set<Entry> entries = new LinkedHashSet<>();
    public final List<NeighborEntry> neighbors = new ArrayList<>();
    public final Set<InetAddress> local = new HashSet<>();
    public final Set<Connection> tickled = new HashSet<>();
    public final Set<Connection> reset = new HashSet<>();

    /** Whether the remote ends answer an attempt to reset them. */
    boolean reachable = true;

    boolean outOfSockets;
    int resetAttempts;

    @Override
    public long activity() {
        return entries.size();
    }

    @Override
    public long cpuNanos() {
        return 0;
    }

    @Override
    public List<Entry> list(Set<InetAddress> ips, int limit) {
        return entries.stream()
                .filter(each -> ips.contains(each.connection().local()))
                .limit(limit)
                .toList();
    }

    @Override
    public List<NeighborEntry> neighbors(Predicate<NeighborEntry> wanted, int limit) {
        return neighbors.stream().filter(wanted).limit(limit).toList();
    }

    @Override
    public void forgetNeighbors(Set<InetAddress> ips) {
        neighbors.removeIf(each -> ips.contains(each.ip()));
    }

    @Override
    public Set<InetAddress> localAddresses() {
        return local;
    }

    @Override
    public Set<InetAddress> proxiedAddresses() {
        return Set.of();
    }

    @Override
    public void destroy(Collection<Socket> sockets) {
        sockets.forEach(entries::remove);
    }

    @Override
    public void tickle(List<Connection> connections, int interfaceIndex, int attempt) {
        tickled.addAll(connections);
    }

    @Override
    public List<Connection> reset(List<Connection> connections, int attempt) throws IOException {
        resetAttempts++;
        if (outOfSockets) {
            throw new IOException("Too many open files");
        }
        if (!reachable) {
            return connections;
        }
        reset.addAll(connections);
        return List.of();
    }
}
