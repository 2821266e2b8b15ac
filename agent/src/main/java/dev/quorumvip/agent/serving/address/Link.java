package dev.quorumvip.agent.serving.address;

import dev.quorumvip.agent.model.cluster.MacAddress;

/**
 * A network interface as the kernel sees it.
 *
 * @param index the kernel's number of it, which stays when the name changes
 * @param name such as {@code eth0}
 * @param mac its MAC address; {@link MacAddress#ZERO} for loopback and for links that have none of six octets
 * @param up whether it is switched on (IFF_UP)
 * @param carrier whether it is up and has a signal from the other side (IFF_LOWER_UP)
 * @param master the index of the bridge, bond or team that it is a port of, and that gets all that arrives here; 0 if it is
 *     none
 */
public record Link(int index, String name, MacAddress mac, boolean up, boolean carrier, int master) {
    /** One that is no port. */
    public Link(int index, String name, MacAddress mac, boolean up, boolean carrier) {
        this(index, name, mac, up, carrier, 0);
    }
}
