package dev.quorumvip.agent.linux.connection;

import dev.quorumvip.agent.linux.netlink.NeighborTable;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.serving.connection.ConnectionTable.NeighborEntry;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Resets the remote ends of connections whose sequence numbers this machine does not know. A segment outside the window makes
 * the remote end send an ACK, which names the only sequence number at which it accepts a reset (RFC 5961 §3.2).
 */
final class ResetRound {
    private static final Duration PATIENCE = Duration.ofMillis(50);
    private static final int TOGETHER = 64;

    /** Other traffic from the same addresses may never pause. */
    private static final int MOST_READ = 10_000;

    private final RawSocket tap;
    private final RawSocket routed;
    private final Map<InetAddress, NeighborEntry> neighbors = new HashMap<>();
    private final Set<Connection> silent;

    private ResetRound(RawSocket tap, RawSocket routed, List<Connection> connections) throws IOException {
        this.tap = tap;
        this.routed = routed;
        this.silent = new LinkedHashSet<>(connections);
        Set<InetAddress> remotes = remotes(connections);
        NeighborTable.resolved(each -> remotes.contains(each.ip()), Integer.MAX_VALUE)
                .forEach(each -> neighbors.put(each.ip(), each));
    }

    /**
     * @param connections at least one, all of one family
     * @param flags of the segment that asks for the ACK
     * @return those that did not answer
     */
    static List<Connection> run(List<Connection> connections, int flags) throws IOException {
        try (RawSocket tap = RawSocket.tapping(remotes(connections), PATIENCE);
                RawSocket routed = RawSocket.routed(connections.getFirst().remote())) {
            ResetRound round = new ResetRound(tap, routed, connections);
            for (int from = 0; from < connections.size(); from += TOGETHER) {
                int to = Math.min(connections.size(), from + TOGETHER);
                connections.subList(from, to).forEach(each -> round.send(new TcpSegment(each, flags, 0, 0)));
                round.answer(to == connections.size());
            }
            return List.copyOf(round.silent);
        }
    }

    private static Set<InetAddress> remotes(List<Connection> connections) {
        return connections.stream().map(Connection::remote).collect(Collectors.toSet());
    }

    /** Answers what has arrived, however late this thread is, and waits for the rest only until the deadline. */
    private void answer(boolean wait) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        for (int read = 0; !silent.isEmpty() && read < MOST_READ; read++) {
            Optional<byte[]> packet = tap.receive(wait && System.nanoTime() - deadline < 0);
            if (packet.isEmpty()) {
                return;
            }
            try {
                answer(TcpSegment.parse(packet.get()));
            } catch (PacketFormatException e) {
                // A fragment, for example.
            }
        }
    }

    private void answer(TcpSegment received) {
        Connection connection = received.connection().reversed();
        if (received.has(TcpSegment.RST)) {
            silent.remove(connection);
        } else if (received.has(TcpSegment.ACK) && !received.has(TcpSegment.SYN) && silent.remove(connection)) {
            send(new TcpSegment(connection, TcpSegment.RST, received.acknowledged(), 0));
        }
    }

    /** A neighbor gets the segment directly: netfilter would drop it if its source is a fenced address. */
    private void send(TcpSegment segment) {
        NeighborEntry neighbor = neighbors.get(segment.connection().remote());
        if (neighbor == null) {
            routed.route(segment, 0);
        } else {
            tap.sendTo(segment, neighbor.interfaceIndex(), neighbor.mac());
        }
    }
}
