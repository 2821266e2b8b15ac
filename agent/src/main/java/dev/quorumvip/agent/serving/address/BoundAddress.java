package dev.quorumvip.agent.serving.address;

import dev.quorumvip.api.Cidr;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * An address that the kernel has on an interface.
 *
 * @param ip the IPv4 or IPv6 address, without a scope id
 * @param prefixLength 0 to 32, or to 128 for IPv6
 * @param interfaceIndex the kernel's number of the interface
 * @param ours whether an agent put it there, in this life or an earlier one, as the address's protocol number says;
 *     always false on kernels before 5.18, which do not keep that number
 * @param validLifetime the whole seconds after which the kernel removes it by itself; empty: never
 * @param answers false for an IPv6 address while the machine asks whether another one has it, and for good if one does
 */
public record BoundAddress(
        InetAddress ip,
        int prefixLength,
        int interfaceIndex,
        boolean ours,
        Optional<Duration> validLifetime,
        boolean answers) {

    /**
     * An address with its prefix checked.
     *
     * @throws IllegalArgumentException if the prefix is longer than the address
     */
    public BoundAddress {
        int longest = Cidr.bits(ip);
        if (prefixLength < 0 || prefixLength > longest) {
            throw new IllegalArgumentException(ip.getHostAddress() + " cannot have prefix length " + prefixLength);
        }
    }

    /** One that answers. */
    public BoundAddress(
            InetAddress ip, int prefixLength, int interfaceIndex, boolean ours, Optional<Duration> validLifetime) {
        this(ip, prefixLength, interfaceIndex, ours, validLifetime, true);
    }

    /** False for a single address, of which kube-proxy's IPVS mode has one for each Service. */
    public boolean hasSubnet() {
        return prefixLength < Cidr.bits(ip);
    }

    /** Where it is. */
    public AddressOnLink place() {
        return new AddressOnLink(interfaceIndex, ip, prefixLength);
    }
}
