package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;

/** Asks the kernel which user owns a TCP connection of this machine, with sock_diag(7). Needs no privilege. */
public final class SocketOwners {
    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_LISTEN = 10;
    private static final long ALL_BITS = 0xffff_ffffL;

    /** The size of {@code struct inet_diag_sockid}. */
    private static final int ID_LENGTH = 48;

    private static final String REQUEST = "find the owner of a connection";

    private SocketOwners() {}

    /** The uid of the open socket that connects {@code client} to {@code server}; empty if this machine has none. */
    public static OptionalLong of(InetSocketAddress client, InetSocketAddress server) throws IOException {
        NetlinkWriter request = new NetlinkWriter(SOCK_DIAG_BY_FAMILY, Netlink.NLM_F_REQUEST)
                .u8(client.getAddress() instanceof Inet4Address ? AF_INET : AF_INET6)
                .u8(IPPROTO_TCP)
                .u16(0) // no extensions, and padding
                .u32(ALL_BITS); // any state
        ByteBuffer id = id(client, server);
        while (id.hasRemaining()) {
            request.u8(id.get() & 0xff);
        }
        try (NetlinkSocket socket = NetlinkSocket.forRequests(NetlinkSocket.Family.SOCK_DIAG, Duration.ofSeconds(1))) {
            socket.send(request.toBytes(1), REQUEST);
            NetlinkMessage answer =
                    NetlinkMessage.parseAll(socket.receive(REQUEST)).getFirst();
            return answer.type() == SOCK_DIAG_BY_FAMILY ? owner(answer.payload()) : OptionalLong.empty();
        } catch (PacketFormatException e) {
            throw new IOException("cannot " + REQUEST + ": " + e.getMessage(), e);
        }
    }

    private static ByteBuffer id(InetSocketAddress client, InetSocketAddress server) {
        return ByteBuffer.allocate(ID_LENGTH)
                .putShort((short) client.getPort())
                .putShort((short) server.getPort())
                .put(Arrays.copyOf(client.getAddress().getAddress(), 16))
                .put(Arrays.copyOf(server.getAddress().getAddress(), 16))
                .putInt(0) // any interface
                .putLong(-1) // INET_DIAG_NOCOOKIE
                .flip();
    }

    /** Reads {@code struct inet_diag_msg}. */
    private static OptionalLong owner(PacketReader in) throws PacketFormatException {
        in.u8("idiag_family");
        int state = in.u8("idiag_state");
        in.bytes(2 + ID_LENGTH + 3 * Integer.BYTES, "timer, id and queues");
        long uid = in.u32("idiag_uid");
        // The kernel falls back to a listener on the client's port. A closed socket has no inode, and may report uid 0.
        return state == TCP_LISTEN || in.u32("idiag_inode") == 0 ? OptionalLong.empty() : OptionalLong.of(uid);
    }
}
