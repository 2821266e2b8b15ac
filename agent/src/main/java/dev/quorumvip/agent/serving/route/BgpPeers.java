package dev.quorumvip.agent.serving.route;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;

/**
 * Which BGP sessions a machine needs to get a routed VIP.
 *
 * @param needed false if it needs none, because its routes are announced in another way
 * @param only the peers that count; empty for all
 */
public record BgpPeers(boolean needed, List<InetAddress> only) {
    public static final BgpPeers ANY = new BgpPeers(true, List.of());
    public static final BgpPeers NONE = new BgpPeers(false, List.of());

    public BgpPeers {
        only = List.copyOf(only);
    }

    /**
     * Whether one of these sessions announces the address. A session counts for its own address family. It counts for both if
     * it is unnumbered (RFC 8950), or if peers are named and none of them has the address's family.
     */
    boolean announce(InetAddress vip, Set<InetAddress> established) {
        if (!needed) {
            return true;
        }
        boolean anyFamily = !only.isEmpty() && only.stream().noneMatch(peer -> sameFamily(peer, vip));
        return established.stream()
                .filter(peer -> only.isEmpty() || only.contains(peer))
                .anyMatch(peer -> anyFamily
                        || sameFamily(peer, vip)
                        || (peer instanceof Inet6Address && peer.isLinkLocalAddress()));
    }

    private static boolean sameFamily(InetAddress one, InetAddress other) {
        return one.getClass() == other.getClass();
    }
}
