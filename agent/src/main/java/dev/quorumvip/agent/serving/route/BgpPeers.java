package dev.quorumvip.agent.serving.route;

import java.net.InetAddress;
import java.util.Collection;
import java.util.List;

/**
 * Which BGP sessions a machine needs to get a routed VIP.
 *
 * @param needed false if it needs none, because its routes are announced in another way
 * @param only the peers that count; empty for all
 * @param ports a TCP connection is a session if either end has one of these ports, or {@link #PORT}
 */
public record BgpPeers(boolean needed, List<BgpPeer> only, List<Integer> ports) {
    /** RFC 4271 §8.2.1. */
    public static final int PORT = 179;

    public static final BgpPeers ANY = new BgpPeers(true, List.of(), List.of());
    public static final BgpPeers NONE = new BgpPeers(false, List.of(), List.of());

    public BgpPeers {
        only = List.copyOf(only);
        ports = List.copyOf(ports);
    }

    /** Whether a session with this peer counts. */
    public boolean include(BgpPeer connected) {
        return only.isEmpty() || only.stream().anyMatch(peer -> peer.matches(connected));
    }

    /**
     * Whether one of these sessions announces the address. A session counts for its own address family. It counts for both if
     * it is link-local, or if peers are named and none of them has the address's family.
     */
    boolean announce(InetAddress vip, Collection<BgpPeer> connected) {
        if (!needed) {
            return true;
        }
        boolean anyFamily = !only.isEmpty() && only.stream().noneMatch(peer -> peer.carries(vip));
        return connected.stream().filter(this::include).anyMatch(peer -> anyFamily || peer.carries(vip));
    }
}
