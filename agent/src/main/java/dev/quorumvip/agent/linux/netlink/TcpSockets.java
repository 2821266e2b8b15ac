package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists and aborts connected TCP sockets with sock_diag(7), in the network namespace of the calling thread. */
public final class TcpSockets {
    // linux/sock_diag.h and linux/inet_diag.h
    private static final int TCPDIAG_GETSOCK = 18;
    private static final int SOCK_DESTROY = 21;
    private static final int INET_DIAG_REQ_BYTECODE = 1;
    private static final int INET_DIAG_BC_JMP = 1;
    private static final int INET_DIAG_BC_S_COND = 7;
    private static final int OPERATION_LENGTH = 4;
    private static final int CONDITION_LENGTH = 8;

    /** ESTABLISHED, FIN_WAIT1, FIN_WAIT2, CLOSE_WAIT and LAST_ACK: the states in which an end may wait for the other. */
    private static final int STATES = 1 << 1 | 1 << 4 | 1 << 5 | 1 << 8 | 1 << 9;

    /** The timer of a socket of which only the time-wait entry is left. */
    private static final int TIME_WAIT_TIMER = 3;

    /** The kernel compares each socket with each address. More addresses are looked up here. */
    private static final int MOST_FILTERED = 64;

    private TcpSockets() {}

    /** Up to {@code limit} sockets with one of these local addresses. IPv4-mapped addresses count as IPv4. */
    public static List<Socket> list(Set<InetAddress> ips, int limit) throws NetlinkException {
        List<Socket> found = new ArrayList<>();
        SharedAddresses shared = new SharedAddresses();
        try (NetlinkChannel channel = DiagSocket.channel()) {
            var unused = channel.read(request(ips), "list TCP sockets (the kernel needs CONFIG_INET_DIAG)", payload -> {
                DiagSocket socket = DiagSocket.parse(payload);
                Socket id = socket.id();
                if (found.size() < limit
                        && socket.timer() != TIME_WAIT_TIMER
                        && ips.contains(id.connection().local())) {
                    found.add(new Socket(shared.of(id.connection()), id.interfaceIndex(), id.cookie()));
                }
                return found.size() < limit;
            });
        }
        return found;
    }

    /** Aborts sockets, whose programs get ECONNABORTED. Needs CAP_NET_ADMIN. Those that are gone are no error. */
    public static void destroy(Collection<Socket> sockets) throws IOException {
        if (sockets.isEmpty()) {
            return;
        }
        try (NetlinkChannel channel = DiagSocket.channel()) {
            // Without the cookie in its id, the kernel would abort the listener if a socket is gone.
            List<NetlinkChannel.Change> changes = sockets.stream()
                    .<NetlinkChannel.Change>map(socket -> flags -> DiagSocket.about(socket, SOCK_DESTROY, flags))
                    .toList();
            for (NetlinkException refusal :
                    channel.changeAll(changes, number -> "abort a TCP socket").values()) {
                if (refusal.errno() == Errno.EOPNOTSUPP) {
                    throw new IOException(
                            "cannot abort TCP sockets: the kernel needs CONFIG_INET_DIAG_DESTROY", refusal);
                }
                if (!DiagSocket.isGone(refusal)) {
                    throw refusal;
                }
            }
        }
    }

    /** {@code struct inet_diag_req}. Unlike its successor, it lists both families in one pass over the kernel's table. */
    private static NetlinkWriter request(Set<InetAddress> ips) {
        NetlinkWriter request = NetlinkWriter.dump(TCPDIAG_GETSOCK)
                .u32(0) // any family, no extensions
                .bytes(new byte[DiagSocket.ID_LENGTH])
                .u32(STATES)
                .u32(0);
        return ips.isEmpty() || ips.size() > MOST_FILTERED
                ? request
                : request.attribute(INET_DIAG_REQ_BYTECODE, filter(ips));
    }

    /** A program that accepts a socket by reaching its end, and rejects it by jumping past it. */
    private static byte[] filter(Set<InetAddress> ips) {
        int length = ips.stream()
                        .mapToInt(ip -> 2 * OPERATION_LENGTH + CONDITION_LENGTH + ip.getAddress().length)
                        .sum()
                - OPERATION_LENGTH;
        ByteBuffer out = ByteBuffer.allocate(length).order(ByteOrder.nativeOrder());
        for (InetAddress ip : ips) {
            byte[] address = ip.getAddress();
            int step = OPERATION_LENGTH + CONDITION_LENGTH + address.length;
            out.put((byte) INET_DIAG_BC_S_COND).put((byte) step).putShort((short) (step + OPERATION_LENGTH));
            out.put((byte) Rtnetlink.family(ip))
                    .put((byte) (address.length * Byte.SIZE))
                    .putShort((short) 0);
            out.putInt(-1).put(address); // any port
            int toEnd = out.remaining();
            if (toEnd > 0) {
                out.put((byte) INET_DIAG_BC_JMP).put((byte) OPERATION_LENGTH).putShort((short) toEnd);
            }
        }
        return out.array();
    }

    /** Makes equal addresses one object, which saves most of the memory of a long list of connections. */
    public static final class SharedAddresses {
        private final Map<InetAddress, InetAddress> known = new HashMap<>();

        public Connection of(Connection connection) {
            return new Connection(
                    known.computeIfAbsent(connection.local(), first -> first),
                    connection.localPort(),
                    known.computeIfAbsent(connection.remote(), first -> first),
                    connection.remotePort());
        }
    }
}
