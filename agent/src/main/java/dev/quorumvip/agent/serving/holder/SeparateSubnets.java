package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.serving.address.BoundAddress;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Remembers the addresses of VIPs that span several interfaces by subnet. If the subnet of such an address is missing, its
 * interface is down. It is not an address outside all subnets, which may follow the others.
 */
public final class SeparateSubnets {
    /** Where this process last found the subnet of an address. */
    record Place(int interfaceIndex, int prefixLength) {}

    private final Map<InetAddress, Place> found = new HashMap<>();
    private Set<InetAddress> recorded = Set.of();

    /** Whether this machine has had the address's subnet on another interface than that of another address of its VIP. */
    public boolean wasFound(InetAddress ip) {
        return found.containsKey(ip);
    }

    /** Forgets all other addresses. */
    public void retain(Set<InetAddress> ips) {
        found.keySet().retainAll(ips);
    }

    /** Sets what the log says, and returns whether that has changed. */
    boolean recorded(Set<InetAddress> now) {
        Set<InetAddress> before = recorded;
        recorded = now;
        return !before.equals(now);
    }

    /** @param places of those addresses of one VIP whose subnets are on an interface now */
    void observe(Map<InetAddress, Place> places) {
        boolean spans =
                places.values().stream().map(Place::interfaceIndex).distinct().count() > 1;
        places.forEach((ip, place) -> {
            if (spans || wasFound(ip)) {
                found.put(ip, place);
            }
        });
    }

    boolean needsOwnSubnet(InetAddress ip) {
        return wasFound(ip) || recorded.contains(ip);
    }

    boolean wasOn(InetAddress ip, int interfaceIndex) {
        Place place = found.get(ip);
        return place != null && place.interfaceIndex == interfaceIndex;
    }

    /** Whether a subnet that contains the address is its own. A wider one on another interface is not. */
    boolean accepts(InetAddress ip, BoundAddress subnet) {
        Place place = found.get(ip);
        return place == null
                || place.interfaceIndex == subnet.interfaceIndex()
                || subnet.prefixLength() >= place.prefixLength;
    }
}
