package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.api.Cidr;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The content of RTM_NEWADDR and RTM_DELADDR: {@code struct ifaddrmsg} and its attributes.
 *
 * @param ip IFA_LOCAL, or IFA_ADDRESS if that is missing
 * @param prefixLength ifa_prefixlen
 * @param scope ifa_scope
 * @param interfaceIndex ifa_index
 * @param flags {@code IFA_F_} bits
 * @param protocol IFA_PROTO, 0 if it is missing
 * @param preferredSeconds ifa_prefered, which may be {@link #FOREVER}
 * @param validSeconds ifa_valid, which may be {@link #FOREVER}
 */
record AddressMessage(
        InetAddress ip,
        int prefixLength,
        int scope,
        int interfaceIndex,
        long flags,
        int protocol,
        long preferredSeconds,
        long validSeconds) {

    /** INFINITY_LIFE_TIME of net/addrconf.h. */
    static final long FOREVER = 0xffff_ffffL;

    /** The protocol number of the agent's addresses, routes and rules: 'Q'. Neither the kernel nor iproute2 uses it. */
    static final int OUR_PROTOCOL = 0x51;

    /**
     * An address that the agent adds. The kernel adds no route for its prefix, and an IPv6 address answers immediately.
     *
     * @param preferred false for one that is deprecated from the start: it answers, but the machine does not use it as the
     *     source of its own IPv6 connections (RFC 4862 §5.5.4). For IPv4, that only tells other programs that it is not the
     *     machine's own address
     */
    static AddressMessage ours(AddressOnLink place, boolean preferred, Duration validLifetime) {
        return new AddressMessage(
                place.ip(),
                place.prefixLength(),
                Rtnetlink.RT_SCOPE_UNIVERSE,
                place.interfaceIndex(),
                Rtnetlink.IFA_F_NOPREFIXROUTE | (place.ip() instanceof Inet6Address ? Rtnetlink.IFA_F_NODAD : 0),
                OUR_PROTOCOL,
                preferred ? validLifetime.toSeconds() : 0,
                validLifetime.toSeconds());
    }

    /** The same without {@code noprefixroute}. FRR 10 does not announce an address that has that flag. */
    AddressMessage withPrefixRoute() {
        long without = flags & ~Rtnetlink.IFA_F_NOPREFIXROUTE;
        return new AddressMessage(
                ip, prefixLength, scope, interfaceIndex, without, protocol, preferredSeconds, validSeconds);
    }

    /** All addresses, in the kernel's order. */
    static List<AddressMessage> list(NetlinkChannel channel) throws NetlinkException {
        return select(channel, Optional::of);
    }

    /** What {@code selector} keeps of each address, in the kernel's order. */
    static <T> List<T> select(NetlinkChannel channel, Function<AddressMessage, Optional<T>> selector)
            throws NetlinkException {
        NetlinkWriter request = NetlinkWriter.dump(Rtnetlink.RTM_GETADDR)
                .u8(Rtnetlink.AF_UNSPEC)
                .bytes(new byte[7]); // ifa_prefixlen to ifa_index
        return channel.select(request, "list addresses", payload -> selector.apply(parse(payload)), Integer.MAX_VALUE);
    }

    static AddressMessage parse(PacketReader in) throws PacketFormatException {
        int start = in.position();
        int family = in.u8("ifa_family");
        int prefixLength = in.u8("ifa_prefixlen");
        int shortFlags = in.u8("ifa_flags");
        int scope = in.u8("ifa_scope");
        int interfaceIndex = in.i32("ifa_index");
        Map<Integer, PacketReader> attributes = NetlinkMessage.attributes(in);
        PacketReader local = attributes.get(Rtnetlink.IFA_LOCAL);
        PacketReader address = local != null ? local : attributes.get(Rtnetlink.IFA_ADDRESS);
        if (address == null) {
            throw new PacketFormatException("neither IFA_LOCAL nor IFA_ADDRESS", start);
        }
        InetAddress ip = ip(family, start, address);
        if (prefixLength > Cidr.bits(ip)) {
            throw new PacketFormatException("ifa_prefixlen: " + prefixLength, start + 1);
        }
        // IFA_FLAGS has 32 bits and replaces the 8 bits of the header.
        PacketReader flags = attributes.get(Rtnetlink.IFA_FLAGS);
        PacketReader protocol = attributes.get(Rtnetlink.IFA_PROTO);
        PacketReader cacheInfo = attributes.get(Rtnetlink.IFA_CACHEINFO);
        return new AddressMessage(
                ip,
                prefixLength,
                scope,
                interfaceIndex,
                flags != null ? flags.u32("IFA_FLAGS") : shortFlags,
                protocol != null ? protocol.u8("IFA_PROTO") : 0,
                cacheInfo != null ? cacheInfo.u32("ifa_prefered") : FOREVER,
                cacheInfo != null ? cacheInfo.u32("ifa_valid") : FOREVER);
    }

    /** Appends the header and all attributes. */
    NetlinkWriter write(NetlinkWriter out) {
        return writeKey(out)
                .attributeU32(Rtnetlink.IFA_FLAGS, flags)
                .attributeU8(Rtnetlink.IFA_PROTO, protocol)
                .attributeU32(Rtnetlink.IFA_CACHEINFO, preferredSeconds, validSeconds, 0, 0);
    }

    /** Appends only the fields that identify the address, which is enough to remove it. */
    NetlinkWriter writeKey(NetlinkWriter out) {
        byte[] octets = ip.getAddress();
        return out.u8(Rtnetlink.family(ip))
                .u8(prefixLength)
                .u8((int) flags & 0xff)
                .u8(scope)
                .u32(interfaceIndex)
                .attribute(Rtnetlink.IFA_LOCAL, octets)
                .attribute(Rtnetlink.IFA_ADDRESS, octets);
    }

    AddressOnLink place() {
        return new AddressOnLink(interfaceIndex, ip, prefixLength);
    }

    boolean isOurs() {
        return protocol == OUR_PROTOCOL;
    }

    BoundAddress toBoundAddress() {
        Optional<Duration> lifetime =
                validSeconds == FOREVER ? Optional.empty() : Optional.of(Duration.ofSeconds(validSeconds));
        boolean answers = (flags & (Rtnetlink.IFA_F_TENTATIVE | Rtnetlink.IFA_F_DADFAILED)) == 0;
        return new BoundAddress(ip, prefixLength, interfaceIndex, isOurs(), lifetime, answers);
    }

    private static InetAddress ip(int family, int familyAt, PacketReader address) throws PacketFormatException {
        return switch (family) {
            case Rtnetlink.AF_INET -> address.ip(4, "IPv4 address");
            case Rtnetlink.AF_INET6 -> address.ip(16, "IPv6 address");
            default -> throw new PacketFormatException("ifa_family: " + family, familyAt);
        };
    }
}
