package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.serving.address.AddressFamily;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The families of nf_tables that see packets with a VIP's address. A table belongs to one of them, so the fence has one
 * in each. They see what this machine receives and sends on all of its interfaces, whatever those are called.
 */
enum PacketFamily {
    /** RFC 826, with MAC addresses of six octets: an answer has the address as the sender's. */
    ARP(3, Nft.ETH_P_ARP, 4, 7, List.of(new Gate("out", Nft.NF_ARP_OUT, Gate.FIRST, 14, 0))),

    /** RFC 791 §3.1. */
    IPV4(2, Nft.ETH_P_IP, 4, 7, Gate.inAndOut(16, 12)),

    /** RFC 8200 §3. Who is asked for an address by neighbour discovery answers from that address. */
    IPV6(10, Nft.ETH_P_IPV6, 16, 8, Gate.inAndOut(24, 8));

    static final List<PacketFamily> ALL = List.of(values());

    /** The families that have transport protocols. */
    static final List<PacketFamily> IP = List.of(IPV4, IPV6);

    private final int number;
    private final int etherType;
    private final int addressLength;
    private final int addressType;

    @SuppressWarnings("ImmutableEnumChecker") // made by List.of
    private final List<Gate> gates;

    /**
     * A chain that looks at one field with an address.
     *
     * @param hook where it is in the packet's way
     * @param priority its place among others there
     * @param offset the field's, in octets from the start of the network header
     * @param route how to look up whether the address is this machine's: {@code NFTA_FIB_F_} bits, 0 if it always is
     */
    record Gate(String chain, int hook, int priority, int offset, int route) {
        /** Before an address is translated (NF_IP_PRI_NAT_DST), and before connections are tracked. */
        static final int FIRST = -500;

        /** After it was translated back (NF_IP_PRI_NAT_SRC). */
        static final int LAST = 500;

        private static List<Gate> inAndOut(int destination, int source) {
            return List.of(
                    new Gate(
                            "in",
                            Nft.NF_INET_PRE_ROUTING,
                            FIRST,
                            destination,
                            Nft.NFTA_FIB_F_DADDR | Nft.NFTA_FIB_F_IIF),
                    new Gate("out", Nft.NF_INET_POST_ROUTING, LAST, source, Nft.NFTA_FIB_F_SADDR | Nft.NFTA_FIB_F_OIF));
        }
    }

    PacketFamily(int number, int etherType, int addressLength, int addressType, List<Gate> gates) {
        this.number = number;
        this.etherType = etherType;
        this.addressLength = addressLength;
        this.addressType = addressType;
        this.gates = gates;
    }

    /** The families whose packets can have such addresses. */
    static Set<PacketFamily> of(AddressFamily addresses) {
        return addresses == AddressFamily.IPV4 ? EnumSet.of(ARP, IPV4) : EnumSet.of(IPV6);
    }

    AddressFamily addresses() {
        return this == IPV6 ? AddressFamily.IPV6 : AddressFamily.IPV4;
    }

    /** Whether its packets can have this address. */
    boolean has(InetAddress ip) {
        return ip.getAddress().length == addressLength;
    }

    /** Empty if there are too few octets. */
    Optional<InetAddress> addressAtStartOf(byte[] octets) {
        try {
            return octets.length < addressLength
                    ? Optional.empty()
                    : Optional.of(InetAddress.getByAddress(Arrays.copyOf(octets, addressLength)));
        } catch (UnknownHostException e) {
            throw new AssertionError("an address has 4 or 16 octets", e);
        }
    }

    /** Of IPv4 and IPv6: where the network header has the destination. */
    int destinationOffset() {
        return gates.getFirst().offset();
    }

    /** Where the network header has the source. */
    int sourceOffset() {
        return gates.getLast().offset();
    }

    /** The {@code NFPROTO_} number. */
    int number() {
        return number;
    }

    /** What all of its packets have in common. */
    int etherType() {
        return etherType;
    }

    /** Octets of an address. */
    int addressLength() {
        return addressLength;
    }

    /** The TYPE_ number by which nft(8) shows such addresses, from its {@code datatype.h}. */
    int addressType() {
        return addressType;
    }

    List<Gate> gates() {
        return gates;
    }
}
