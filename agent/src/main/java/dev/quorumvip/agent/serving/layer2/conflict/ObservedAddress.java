package dev.quorumvip.agent.serving.layer2.conflict;

import dev.quorumvip.agent.model.cluster.MacAddress;
import java.net.InetAddress;
import java.util.Set;

/**
 * An address that another node holds.
 *
 * @param vip the VIP's name
 * @param holder the holder's MAC addresses: a reply from any of them is right. Empty while they are unknown
 */
public record ObservedAddress(String vip, InetAddress address, Set<MacAddress> holder) {
    public ObservedAddress {
        holder = Set.copyOf(holder);
    }
}
