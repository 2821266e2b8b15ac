package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Errno;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.route.BgpSessions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds BGP sessions among the kernel's TCP connections, with sock_diag(7). So it works with every daemon and needs no access to
 * it. A daemon closes the connection when its session ends.
 */
public final class DiagBgpSessions implements BgpSessions, AutoCloseable {
    /** RFC 4271 §8.2.1. */
    private static final short BGP_PORT = 179;

    /** The shortest OPEN and a KEEPALIVE, RFC 4271 §4.2 and §4.4. The kernel also accepts connections for a daemon that hangs. */
    private static final int HANDSHAKE_BYTES = 29 + 19;

    /** A session that one side refuses is closed within this time. */
    private static final Duration SETTLE = Duration.ofMillis(200);

    // linux/sock_diag.h, linux/inet_diag.h, linux/tcp.h
    private static final int SOCK_DIAG_BY_FAMILY = 20;
    private static final int IPPROTO_TCP = 6;
    private static final int TCP_ESTABLISHED = 1;
    private static final int INET_DIAG_INFO = 2;
    private static final int ID_LENGTH = 48; // struct inet_diag_sockid
    private static final int PEER_AT = 20; // its idiag_dst
    private static final int BYTES_RECEIVED_AT = 128; // in struct tcp_info

    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("bgp-sessions").daemon().factory());

    private @Nullable RtnlChannel channel;
    private List<Connection> known = List.of();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Connection(int family, byte[] id, InetAddress peer) {}

    @Override
    public CompletableFuture<Set<InetAddress>> established(boolean search) {
        CompletableFuture<Set<InetAddress>> result = new CompletableFuture<>();
        thread.execute(() -> {
            try {
                result.complete(look(search));
            } catch (IOException | InterruptedException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private Set<InetAddress> look(boolean search) throws IOException, InterruptedException {
        List<Connection> up = stillUp(known);
        if (search || up.size() < known.size()) {
            List<Connection> before = up;
            up = search();
            if (up.stream().anyMatch(found -> before.stream().noneMatch(old -> Arrays.equals(old.id, found.id)))) {
                Thread.sleep(SETTLE);
                up = stillUp(up);
            }
        }
        known = up;
        return up.stream().map(Connection::peer).collect(Collectors.toSet());
    }

    /** Looks each one up by its id, which takes the same time however many sockets the machine has. */
    private List<Connection> stillUp(List<Connection> connections) throws NetlinkException {
        List<Connection> up = new ArrayList<>();
        for (Connection each : connections) {
            up.addAll(ask(Netlink.NLM_F_ACK, each.family, each.id));
        }
        return up;
    }

    /** Either side may have connected. */
    private List<Connection> search() throws NetlinkException {
        List<Connection> found = new ArrayList<>();
        for (int family : new int[] {Rtnetlink.AF_INET, Rtnetlink.AF_INET6}) {
            for (int portAt : new int[] {0, Short.BYTES}) {
                found.addAll(ask(
                        Netlink.NLM_F_DUMP,
                        family,
                        ByteBuffer.allocate(ID_LENGTH)
                                .putShort(portAt, BGP_PORT)
                                .array()));
            }
        }
        return found;
    }

    private List<Connection> ask(int flags, int family, byte[] id) throws NetlinkException {
        if (channel == null) {
            channel = new RtnlChannel(NetlinkSocket.forRequests(NetlinkSocket.Family.SOCK_DIAG, Duration.ofSeconds(2)));
        }
        NetlinkWriter request = new NetlinkWriter(SOCK_DIAG_BY_FAMILY, Netlink.NLM_F_REQUEST | flags)
                .u8(family)
                .u8(IPPROTO_TCP)
                .u8(1 << (INET_DIAG_INFO - 1))
                .u8(0) // padding
                .u32(1 << TCP_ESTABLISHED)
                .bytes(id);
        try {
            return channel.exchange(request, "list BGP connections", DiagBgpSessions::session).stream()
                    .flatMap(Optional::stream)
                    .toList();
        } catch (NetlinkException e) {
            if (flags == Netlink.NLM_F_ACK && (e.errno() == Errno.ENOENT || e.errno() == Errno.ESTALE)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Reads {@code struct inet_diag_msg} and its attributes. */
    private static Optional<Connection> session(PacketReader in) throws PacketFormatException {
        int family = in.u8("idiag_family");
        int state = in.u8("idiag_state");
        in.bytes(2, "idiag_timer, idiag_retrans");
        byte[] id = in.bytes(ID_LENGTH, "inet_diag_sockid");
        in.bytes(5 * Integer.BYTES, "idiag_expires to idiag_inode");
        PacketReader info = NetlinkMessage.attributes(in).get(INET_DIAG_INFO);
        if (state != TCP_ESTABLISHED || info == null) {
            return Optional.empty();
        }
        ByteBuffer tcp = ByteBuffer.wrap(info.bytes(BYTES_RECEIVED_AT + Long.BYTES, "tcp_info"));
        if (tcp.order(ByteOrder.nativeOrder()).getLong(BYTES_RECEIVED_AT) < HANDSHAKE_BYTES) {
            return Optional.empty();
        }
        try {
            // This turns the IPv4-mapped peer of an IPv6 socket into an IPv4 address.
            byte[] peer = Arrays.copyOfRange(id, PEER_AT, PEER_AT + (family == Rtnetlink.AF_INET ? 4 : 16));
            return Optional.of(new Connection(family, id, InetAddress.getByAddress(peer)));
        } catch (UnknownHostException e) {
            throw new PacketFormatException("idiag_dst: " + e.getMessage(), PEER_AT);
        }
    }

    /** Call it after the agent's loop has ended. */
    @Override
    public void close() {
        thread.shutdownNow();
        thread.close();
        if (channel != null) {
            channel.close();
        }
    }
}
