package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    private static final int ID_LENGTH = 48;
    private static final int ADDRESS_LENGTH = 16;

    /** ESTABLISHED, FIN_WAIT1, FIN_WAIT2, CLOSE_WAIT and LAST_ACK: the states in which an end may wait for the other. */
    private static final int STATES = 1 << 1 | 1 << 4 | 1 << 5 | 1 << 8 | 1 << 9;

    /** The timer of a socket of which only the time-wait entry is left. */
    private static final int TIME_WAIT_TIMER = 3;

    /** The kernel compares each socket with each address. More addresses are looked up here. */
    private static final int MOST_FILTERED = 64;

    private static final int ESTALE = 116;
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final String LIST = "list TCP sockets";

    private TcpSockets() {}

    /** Up to {@code limit} sockets with one of these local addresses. IPv4-mapped addresses count as IPv4. */
    public static List<Socket> list(Set<InetAddress> ips, int limit) throws NetlinkException {
        List<Socket> found = new ArrayList<>();
        Map<InetAddress, InetAddress> shared = new HashMap<>();
        try (NetlinkSocket socket = NetlinkSocket.forRequests(NetlinkSocket.Family.SOCK_DIAG, ANSWER_TIMEOUT)) {
            socket.send(request(ips).toBytes(1), LIST);
            while (true) {
                for (NetlinkMessage message : NetlinkMessage.parseAll(socket.receive(LIST))) {
                    if (message.type() == Netlink.NLMSG_ERROR || message.type() == Netlink.NLMSG_DONE) {
                        int errno = -message.payload().i32("error");
                        if (errno > 0) {
                            throw new NetlinkException(errno, LIST, "the kernel needs CONFIG_INET_DIAG");
                        }
                        return found;
                    }
                    if (found.size() >= limit) {
                        return found;
                    }
                    parse(message.payload(), ips, shared).ifPresent(found::add);
                }
            }
        } catch (PacketFormatException | UnknownHostException e) {
            throw new NetlinkException(LIST, e);
        }
    }

    /** Aborts sockets, whose programs get ECONNABORTED. Needs CAP_NET_ADMIN. Those that are gone are no error. */
    public static void destroy(Collection<Socket> sockets) throws IOException {
        if (sockets.isEmpty()) {
            return;
        }
        try (RtnlChannel channel =
                new RtnlChannel(NetlinkSocket.forRequests(NetlinkSocket.Family.SOCK_DIAG, ANSWER_TIMEOUT))) {
            List<RtnlChannel.Change> changes = sockets.stream()
                    .<RtnlChannel.Change>map(socket -> flags -> destruction(socket, flags))
                    .toList();
            for (NetlinkException refusal :
                    channel.changeAll(changes, number -> "abort a TCP socket").values()) {
                if (refusal.errno() == Errno.EOPNOTSUPP) {
                    throw new IOException(
                            "cannot abort TCP sockets: the kernel needs CONFIG_INET_DIAG_DESTROY", refusal);
                }
                if (refusal.errno() != Errno.ENOENT && refusal.errno() != ESTALE) {
                    throw refusal;
                }
            }
        }
    }

    /** {@code struct inet_diag_req}. Unlike its successor, it lists both families in one pass over the kernel's table. */
    private static NetlinkWriter request(Set<InetAddress> ips) {
        NetlinkWriter request = NetlinkWriter.dump(TCPDIAG_GETSOCK)
                .u32(0) // any family, no extensions
                .bytes(new byte[ID_LENGTH])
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
            out.put((byte) family(ip)).put((byte) (address.length * Byte.SIZE)).putShort((short) 0);
            out.putInt(-1).put(address); // any port
            int toEnd = out.remaining();
            if (toEnd > 0) {
                out.put((byte) INET_DIAG_BC_JMP).put((byte) OPERATION_LENGTH).putShort((short) toEnd);
            }
        }
        return out.array();
    }

    /** Reads {@code struct inet_diag_msg}. */
    private static Optional<Socket> parse(PacketReader in, Set<InetAddress> ips, Map<InetAddress, InetAddress> shared)
            throws PacketFormatException, UnknownHostException {
        int length = in.u8("idiag_family") == Libc.AF_INET ? Integer.BYTES : ADDRESS_LENGTH;
        in.u8("idiag_state");
        int timer = in.u8("idiag_timer");
        in.u8("idiag_retrans");
        int localPort = in.u8("idiag_sport") << Byte.SIZE | in.u8("idiag_sport");
        int remotePort = in.u8("idiag_dport") << Byte.SIZE | in.u8("idiag_dport");
        InetAddress local = address(in, length);
        if (timer == TIME_WAIT_TIMER || !ips.contains(local)) {
            return Optional.empty();
        }
        InetAddress remote = address(in, length);
        Connection connection = new Connection(
                shared.computeIfAbsent(local, first -> first),
                localPort,
                shared.computeIfAbsent(remote, first -> first),
                remotePort);
        int interfaceIndex = in.i32("idiag_if");
        long cookie = in.u32("idiag_cookie") | in.u32("idiag_cookie") << Integer.SIZE;
        return Optional.of(new Socket(connection, interfaceIndex, cookie));
    }

    private static InetAddress address(PacketReader in, int length) throws PacketFormatException, UnknownHostException {
        InetAddress ip = InetAddress.getByAddress(in.bytes(length, "address"));
        in.skipPadding(ADDRESS_LENGTH - length);
        return ip;
    }

    /** {@code struct inet_diag_req_v2}. Without the cookie, the kernel would abort the listener if the socket is gone. */
    private static NetlinkWriter destruction(Socket socket, int flags) {
        Connection connection = socket.connection();
        return new NetlinkWriter(SOCK_DESTROY, flags)
                .u8(family(connection.local()))
                .u8(Libc.IPPROTO_TCP)
                .u16(0)
                .u32(STATES)
                .bytes(ByteBuffer.allocate(2 * Short.BYTES + 2 * ADDRESS_LENGTH)
                        .putShort((short) connection.localPort())
                        .putShort((short) connection.remotePort())
                        .put(Arrays.copyOf(connection.local().getAddress(), ADDRESS_LENGTH))
                        .put(Arrays.copyOf(connection.remote().getAddress(), ADDRESS_LENGTH))
                        .array())
                .u32(socket.interfaceIndex())
                .u32(socket.cookie())
                .u32(socket.cookie() >>> Integer.SIZE);
    }

    private static int family(InetAddress ip) {
        return ip instanceof Inet4Address ? Libc.AF_INET : Libc.AF_INET6;
    }
}
