package dev.quorumvip.agent.model.protocol;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;

/** The clients of VIPs, as a holder knows them. */
public record Clients(List<Connection> connections, List<Neighbor> neighbors) {
    public Clients {
        connections = List.copyOf(connections);
        neighbors = List.copyOf(neighbors);
    }

    /** A TCP connection, as its local end sees it. */
    public record Connection(InetAddress local, int localPort, InetAddress remote, int remotePort) {
        /** The same connection, as its remote end sees it. */
        public Connection reversed() {
            return new Connection(remote, remotePort, local, localPort);
        }
    }

    /** A machine on the segment of {@code vip}, which may have cached the holder's MAC address for it. */
    public record Neighbor(InetAddress vip, InetAddress ip, MacAddress mac) {}

    /** The clients of these addresses. */
    public Clients of(Set<InetAddress> vips) {
        return new Clients(
                connections.stream().filter(each -> vips.contains(each.local())).toList(),
                neighbors.stream().filter(each -> vips.contains(each.vip())).toList());
    }
}
