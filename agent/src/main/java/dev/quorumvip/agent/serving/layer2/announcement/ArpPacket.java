package dev.quorumvip.agent.serving.layer2.announcement;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * An Ethernet frame with an ARP packet for IPv4 (RFC 826).
 *
 * @param destination the machine that the frame is for, or {@link MacAddress#BROADCAST}
 * @param source the machine that the frame says it is from
 * @param senderMac ar$sha: the MAC address of {@code senderIp}
 * @param senderIp ar$spa; 0.0.0.0 in a probe
 * @param targetMac ar$tha; has no meaning in a request
 * @param targetIp ar$tpa: in a request the address that is asked for, in a reply that of the machine that asked
 */
public record ArpPacket(
        MacAddress destination,
        MacAddress source,
        Operation operation,
        MacAddress senderMac,
        Inet4Address senderIp,
        MacAddress targetMac,
        Inet4Address targetIp)
        implements NeighbourPacket {

    /** The length of a frame with its Ethernet header and without padding. */
    public static final int FRAME_LENGTH = 42;

    public static final int ETHERTYPE_ARP = 0x0806; // RFC 826, ether_type$ADDRESS_RESOLUTION
    private static final int HARDWARE_ETHERNET = 1; // RFC 826, ares_hrd$Ethernet
    private static final int PROTOCOL_IPV4 = 0x0800;
    private static final int IPV4_LENGTH = 4;
    private static final Inet4Address UNSPECIFIED = (Inet4Address) InetAddress.ofLiteral("0.0.0.0");

    /** ar$op. */
    public enum Operation {
        REQUEST(1),
        REPLY(2);

        private final int code;

        Operation(int code) {
            this.code = code;
        }
    }

    /** Announces {@code ip} by asking for it. Linux machines then update the entry that they have for it. */
    public static ArpPacket gratuitousRequest(MacAddress mac, Inet4Address ip) {
        return new ArpPacket(MacAddress.BROADCAST, mac, Operation.REQUEST, mac, ip, MacAddress.ZERO, ip);
    }

    /**
     * Announces {@code ip} by a reply that nobody asked for, because some devices do not learn from requests. The target
     * MAC is the sender's own: only with such a reply does Linux update an entry that is younger than a second.
     */
    public static ArpPacket gratuitousReply(MacAddress mac, Inet4Address ip) {
        return new ArpPacket(MacAddress.BROADCAST, mac, Operation.REPLY, mac, ip, mac, ip);
    }

    /** Asks whether any machine has an address, without claiming it: the sender is 0.0.0.0 (RFC 5227 §1.1). */
    public static ArpPacket probe(MacAddress mac, Inet4Address ip) {
        return new ArpPacket(MacAddress.BROADCAST, mac, Operation.REQUEST, mac, UNSPECIFIED, MacAddress.ZERO, ip);
    }

    ArpPacket withTargetMac(MacAddress mac) {
        return new ArpPacket(destination, source, operation, senderMac, senderIp, mac, targetIp);
    }

    /**
     * Reads an Ethernet frame and ignores padding after the packet.
     *
     * @throws PacketFormatException if it is too short, or not ARP for IPv4 over Ethernet
     */
    public static ArpPacket parse(byte[] frame) throws PacketFormatException {
        PacketReader in = new PacketReader(frame, ByteOrder.BIG_ENDIAN);
        MacAddress destination = mac(in, "destination");
        MacAddress source = mac(in, "source");
        in.expect(2, ETHERTYPE_ARP, "EtherType");
        in.expect(2, HARDWARE_ETHERNET, "hardware type");
        in.expect(2, PROTOCOL_IPV4, "protocol type");
        in.expect(1, MacAddress.LENGTH, "MAC address length");
        in.expect(1, IPV4_LENGTH, "protocol address length");
        Operation operation = operation(in);
        return new ArpPacket(
                destination,
                source,
                operation,
                mac(in, "sender MAC address"),
                ip(in, "sender protocol address"),
                mac(in, "target MAC address"),
                ip(in, "target protocol address"));
    }

    @Override
    public byte[] toBytes() {
        return ByteBuffer.allocate(FRAME_LENGTH)
                .put(destination.toBytes())
                .put(source.toBytes())
                .putShort((short) ETHERTYPE_ARP)
                .putShort((short) HARDWARE_ETHERNET)
                .putShort((short) PROTOCOL_IPV4)
                .put((byte) MacAddress.LENGTH)
                .put((byte) IPV4_LENGTH)
                .putShort((short) operation.code)
                .put(senderMac.toBytes())
                .put(senderIp.getAddress())
                .put(targetMac.toBytes())
                .put(targetIp.getAddress())
                .array();
    }

    /** Whether this asks for an address without claiming one (RFC 5227 §1.1). */
    public boolean isProbe() {
        return operation == Operation.REQUEST && senderIp.equals(UNSPECIFIED);
    }

    /** Whether the sender announces its own address, by a request or by a reply. */
    public boolean isGratuitous() {
        return senderIp.equals(targetIp) && !senderIp.equals(UNSPECIFIED);
    }

    private static Operation operation(PacketReader in) throws PacketFormatException {
        int at = in.position();
        int code = in.u16("operation");
        for (Operation operation : Operation.values()) {
            if (operation.code == code) {
                return operation;
            }
        }
        throw new PacketFormatException("operation: " + code + " is neither request nor reply", at);
    }

    private static MacAddress mac(PacketReader in, String field) throws PacketFormatException {
        return MacAddress.of(in.bytes(MacAddress.LENGTH, field));
    }

    private static Inet4Address ip(PacketReader in, String field) throws PacketFormatException {
        return (Inet4Address) in.ip(IPV4_LENGTH, field);
    }
}
