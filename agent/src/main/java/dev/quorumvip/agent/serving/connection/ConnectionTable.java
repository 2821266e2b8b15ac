package dev.quorumvip.agent.serving.connection;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The TCP connections and the neighbors of this machine. Its methods may take long. Not safe for use by several threads. */
public interface ConnectionTable {
    /** A connection to an address of this machine. */
    sealed interface Entry {
        Connection connection();
    }

    /** @param cookie tells the socket from a later one with the same addresses and ports */
    record Socket(Connection connection, int interfaceIndex, long cookie) implements Entry {}

    /** @param backend the connection after DNAT. Its remote end is the server */
    record Translated(Connection connection, Connection backend) implements Entry {}

    /** A resolved entry of the neighbor table. */
    record NeighborEntry(int interfaceIndex, InetAddress ip, MacAddress mac) {}

    /** A number that is cheap to read, and usually changes when a connection is opened or closed. */
    long activity();

    /** The CPU time of the calling thread. */
    long cpuNanos();

    /** Up to {@code limit} connections that end at these addresses, or were translated from them. */
    List<Entry> list(Set<InetAddress> ips, int limit) throws IOException;

    /** Up to {@code limit} of the wanted neighbors. */
    List<NeighborEntry> neighbors(Predicate<NeighborEntry> wanted, int limit) throws IOException;

    /** Deletes the neighbor entries that the kernel has learned for these addresses. */
    void forgetNeighbors(Set<InetAddress> ips) throws IOException;

    /** The addresses on all interfaces. */
    Set<InetAddress> localAddresses() throws IOException;

    /** The addresses that kube-proxy translates here, whichever node holds them. */
    Set<InetAddress> proxiedAddresses() throws IOException;

    /** Aborts sockets. Those that are gone are no error. */
    void destroy(Collection<Socket> sockets) throws IOException;

    /**
     * Makes the remote ends send an ACK. If this machine has no such connection, its kernel answers with a reset; otherwise
     * nothing happens. The segments pass the fence.
     *
     * @param connections all with the same local address, which has to be on the interface
     * @param attempt counted from 0; attempts differ, because no kind of segment passes every firewall
     */
    void tickle(List<Connection> connections, int interfaceIndex, int attempt) throws IOException;

    /**
     * Resets the remote ends in the name of local ends that are not on this machine. That works only if their packets
     * still come here.
     *
     * @return those that did not answer
     */
    List<Connection> reset(List<Connection> connections, int attempt) throws IOException;
}
