package dev.quorumvip.agent.linux.frames;

import static dev.quorumvip.agent.linux.netlink.SocketFilter.A_IS_BYTE_AT_K;
import static dev.quorumvip.agent.linux.netlink.SocketFilter.A_IS_HALF_WORD_AT_K;
import static dev.quorumvip.agent.linux.netlink.SocketFilter.A_IS_WORD_AT_K;
import static dev.quorumvip.agent.linux.netlink.SocketFilter.PACKET_TYPE;
import static dev.quorumvip.agent.linux.netlink.SocketFilter.SKIP_K;

import dev.quorumvip.agent.linux.netlink.SocketFilter;
import dev.quorumvip.agent.serving.layer2.announcement.ArpPacket;
import dev.quorumvip.agent.serving.layer2.announcement.Interest;
import dev.quorumvip.agent.serving.layer2.announcement.NdpPacket;

/**
 * Has the kernel drop the frames that a listener does not need, since each one would wake the agent.
 *
 * <p>It compares the last four bytes of an address, so a few more IPv6 advertisements may pass. All IPv6 solicitations pass:
 * they are sent to few machines.
 */
final class FrameFilter {
    private static final int OUTGOING = 4; // PACKET_OUTGOING of packet(7)
    private static final int ETHERTYPE_AT = 12;
    private static final int ARP_SENDER_AT = 28; // ar$spa and ar$tpa of RFC 826
    private static final int ARP_TARGET_AT = 38;
    private static final int NEXT_HEADER_AT = 20;
    private static final int ICMPV6_TYPE_AT = 54;
    private static final int SOLICITATION = 135; // RFC 4861 §4.3 and §4.4
    private static final int ADVERTISEMENT = 136;
    private static final int END_OF_TARGET_AT = 74;

    private FrameFilter() {}

    /** Passes what is needed for this interest. */
    static SocketFilter of(Interest interest) {
        return with(new SocketFilter().passOnly(interest.claims()), new SocketFilter().passOnly(interest.probes()));
    }

    /** Passes all ARP and neighbour discovery frames of other machines. */
    static SocketFilter ofAll() {
        return with(new SocketFilter().pass(), new SocketFilter().pass());
    }

    /** Both programs decide by the address in A. */
    private static SocketFilter with(SocketFilter claims, SocketFilter probes) {
        SocketFilter arp = new SocketFilter()
                .then(A_IS_WORD_AT_K, ARP_SENDER_AT)
                .ifEqual(0, 1, 0)
                .then(SKIP_K, 1 + probes.length())
                .then(A_IS_WORD_AT_K, ARP_TARGET_AT)
                .append(probes);
        SocketFilter ipv6 = new SocketFilter()
                .then(A_IS_BYTE_AT_K, NEXT_HEADER_AT)
                .ifEqual(NdpPacket.NEXT_HEADER_ICMPV6, 0, 4)
                .then(A_IS_BYTE_AT_K, ICMPV6_TYPE_AT)
                .ifEqual(SOLICITATION, 0, 1)
                .pass()
                .ifEqual(ADVERTISEMENT, 1, 0)
                .drop()
                .then(A_IS_WORD_AT_K, END_OF_TARGET_AT)
                .then(SKIP_K, arp.length());
        return new SocketFilter()
                .then(A_IS_WORD_AT_K, PACKET_TYPE)
                .ifEqual(OUTGOING, 3, 0)
                .then(A_IS_HALF_WORD_AT_K, ETHERTYPE_AT)
                .ifEqual(ArpPacket.ETHERTYPE_ARP, 2 + ipv6.length(), 0)
                .ifEqual(NdpPacket.ETHERTYPE_IPV6, 1, 0)
                .drop()
                .append(ipv6)
                .append(arp)
                .append(claims);
    }
}
