package dev.quorumvip.agent.serving.layer2.announcement;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;

/**
 * An Ethernet frame with which machines ask and tell each other which of them has an IP address: ARP for IPv4, neighbour
 * solicitations and advertisements for IPv6. The static methods build the right frames for an address of either kind.
 */
public sealed interface NeighbourPacket permits ArpPacket, NdpPacket {
    /** The frame with its Ethernet header and without padding. */
    byte[] toBytes();

    /** The machine that the frame says it is from. */
    MacAddress source();

    /**
     * Reads an Ethernet frame and ignores padding after the packet.
     *
     * @throws PacketFormatException if it is neither ARP nor neighbour discovery, or invalid
     */
    static NeighbourPacket parse(byte[] frame) throws PacketFormatException {
        PacketReader in = new PacketReader(frame, ByteOrder.BIG_ENDIAN);
        in.bytes(2 * MacAddress.LENGTH, "Ethernet addresses");
        return switch (in.u16("EtherType")) {
            case NdpPacket.ETHERTYPE_IPV6 -> NdpPacket.parse(frame);
            default -> ArpPacket.parse(frame);
        };
    }

    /** Asks whether any machine has {@code ip}, without claiming it. The frame has no sender address. */
    static NeighbourPacket probe(MacAddress mac, InetAddress ip) {
        return switch (ip) {
            case Inet4Address v4 -> ArpPacket.probe(mac, v4);
            case Inet6Address v6 -> NdpPacket.probe(mac, v6);
            default -> throw new IllegalArgumentException(ip + " is neither IPv4 nor IPv6");
        };
    }

    /**
     * Asks which machine has {@code ip}, so that no machine caches an address because of the question: for IPv4 by a
     * probe, for IPv6 from {@code from}.
     *
     * @param from a link-local address of this machine. If there is none, the answer goes to all machines
     */
    static NeighbourPacket question(MacAddress mac, Optional<Inet6Address> from, InetAddress ip) {
        if (ip instanceof Inet6Address v6 && from.isPresent()) {
            return NdpPacket.question(mac, from.get(), v6);
        }
        return probe(mac, ip);
    }

    /**
     * Asks one neighbor for its own address, from {@code ip}. To answer, it caches that {@code ip} is at {@code mac}
     * (RFC 826, RFC 4861 §7.2.3), even if it ignores announcements.
     */
    static NeighbourPacket directed(MacAddress mac, InetAddress ip, MacAddress neighborMac, InetAddress neighbor) {
        if (ip instanceof Inet6Address from && neighbor instanceof Inet6Address to) {
            return new NdpPacket(neighborMac, mac, NdpPacket.Kind.SOLICITATION, from, to, 0, to, Optional.of(mac));
        }
        if (ip instanceof Inet4Address from && neighbor instanceof Inet4Address to) {
            return new ArpPacket(neighborMac, mac, ArpPacket.Operation.REQUEST, mac, from, MacAddress.ZERO, to);
        }
        throw new IllegalArgumentException(ip + " and " + neighbor + " are of different IP versions");
    }

    /**
     * The frames that tell all machines that {@code ip} is at {@code mac}. For IPv4 a request and a reply, because some
     * devices accept only one of them; for IPv6 one advertisement.
     *
     * @param router whether this machine forwards IPv6 packets from that interface
     */
    static List<NeighbourPacket> announcements(MacAddress mac, InetAddress ip, boolean router) {
        // Not a pattern switch: the JVM would generate its class during the first takeover, and cannot cache it.
        return ip instanceof Inet4Address v4
                ? List.of(ArpPacket.gratuitousRequest(mac, v4), ArpPacket.gratuitousReply(mac, v4))
                : List.of(NdpPacket.unsolicited(mac, (Inet6Address) ip, router));
    }
}
