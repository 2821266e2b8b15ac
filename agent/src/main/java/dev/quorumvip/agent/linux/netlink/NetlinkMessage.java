package dev.quorumvip.agent.linux.netlink;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * One message from the kernel: {@code struct nlmsghdr} and what follows it.
 *
 * @param type one of the {@code NLMSG_} or {@code RTM_} numbers
 * @param flags {@code NLM_F_} bits
 * @param sequence the sequence number of the request that this answers; 0 in a notification
 * @param port the port of the socket that sent the request; 0 in a notification
 * @param payload what follows the header. It can be read only once
 */
public record NetlinkMessage(int type, int flags, int sequence, int port, PacketReader payload) {
    static final int HEADER_LENGTH = 16;
    private static final int ATTRIBUTE_HEADER = 4;
    private static final int TYPE_MASK = 0x3fff; // linux/netlink.h: NLA_TYPE_MASK, without the two flag bits

    /** Reads all messages of a datagram, in order. */
    public static List<NetlinkMessage> parseAll(byte[] datagram) throws PacketFormatException {
        PacketReader in = new PacketReader(datagram, ByteOrder.nativeOrder());
        List<NetlinkMessage> messages = new ArrayList<>();
        while (in.remaining() > 0) {
            int at = in.position();
            long length = in.u32("nlmsg_len");
            if (length < HEADER_LENGTH || length > datagram.length - at) {
                throw new PacketFormatException("nlmsg_len: " + length + " of " + (datagram.length - at), at);
            }
            messages.add(new NetlinkMessage(
                    in.u16("nlmsg_type"),
                    in.u16("nlmsg_flags"),
                    in.i32("nlmsg_seq"),
                    in.i32("nlmsg_pid"),
                    in.window((int) length - HEADER_LENGTH, "payload")));
            in.skipPadding(Netlink.padding((int) length));
        }
        return messages;
    }

    boolean hasFlag(int flag) {
        return (flags & flag) != 0;
    }

    /**
     * Reads attributes, a sequence of {@code struct nlattr}, up to the end.
     *
     * @return the values by type. Each can be read only once. If a type occurs twice, the last value counts
     */
    static Map<Integer, PacketReader> attributes(PacketReader in) throws PacketFormatException {
        Map<Integer, PacketReader> values = new HashMap<>();
        while (in.remaining() > 0) {
            int at = in.position();
            int length = in.u16("nla_len");
            if (length < ATTRIBUTE_HEADER) {
                throw new PacketFormatException("nla_len: " + length + " is shorter than the header", at);
            }
            int type = in.u16("nla_type") & TYPE_MASK;
            values.put(type, in.window(length - ATTRIBUTE_HEADER, "attribute " + type));
            in.skipPadding(Netlink.padding(length));
        }
        return values;
    }
}
