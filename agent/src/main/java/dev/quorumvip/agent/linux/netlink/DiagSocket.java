package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.protocol.Clients.Connection;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A socket as sock_diag(7) reports it: {@code struct inet_diag_msg} of linux/inet_diag.h.
 *
 * @param id IPv4-mapped addresses are IPv4 addresses here. The kernel finds the socket by either form
 * @param unacknowledged the bytes in the send queue of a connected TCP socket
 * @param attributes can be read only once
 */
record DiagSocket(int state, int timer, Socket id, long unacknowledged, long uid, long inode, PacketReader attributes) {
    // net/tcp_states.h
    static final int TCP_ESTABLISHED = 1;
    static final int TCP_CLOSE = 7;
    static final int TCP_LISTEN = 10;

    /** The size of {@code struct inet_diag_sockid}. */
    static final int ID_LENGTH = 48;

    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int INET_DIAG_INFO = 2;
    private static final int ADDRESS_LENGTH = 16;
    private static final int BYTES_ACKED_AT = 120; // in struct tcp_info, before tcpi_bytes_received

    static NetlinkChannel channel() throws NetlinkException {
        return NetlinkChannel.open(NetlinkSocket.Family.SOCK_DIAG);
    }

    /** The sockets in one state, IPv4 first. The kernel does the filtering. Port 0 matches any port. */
    static List<DiagSocket> find(
            NetlinkChannel channel, String what, int protocol, int state, int localPort, int remotePort)
            throws NetlinkException {
        List<DiagSocket> found = new ArrayList<>();
        for (int family : new int[] {Rtnetlink.AF_INET, Rtnetlink.AF_INET6}) {
            ByteBuffer id =
                    ByteBuffer.allocate(ID_LENGTH).putShort((short) localPort).putShort((short) remotePort);
            NetlinkWriter request = request(NetlinkWriter.dump(SOCK_DIAG_BY_FAMILY), family, protocol, 1L << state);
            found.addAll(channel.exchange(request.bytes(id.array()), what, DiagSocket::parse));
        }
        return found;
    }

    /** Looks one TCP socket up, which takes the same time however many the machine has. The result may be a listener. */
    static Optional<DiagSocket> lookUp(NetlinkChannel channel, String what, Socket id) throws NetlinkException {
        NetlinkWriter request = about(id, SOCK_DIAG_BY_FAMILY, Netlink.NLM_F_REQUEST | Netlink.NLM_F_ACK);
        try {
            return channel.exchange(request, what, DiagSocket::parse).stream().findFirst();
        } catch (NetlinkException e) {
            if (isGone(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    static boolean isGone(NetlinkException refusal) {
        return refusal.errno() == Errno.ENOENT || refusal.errno() == Errno.ESTALE;
    }

    /** A request about one TCP socket, in any state. */
    static NetlinkWriter about(Socket id, int type, int flags) {
        Connection connection = id.connection();
        return request(new NetlinkWriter(type, flags), Rtnetlink.family(connection.local()), Libc.IPPROTO_TCP, -1)
                .bytes(ByteBuffer.allocate(2 * Short.BYTES)
                        .putShort((short) connection.localPort())
                        .putShort((short) connection.remotePort())
                        .array())
                .bytes(Arrays.copyOf(connection.local().getAddress(), ADDRESS_LENGTH))
                .bytes(Arrays.copyOf(connection.remote().getAddress(), ADDRESS_LENGTH))
                .bytes(Netlink.words(id.interfaceIndex(), id.cookie(), id.cookie() >>> Integer.SIZE));
    }

    /** {@code struct inet_diag_req_v2} up to the socket's id. It asks for {@code struct tcp_info} too. */
    private static NetlinkWriter request(NetlinkWriter out, int family, int protocol, long states) {
        return out.u8(family).u8(protocol).u8(1 << (INET_DIAG_INFO - 1)).u8(0).u32(states);
    }

    static DiagSocket parse(PacketReader in) throws PacketFormatException {
        int length = in.u8("idiag_family") == Rtnetlink.AF_INET ? Integer.BYTES : ADDRESS_LENGTH;
        int state = in.u8("idiag_state");
        int timer = in.u8("idiag_timer");
        in.u8("idiag_retrans");
        ByteBuffer ports = ByteBuffer.wrap(in.bytes(2 * Short.BYTES, "idiag_sport and idiag_dport"));
        Connection connection =
                new Connection(address(in, length), ports.getChar(), address(in, length), ports.getChar());
        int interfaceIndex = in.i32("idiag_if");
        long cookie = in.u32("idiag_cookie") | in.u32("idiag_cookie") << Integer.SIZE;
        in.bytes(2 * Integer.BYTES, "idiag_expires and idiag_rqueue");
        Socket id = new Socket(connection, interfaceIndex, cookie);
        return new DiagSocket(state, timer, id, in.u32("idiag_wqueue"), in.u32("idiag_uid"), in.u32("idiag_inode"), in);
    }

    private static InetAddress address(PacketReader in, int length) throws PacketFormatException {
        try {
            return InetAddress.getByAddress(Arrays.copyOf(in.bytes(ADDRESS_LENGTH, "address"), length));
        } catch (UnknownHostException e) {
            throw new AssertionError("an address has 4 or 16 octets", e);
        }
    }

    /**
     * The bytes of a TCP connection.
     *
     * @param outstanding whether more wait for an acknowledgment
     */
    record Traffic(long acknowledged, long received, boolean outstanding) {}

    /** Empty if the kernel does not report it. Call it only once. */
    Optional<Traffic> traffic() throws PacketFormatException {
        PacketReader info = NetlinkMessage.attributes(attributes).get(INET_DIAG_INFO);
        if (info == null) {
            return Optional.empty();
        }
        ByteBuffer counters = ByteBuffer.wrap(info.bytes(BYTES_ACKED_AT + 2 * Long.BYTES, "tcp_info"))
                .order(ByteOrder.nativeOrder())
                .position(BYTES_ACKED_AT);
        return Optional.of(new Traffic(counters.getLong(), counters.getLong(), unacknowledged > 0));
    }
}
