package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.check.ListeningCheck.Listener;
import dev.quorumvip.agent.model.check.ListeningCheck.Protocol;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.util.ArrayList;
import java.util.List;

/**
 * Asks the kernel which sockets of this network namespace listen on a port, with sock_diag(7). Needs no privilege. Any
 * thread may call it.
 */
public final class ListeningSockets {
    private static final String WHAT = "list listening sockets (this needs the kernel modules tcp_diag and udp_diag)";

    private static final int INET_DIAG_SKV6ONLY = 11; // linux/inet_diag.h

    private ListeningSockets() {}

    /** The port's listening sockets, IPv4 first. */
    public static List<Listener> on(int port, Protocol protocol) throws NetlinkException {
        try (NetlinkChannel channel = DiagSocket.channel()) {
            // A UDP socket that is bound and not connected is in the state TCP_CLOSE.
            List<DiagSocket> found = protocol == Protocol.TCP
                    ? DiagSocket.find(channel, WHAT, Libc.IPPROTO_TCP, DiagSocket.TCP_LISTEN, port, 0)
                    : DiagSocket.find(channel, WHAT, Libc.IPPROTO_UDP, DiagSocket.TCP_CLOSE, port, 0);
            List<Listener> listeners = new ArrayList<>();
            for (DiagSocket socket : found) {
                PacketReader only =
                        NetlinkMessage.attributes(socket.attributes()).get(INET_DIAG_SKV6ONLY);
                listeners.add(new Listener(socket.id().connection().local(), only != null && only.u8("v6only") != 0));
            }
            return listeners;
        } catch (PacketFormatException e) {
            throw new NetlinkException(WHAT, e);
        }
    }
}
