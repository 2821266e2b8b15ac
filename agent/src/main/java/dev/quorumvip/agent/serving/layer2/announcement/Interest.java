package dev.quorumvip.agent.serving.layer2.announcement;

import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourClaim;
import dev.quorumvip.agent.serving.layer2.announcement.NeighbourMessage.NeighbourProbe;
import java.net.InetAddress;
import java.util.Set;

/**
 * Which {@link NeighbourMessage}s a listener needs. The sets are not copied, and must not change.
 *
 * @param claims the addresses of the {@link NeighbourClaim}s
 * @param probes the addresses of the {@link NeighbourProbe}s
 */
public record Interest(Set<InetAddress> claims, Set<InetAddress> probes) {
    public static final Interest NONE = new Interest(Set.of(), Set.of());
}
