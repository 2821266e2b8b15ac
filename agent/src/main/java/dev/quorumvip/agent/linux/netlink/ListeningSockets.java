package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.check.ListeningCheck.Protocol;
import java.net.InetAddress;
import java.util.List;

/**
 * Asks the kernel which sockets of this network namespace listen on a port, with sock_diag(7). Needs no privilege. Any
 * thread may call it.
 */
public final class ListeningSockets {
    private static final String WHAT = "list listening sockets (this needs the kernel modules tcp_diag and udp_diag)";

    private ListeningSockets() {}

    /** The addresses to which the port's listening sockets are bound, IPv4 first. */
    public static List<InetAddress> on(int port, Protocol protocol) throws NetlinkException {
        try (NetlinkChannel channel = DiagSocket.channel()) {
            // A UDP socket that is bound and not connected is in the state TCP_CLOSE.
            List<DiagSocket> found = protocol == Protocol.TCP
                    ? DiagSocket.find(channel, WHAT, Libc.IPPROTO_TCP, DiagSocket.TCP_LISTEN, port, 0)
                    : DiagSocket.find(channel, WHAT, Libc.IPPROTO_UDP, DiagSocket.TCP_CLOSE, port, 0);
            return found.stream()
                    .map(socket -> socket.id().connection().local())
                    .toList();
        }
    }
}
