package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.runtime.Threads;
import dev.quorumvip.agent.serving.connection.ConnectionTable.Socket;
import dev.quorumvip.agent.serving.route.BgpPeer;
import dev.quorumvip.agent.serving.route.BgpPeers;
import dev.quorumvip.agent.serving.route.BgpSessions;
import dev.quorumvip.agent.serving.route.PeerSilence;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds BGP sessions among the kernel's TCP connections, with sock_diag(7). So it works with every daemon and needs no access to
 * it. A daemon closes the connection when its session ends.
 */
public final class DiagBgpSessions implements BgpSessions, AutoCloseable {
    /** The shortest OPEN and a KEEPALIVE, RFC 4271 §4.2 and §4.4. The kernel also accepts connections for a daemon that hangs. */
    private static final int HANDSHAKE_BYTES = 29 + 19;

    /** A session that one side refuses is closed within this time. */
    private static final Duration SETTLE = Duration.ofMillis(200);

    private static final int PING_MILLIS = 200;

    /** More sessions than these are a mesh of machines. */
    private static final int MOST_PINGED = 8;

    private static final String WHAT = "list BGP connections";

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(Threads.worker("bgp-sessions").factory());

    private final BgpPeers peers;
    private final Set<Integer> ports = new TreeSet<>(Set.of(BgpPeers.PORT));
    private final Map<Socket, Session> known = new HashMap<>();

    /** @param scoped the peer's address, with its interface if it is link-local */
    private record Session(BgpPeer peer, InetAddress scoped, PeerSilence silence) {}

    public DiagBgpSessions(BgpPeers peers) {
        this.peers = peers;
        ports.addAll(peers.ports());
    }

    /** For other short questions to the routers. */
    public Executor thread() {
        return thread;
    }

    @Override
    public CompletableFuture<Map<BgpPeer, Duration>> established(boolean search) {
        CompletableFuture<Map<BgpPeer, Duration>> result = new CompletableFuture<>();
        thread.execute(() -> {
            try (NetlinkChannel channel = DiagSocket.channel()) {
                result.complete(silences(look(channel, search)));
            } catch (IOException | PacketFormatException | InterruptedException | RuntimeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private Map<Socket, DiagSocket.Traffic> look(NetlinkChannel channel, boolean search)
            throws IOException, PacketFormatException, InterruptedException {
        Map<Socket, DiagSocket.Traffic> up = stillUp(channel, known.keySet());
        if (!search && up.size() == known.size()) {
            return up;
        }
        List<DiagSocket> found = new ArrayList<>();
        for (int port : ports) {
            // Either side may have connected.
            found.addAll(DiagSocket.find(channel, WHAT, Libc.IPPROTO_TCP, DiagSocket.TCP_ESTABLISHED, port, 0));
            found.addAll(DiagSocket.find(channel, WHAT, Libc.IPPROTO_TCP, DiagSocket.TCP_ESTABLISHED, 0, port));
        }
        Map<Socket, DiagSocket.Traffic> all = sessions(found);
        if (up.keySet().containsAll(all.keySet())) {
            return all;
        }
        Thread.sleep(SETTLE);
        return stillUp(channel, all.keySet());
    }

    private static Map<Socket, DiagSocket.Traffic> stillUp(NetlinkChannel channel, Collection<Socket> sockets)
            throws IOException, PacketFormatException {
        List<DiagSocket> found = new ArrayList<>();
        for (Socket socket : sockets) {
            DiagSocket.lookUp(channel, WHAT, socket).ifPresent(found::add);
        }
        return sessions(found);
    }

    private static Map<Socket, DiagSocket.Traffic> sessions(List<DiagSocket> sockets) throws PacketFormatException {
        Map<Socket, DiagSocket.Traffic> sessions = new HashMap<>();
        for (DiagSocket socket : sockets) {
            if (socket.state() == DiagSocket.TCP_ESTABLISHED) {
                socket.traffic()
                        .filter(traffic -> traffic.received() >= HANDSHAKE_BYTES)
                        .ifPresent(traffic -> sessions.put(socket.id(), traffic));
            }
        }
        return sessions;
    }

    private Map<BgpPeer, Duration> silences(Map<Socket, DiagSocket.Traffic> up) throws IOException {
        long now = System.nanoTime();
        known.keySet().retainAll(up.keySet());
        for (Socket socket : up.keySet()) {
            if (!known.containsKey(socket)) {
                known.put(socket, session(socket, now));
            }
        }
        boolean few = known.values().stream()
                        .map(Session::peer)
                        .filter(peers::include)
                        .count()
                <= MOST_PINGED;
        known.forEach((socket, session) -> {
            DiagSocket.Traffic traffic = Objects.requireNonNull(up.get(socket));
            session.silence.observe(
                    now,
                    traffic.acknowledged(),
                    traffic.outstanding(),
                    () -> few && peers.include(session.peer) && answersPing(session.scoped));
        });
        long end = System.nanoTime();
        return known.values().stream()
                .collect(Collectors.toMap(
                        Session::peer, session -> session.silence.at(end), BinaryOperator.minBy(Duration::compareTo)));
    }

    private static Session session(Socket socket, long now) throws IOException {
        InetAddress ip = socket.connection().remote();
        BgpPeer peer = new BgpPeer(ip, Optional.empty());
        if (!peer.isLinkLocal()) {
            return new Session(peer, ip, new PeerSilence(now));
        }
        Optional<String> link = Optional.ofNullable(NetworkInterface.getByIndex(socket.interfaceIndex()))
                .map(NetworkInterface::getName);
        InetAddress scoped = Inet6Address.getByAddress(null, ip.getAddress(), socket.interfaceIndex());
        return new Session(new BgpPeer(ip, link), scoped, new PeerSilence(now));
    }

    private static boolean answersPing(InetAddress peer) {
        try {
            return peer.isReachable(PING_MILLIS);
        } catch (IOException e) {
            return false; // no route, or a firewall of this machine
        }
    }

    /** Call it after the agent's loop has ended. */
    @Override
    public void close() {
        thread.shutdownNow();
        thread.close();
    }
}
