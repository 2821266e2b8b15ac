package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import dev.quorumvip.agent.serving.route.BgpSessions;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * Finds BGP sessions among the kernel's TCP connections, with sock_diag(7). So it works with every daemon and needs no access to
 * it. A daemon closes the connection when its session ends.
 */
public final class DiagBgpSessions implements BgpSessions, AutoCloseable {
    /** RFC 4271 §8.2.1. */
    private static final int BGP_PORT = 179;

    /** The shortest OPEN and a KEEPALIVE, RFC 4271 §4.2 and §4.4. The kernel also accepts connections for a daemon that hangs. */
    private static final int HANDSHAKE_BYTES = 29 + 19;

    /** A session that one side refuses is closed within this time. */
    private static final Duration SETTLE = Duration.ofMillis(200);

    private static final String WHAT = "list BGP connections";

    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("bgp-sessions").daemon().factory());

    private List<Socket> known = List.of();

    @Override
    public CompletableFuture<Set<InetAddress>> established(boolean search) {
        CompletableFuture<Set<InetAddress>> result = new CompletableFuture<>();
        thread.execute(() -> {
            try (NetlinkChannel channel = DiagSocket.channel()) {
                result.complete(look(channel, search));
            } catch (IOException | PacketFormatException | InterruptedException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private Set<InetAddress> look(NetlinkChannel channel, boolean search)
            throws IOException, PacketFormatException, InterruptedException {
        List<Socket> up = stillUp(channel, known);
        if (search || up.size() < known.size()) {
            List<Socket> before = up;
            // Either side may have connected.
            up = sessions(DiagSocket.find(channel, WHAT, Libc.IPPROTO_TCP, DiagSocket.TCP_ESTABLISHED, BGP_PORT, 0));
            up.addAll(sessions(
                    DiagSocket.find(channel, WHAT, Libc.IPPROTO_TCP, DiagSocket.TCP_ESTABLISHED, 0, BGP_PORT)));
            if (!before.containsAll(up)) {
                Thread.sleep(SETTLE);
                up = stillUp(channel, up);
            }
        }
        known = up;
        return up.stream().map(socket -> socket.connection().remote()).collect(Collectors.toSet());
    }

    private static List<Socket> stillUp(NetlinkChannel channel, List<Socket> sockets)
            throws IOException, PacketFormatException {
        List<DiagSocket> found = new ArrayList<>();
        for (Socket socket : sockets) {
            DiagSocket.lookUp(channel, WHAT, socket).ifPresent(found::add);
        }
        return sessions(found);
    }

    private static List<Socket> sessions(List<DiagSocket> sockets) throws PacketFormatException {
        List<Socket> sessions = new ArrayList<>();
        for (DiagSocket socket : sockets) {
            if (socket.state() == DiagSocket.TCP_ESTABLISHED && socket.bytesReceived() >= HANDSHAKE_BYTES) {
                sessions.add(socket.id());
            }
        }
        return sessions;
    }

    /** Call it after the agent's loop has ended. */
    @Override
    public void close() {
        thread.shutdownNow();
        thread.close();
    }
}
