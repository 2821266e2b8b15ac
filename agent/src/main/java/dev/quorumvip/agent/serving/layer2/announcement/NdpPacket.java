package dev.quorumvip.agent.serving.layer2.announcement;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.InternetChecksum;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * An Ethernet frame with a neighbour solicitation, which asks which machine has an IPv6 address, or with an advertisement,
 * which tells it. Both are ICMPv6 messages with a target and options (RFC 4861 §4.3, §4.4), in IPv6 (RFC 8200 §3), in
 * Ethernet (RFC 2464).
 *
 * @param destination the machine, or the group of machines, that the frame is for
 * @param source the machine that the frame says it is from
 * @param sender an address of the machine that asks or answers; {@code ::} in a probe
 * @param receiver for a solicitation the target's solicited-node group, or the target itself; for an advertisement the
 *     machine that asked, or {@code ff02::1} for all
 * @param flags {@link #ROUTER}, {@link #SOLICITED} and {@link #OVERRIDE}; a solicitation has none
 * @param target the address that it is about
 * @param linkLayer the MAC address of {@code sender} in a solicitation, of {@code target} in an advertisement; empty in
 *     a probe
 */
public record NdpPacket(
        MacAddress destination,
        MacAddress source,
        Kind kind,
        Inet6Address sender,
        Inet6Address receiver,
        int flags,
        Inet6Address target,
        Optional<MacAddress> linkLayer)
        implements NeighbourPacket {

    /** The sender is a router. Without this flag, hosts stop using it as one. */
    public static final int ROUTER = 0x80;

    /** It answers a solicitation. */
    public static final int SOLICITED = 0x40;

    /** It replaces what neighbours have cached. */
    public static final int OVERRIDE = 0x20;

    /** {@code ::}, the source address of a machine that has none yet. */
    static final Inet6Address UNSPECIFIED = (Inet6Address) InetAddress.ofLiteral("::");

    /** Every machine on the link (RFC 4291 §2.7.1). */
    static final Inet6Address ALL_NODES = (Inet6Address) InetAddress.ofLiteral("ff02::1");

    public static final int ETHERTYPE_IPV6 = 0x86dd; // RFC 2464 §3
    private static final int ETHERNET_HEADER = 14;
    private static final int IPV6_HEADER = 40;
    private static final int ADDRESSES_AT = ETHERNET_HEADER + 8;
    private static final int MESSAGE_AT = ETHERNET_HEADER + IPV6_HEADER;
    private static final int CHECKSUM_AT = MESSAGE_AT + 2;
    private static final int MESSAGE = 24; // without options
    private static final int OPTION_UNIT = 8; // RFC 4861 §4.6: lengths are in units of eight octets
    private static final int IPV6_LENGTH = 16;
    private static final int VERSION = 6;
    public static final int NEXT_HEADER_ICMPV6 = 58; // RFC 4443 §2.1
    private static final int HOP_LIMIT = 255; // RFC 4861 §7.1: a forwarded packet has less

    /** The two messages, and the option with a MAC address that belongs to each. */
    public enum Kind {
        /** Has the source link-layer address. */
        SOLICITATION(135, 1),
        /** Has the target link-layer address. */
        ADVERTISEMENT(136, 2);

        private final int type;
        private final int option;

        Kind(int type, int option) {
            this.type = type;
            this.option = option;
        }
    }

    /** Asks whether any machine has an address, without claiming it: duplicate address detection (RFC 4862 §5.4.2). */
    public static NdpPacket probe(MacAddress mac, Inet6Address target) {
        return solicitation(mac, UNSPECIFIED, target, Optional.empty());
    }

    /** Asks which machine has {@code target}. Only {@code from}, an address of this machine, gets the answer. */
    public static NdpPacket question(MacAddress mac, Inet6Address from, Inet6Address target) {
        return solicitation(mac, from, target, Optional.of(mac));
    }

    private static NdpPacket solicitation(
            MacAddress mac, Inet6Address sender, Inet6Address target, Optional<MacAddress> option) {
        Inet6Address group = solicitedNode(target);
        return new NdpPacket(macOf(group), mac, Kind.SOLICITATION, sender, group, 0, target, option);
    }

    /**
     * Tells all machines that {@code ip} is here (RFC 4861 §7.2.6).
     *
     * <p>The source address is {@code ip} itself, as in Linux's own advertisements. The interface may have no other
     * address, and the router flag applies to the source address: when it changes from yes to no, Linux drops the
     * default routes through that address.
     *
     * @param router whether this machine forwards IPv6 packets from that interface
     */
    public static NdpPacket unsolicited(MacAddress mac, Inet6Address ip, boolean router) {
        int flags = router ? ROUTER | OVERRIDE : OVERRIDE;
        return new NdpPacket(macOf(ALL_NODES), mac, Kind.ADVERTISEMENT, ip, ALL_NODES, flags, ip, Optional.of(mac));
    }

    /** Reads an Ethernet frame, and checks everything that RFC 4861 §7.1 tells receivers to check. */
    static NdpPacket parse(byte[] frame) throws PacketFormatException {
        PacketReader in = new PacketReader(frame, ByteOrder.BIG_ENDIAN);
        MacAddress destination = MacAddress.of(in.bytes(MacAddress.LENGTH, "destination"));
        MacAddress source = MacAddress.of(in.bytes(MacAddress.LENGTH, "source"));
        in.expect(2, ETHERTYPE_IPV6, "EtherType");
        int versionAt = in.position();
        check(in.u32("version, traffic class and flow label") >>> 28 == VERSION, "version: not 6", versionAt);
        int lengthAt = in.position();
        int length = in.u16("payload length");
        in.expect(1, NEXT_HEADER_ICMPV6, "next header");
        in.expect(1, HOP_LIMIT, "hop limit");
        Inet6Address sender = ip(in, "source address");
        int receiverAt = in.position();
        Inet6Address receiver = ip(in, "destination address");
        check(length >= MESSAGE, "payload length: too short for the message", lengthAt);

        PacketReader message = in.window(length, "ICMPv6 message");
        Kind kind = kind(message);
        message.expect(1, 0, "code");
        check(checksum(frame, length) == 0, "checksum: wrong", message.position());
        message.u16("checksum");
        int flagsAt = message.position();
        int flags = message.u8("flags") & (kind == Kind.ADVERTISEMENT ? ROUTER | SOLICITED | OVERRIDE : 0);
        message.bytes(3, "reserved");
        int targetAt = message.position();
        Inet6Address target = ip(message, "target address");
        check(!target.isMulticastAddress(), "target address: is multicast", targetAt);
        int optionsAt = message.position();
        Optional<MacAddress> linkLayer = linkLayer(message, kind);
        NdpPacket packet = new NdpPacket(destination, source, kind, sender, receiver, flags, target, linkLayer);

        // RFC 4861 §7.1.1, the last two conditions
        boolean probe = packet.isProbe();
        check(
                !probe || receiver.equals(solicitedNode(receiver)),
                "destination address: a probe goes to a solicited-node group",
                receiverAt);
        check(!probe || linkLayer.isEmpty(), "source link-layer address: not allowed in a probe", optionsAt);
        check(
                !packet.has(SOLICITED) || !receiver.isMulticastAddress(),
                "flags: solicited, but sent to a group",
                flagsAt);
        return packet;
    }

    @Override
    public byte[] toBytes() {
        int length = MESSAGE + (linkLayer.isPresent() ? OPTION_UNIT : 0);
        ByteBuffer out = ByteBuffer.allocate(MESSAGE_AT + length)
                .put(destination.toBytes())
                .put(source.toBytes())
                .putShort((short) ETHERTYPE_IPV6)
                .putInt(VERSION << 28)
                .putShort((short) length)
                .put((byte) NEXT_HEADER_ICMPV6)
                .put((byte) HOP_LIMIT)
                .put(sender.getAddress())
                .put(receiver.getAddress())
                .put((byte) kind.type)
                .put((byte) 0) // code
                .putShort((short) 0) // checksum, written below
                .putInt(flags << 24)
                .put(target.getAddress());
        linkLayer.ifPresent(mac -> out.put((byte) kind.option).put((byte) 1).put(mac.toBytes()));
        byte[] frame = out.array();
        out.putShort(CHECKSUM_AT, checksum(frame, length));
        return frame;
    }

    /** Whether this asks for an address without claiming one (RFC 4862 §5.4.3). */
    public boolean isProbe() {
        return kind == Kind.SOLICITATION && sender.isAnyLocalAddress();
    }

    public boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** The MAC address in the option that belongs to this message. Other options are ignored. */
    private static Optional<MacAddress> linkLayer(PacketReader message, Kind kind) throws PacketFormatException {
        Optional<MacAddress> found = Optional.empty();
        while (message.remaining() > 0) {
            int at = message.position();
            int type = message.u8("option type");
            int units = message.u8("option length");
            // RFC 4861 §4.6: nodes must silently discard a packet with an option of length zero.
            check(units > 0, "option length: is zero", at + 1);
            byte[] content = message.bytes(units * OPTION_UNIT - 2, "option " + type);
            if (type == kind.option && found.isEmpty()) {
                check(content.length == MacAddress.LENGTH, "link-layer address: not of Ethernet", at);
                found = Optional.of(MacAddress.of(content));
            }
        }
        return found;
    }

    private static Kind kind(PacketReader message) throws PacketFormatException {
        int at = message.position();
        int type = message.u8("type");
        for (Kind kind : Kind.values()) {
            if (kind.type == type) {
                return kind;
            }
        }
        throw new PacketFormatException("type: " + type + " is neither solicitation nor advertisement", at);
    }

    /** RFC 4443 §2.3: it covers the addresses, the length, the next header and the message. */
    private static short checksum(byte[] frame, int length) {
        return InternetChecksum.of(
                ByteBuffer.wrap(frame), ADDRESSES_AT, MESSAGE_AT + length, length + NEXT_HEADER_ICMPV6);
    }

    private static void check(boolean valid, String problem, int at) throws PacketFormatException {
        if (!valid) {
            throw new PacketFormatException(problem, at);
        }
    }

    private static Inet6Address ip(PacketReader in, String field) throws PacketFormatException {
        return (Inet6Address) in.ip(IPV6_LENGTH, field);
    }

    /** {@code ff02::1:ffXX:XXXX}: the machines with an address that ends in the same 24 bits (RFC 4291 §2.7.1). */
    private static Inet6Address solicitedNode(Inet6Address target) {
        byte[] group = target.getAddress();
        ByteBuffer.wrap(group).putLong(0, 0xff02_0000_0000_0000L).putInt(8, 1).put(12, (byte) 0xff);
        return inet6(group);
    }

    /** {@code 33:33} and the group's last 32 bits (RFC 2464 §7). */
    private static MacAddress macOf(Inet6Address group) {
        return new MacAddress(0x3333_0000_0000L
                | Integer.toUnsignedLong(ByteBuffer.wrap(group.getAddress()).getInt(12)));
    }

    /** Unlike {@code InetAddress.getByAddress}, this returns an IPv6 address also for an IPv4-mapped one. */
    private static Inet6Address inet6(byte[] octets) {
        try {
            return Inet6Address.getByAddress(null, octets, -1);
        } catch (UnknownHostException e) {
            throw new UncheckedIOException("sixteen octets are always an IPv6 address", e);
        }
    }
}
