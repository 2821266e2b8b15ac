package dev.quorumvip.agent.model.cluster;

import dev.quorumvip.api.Cidr;
import java.net.InetAddress;
import java.util.Set;

/**
 * All addresses that this agent may have bound. It is written with each bind and each removal. So after a restart, the
 * agent finds leftover addresses even on kernels that cannot mark addresses.
 *
 * @param addresses the addresses, of which some may never have been bound
 */
public record BoundRecord(Set<Entry> addresses) {
    /**
     * An address on an interface.
     *
     * @param iface the interface's name
     * @param address the IP address
     * @param prefixLength in bits. The kernel needs the exact one to delete an address
     */
    public record Entry(String iface, InetAddress address, int prefixLength) {
        public Entry {
            int longest = Cidr.bits(address);
            if (prefixLength < 0 || prefixLength > longest) {
                throw new IllegalArgumentException("prefix length " + prefixLength + " is not from 0 to " + longest);
            }
        }
    }

    /** The record of a new data directory. */
    public static final BoundRecord NONE = new BoundRecord(Set.of());

    public BoundRecord {
        addresses = Set.copyOf(addresses);
    }
}
