package dev.quorumvip.agent.serving.layer2.announcement;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import java.net.Inet4Address;
import java.net.InetAddress;

/** What another machine says about an IP address, by ARP or by IPv6 neighbour discovery. */
public sealed interface NeighbourMessage {
    InetAddress address();

    /** The MAC address of the other machine. */
    MacAddress mac();

    /**
     * Reads an Ethernet frame. A question with a sender address is a claim to that address. What it asks for concerns
     * only the kernel, so a client that asks for a VIP does not wake the agent's loop.
     *
     * @throws PacketFormatException if it is neither ARP nor neighbour discovery, or invalid
     */
    static NeighbourMessage read(byte[] frame) throws PacketFormatException {
        return switch (NeighbourPacket.parse(frame)) {
            case ArpPacket arp -> of(arp);
            case NdpPacket ndp -> of(ndp);
        };
    }

    private static NeighbourMessage of(ArpPacket arp) {
        if (arp.isProbe() && arp.targetIp().equals(Presence.ADDRESS)) {
            return new Presence(arp.senderMac(), arp.targetMac());
        }
        return arp.isProbe()
                ? new NeighbourProbe(arp.targetIp(), arp.senderMac())
                : new NeighbourClaim(arp.senderIp(), arp.senderMac(), kind(arp));
    }

    private static NeighbourClaim.Kind kind(ArpPacket arp) {
        if (arp.isGratuitous()) {
            return NeighbourClaim.Kind.ANNOUNCEMENT;
        }
        return arp.operation() == ArpPacket.Operation.REPLY ? NeighbourClaim.Kind.ANSWER : NeighbourClaim.Kind.USE;
    }

    private static NeighbourMessage of(NdpPacket ndp) {
        MacAddress mac = ndp.linkLayer().orElse(ndp.source());
        if (ndp.kind() == NdpPacket.Kind.ADVERTISEMENT) {
            boolean asked = ndp.has(NdpPacket.SOLICITED);
            return new NeighbourClaim(
                    ndp.target(), mac, asked ? NeighbourClaim.Kind.ANSWER : NeighbourClaim.Kind.ANNOUNCEMENT);
        }
        return ndp.isProbe()
                ? new NeighbourProbe(ndp.target(), mac)
                : new NeighbourClaim(ndp.sender(), mac, NeighbourClaim.Kind.USE);
    }

    /**
     * Another machine asks who has {@code address}, and gives no address of its own. It wants to know whether the address is
     * free, usually in order to take it (RFC 5227 §1.1, RFC 4862 §5.4.3).
     *
     * @param mac the MAC address of the machine that asks
     */
    record NeighbourProbe(InetAddress address, MacAddress mac) implements NeighbourMessage {}

    /**
     * An agent shows that it is on the segment. The frame is an ARP probe for an address that no machine has, so it needs no
     * address on the interface and changes no neighbour table.
     *
     * @param heard a machine whose presence the sender has just noticed, in the otherwise unused target field; zero for none
     */
    record Presence(MacAddress mac, MacAddress heard) implements NeighbourMessage {
        /** The IPv4 dummy address of RFC 7600. */
        public static final Inet4Address ADDRESS = Inet4Address.ofLiteral("192.0.0.8");

        @Override
        public InetAddress address() {
            return ADDRESS;
        }

        public ArpPacket toPacket() {
            return ArpPacket.probe(mac, ADDRESS).withTargetMac(heard);
        }
    }

    /** Another machine says that it has {@code address}, and that its MAC address is {@code mac}. */
    record NeighbourClaim(InetAddress address, MacAddress mac, Kind kind) implements NeighbourMessage {
        /** Why the machine said so. */
        public enum Kind {
            /** It was asked. The answer to an IPv6 probe goes to all machines and counts as an announcement. */
            ANSWER,
            /** It announces the address. */
            ANNOUNCEMENT,
            /** It uses the address as its own to ask for another one. */
            USE
        }
    }
}
