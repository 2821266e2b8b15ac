package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.check.ListeningCheck.Protocol;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks the kernel which sockets of this network namespace listen on a port, with sock_diag(7). Needs no privilege. Any
 * thread may call it.
 */
public final class ListeningSockets implements AutoCloseable {
    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int IPPROTO_TCP = 6;
    private static final int IPPROTO_UDP = 17;
    private static final int TCP_LISTEN = 10;

    /** The state of a UDP socket that is bound and not connected. */
    private static final int TCP_CLOSE = 7;

    /** What follows the two ports in {@code struct inet_diag_sockid}, in 32-bit words. */
    private static final int REST_OF_ID = 11;

    private static final String REQUEST = "list listening sockets";

    private @Nullable NetlinkSocket socket;

    /** The addresses to which the port's listening sockets are bound, IPv4 first. */
    public synchronized List<InetAddress> on(int port, Protocol protocol) throws IOException {
        if (socket == null) {
            socket = NetlinkSocket.forRequests(NetlinkSocket.Family.SOCK_DIAG, Duration.ofSeconds(1));
        }
        try {
            List<InetAddress> bound = new ArrayList<>();
            for (int family : new int[] {AF_INET, AF_INET6}) {
                socket.send(request(family, port, protocol), REQUEST);
                read(socket, bound);
            }
            return bound;
        } catch (IOException | PacketFormatException e) {
            // The rest of the answer must not be read as the next one.
            close();
            throw new IOException(e.getMessage(), e);
        }
    }

    /** {@code struct inet_diag_req_v2}. The kernel filters by state and port, so connections cost nothing. */
    private static byte[] request(int family, int port, Protocol protocol) {
        boolean tcp = protocol == Protocol.TCP;
        NetlinkWriter request = new NetlinkWriter(SOCK_DIAG_BY_FAMILY, Netlink.NLM_F_REQUEST | Netlink.NLM_F_DUMP)
                .u8(family)
                .u8(tcp ? IPPROTO_TCP : IPPROTO_UDP)
                .u16(0) // no extensions, and padding
                .u32(1 << (tcp ? TCP_LISTEN : TCP_CLOSE))
                .u8(port >> 8) // idiag_sport, big endian
                .u8(port & 0xff)
                .u16(0); // idiag_dport
        for (int i = 0; i < REST_OF_ID; i++) {
            request.u32(0);
        }
        return request.toBytes(1);
    }

    private static void read(NetlinkSocket socket, List<InetAddress> bound) throws IOException, PacketFormatException {
        while (true) {
            for (NetlinkMessage message : NetlinkMessage.parseAll(socket.receive(REQUEST))) {
                if (message.type() != SOCK_DIAG_BY_FAMILY) {
                    // NLMSG_DONE and NLMSG_ERROR both begin with the error number.
                    int errno = -message.payload().i32("error");
                    if (errno != 0) {
                        throw new NetlinkException(errno, REQUEST + " (needs the modules tcp_diag and udp_diag)");
                    }
                    return;
                }
                bound.add(localAddress(message.payload()));
            }
        }
    }

    /** Reads {@code struct inet_diag_msg}. An IPv4-mapped address becomes an IPv4 address. */
    private static InetAddress localAddress(PacketReader in) throws IOException, PacketFormatException {
        int family = in.u8("idiag_family");
        in.bytes(3 + 2 * Short.BYTES, "state, timer and ports");
        return InetAddress.getByAddress(Arrays.copyOf(in.bytes(16, "idiag_src"), family == AF_INET ? 4 : 16));
    }

    @Override
    public synchronized void close() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
