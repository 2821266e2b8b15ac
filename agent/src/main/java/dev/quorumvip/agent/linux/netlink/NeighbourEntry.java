package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import dev.quorumvip.api.IpText;
import java.net.InetAddress;
import java.util.Map;
import java.util.Optional;

/**
 * An entry of the kernel's neighbour table: {@code struct ndmsg} of linux/neighbour.h and its attributes.
 *
 * @param ip NDA_DST; empty for entries of other families than IPv4 and IPv6
 * @param mac NDA_LLADDR; empty unless it is an Ethernet address
 * @param state {@code NUD_} bits
 * @param flags {@code NTF_} bits
 */
record NeighbourEntry(int interfaceIndex, Optional<InetAddress> ip, Optional<MacAddress> mac, int state, int flags) {
    private static final int NDA_DST = 1;
    private static final int NDA_LLADDR = 2;
    private static final int NTF_ROUTER = 0x80;
    private static final int NUD_STALE = 0x04;
    private static final int NUD_PERMANENT = 0x80;

    /** NUD_REACHABLE, NUD_STALE, NUD_DELAY, NUD_PROBE and NUD_PERMANENT. */
    private static final int RESOLVED = 0x02 | NUD_STALE | 0x08 | 0x10 | NUD_PERMANENT;

    static NetlinkWriter dump() {
        return NetlinkWriter.dump(Rtnetlink.RTM_GETNEIGH)
                .u8(Rtnetlink.AF_UNSPEC)
                .bytes(new byte[11]); // ndm_pad1 to ndm_type
    }

    static NeighbourEntry parse(PacketReader in) throws PacketFormatException {
        int family = in.u8("ndm_family");
        in.bytes(3, "ndm_pad");
        int interfaceIndex = in.i32("ndm_ifindex");
        int state = in.u16("ndm_state");
        int flags = in.u8("ndm_flags");
        in.u8("ndm_type");
        Map<Integer, PacketReader> attributes = NetlinkMessage.attributes(in);
        PacketReader destination = attributes.get(NDA_DST);
        if (destination == null || (family != Rtnetlink.AF_INET && family != Rtnetlink.AF_INET6)) {
            return new NeighbourEntry(interfaceIndex, Optional.empty(), Optional.empty(), state, flags);
        }
        InetAddress ip = destination.ip(family == Rtnetlink.AF_INET ? 4 : 16, "NDA_DST");
        PacketReader linkLayer = attributes.get(NDA_LLADDR);
        Optional<MacAddress> mac = linkLayer == null || linkLayer.remaining() != MacAddress.LENGTH
                ? Optional.empty()
                : Optional.of(MacAddress.of(linkLayer.bytes(MacAddress.LENGTH, "NDA_LLADDR")));
        return new NeighbourEntry(interfaceIndex, Optional.of(ip), mac, state, flags);
    }

    /** The request that deletes this entry, which must have an IP address. */
    NetlinkWriter deletion(int requestFlags) {
        InetAddress destination = ip.orElseThrow();
        return new NetlinkWriter(Rtnetlink.RTM_DELNEIGH, requestFlags)
                .u8(Rtnetlink.family(destination))
                .bytes(new byte[3]) // ndm_pad
                .u32(interfaceIndex)
                .bytes(new byte[4]) // ndm_state to ndm_type
                .attribute(NDA_DST, destination.getAddress());
    }

    boolean isPermanent() {
        return (state & NUD_PERMANENT) != 0;
    }

    boolean isResolved() {
        return (state & RESOLVED) != 0;
    }

    boolean isStale() {
        return (state & NUD_STALE) != 0;
    }

    boolean isRouter() {
        return (flags & NTF_ROUTER) != 0;
    }

    @Override
    public String toString() {
        return "the neighbor entry of " + ip.map(IpText::of).orElse("another family");
    }
}
