package dev.quorumvip.agent.linux.nftables;

import dev.quorumvip.agent.model.protocol.PacketFormatException;
import dev.quorumvip.agent.model.protocol.PacketReader;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The attributes of a netfilter message. Unlike those of rtnetlink, they repeat in lists, and numbers are big-endian. */
final class Attributes {
    private static final int HEADER = 4;
    private static final int TYPE_MASK = 0x3fff; // linux/netlink.h: NLA_TYPE_MASK

    private final List<Map.Entry<Integer, byte[]>> all = new ArrayList<>();

    /** Reads a sequence of {@code struct nlattr}, up to the end. */
    Attributes(PacketReader in) throws PacketFormatException {
        while (in.remaining() > 0) {
            int at = in.position();
            int length = in.u16("nla_len");
            if (length < HEADER) {
                throw new PacketFormatException("nla_len: " + length + " is shorter than the header", at);
            }
            all.add(Map.entry(in.u16("nla_type") & TYPE_MASK, in.bytes(length - HEADER, "attribute")));
            in.skipPadding(-length & (HEADER - 1));
        }
    }

    /** Empty if the attribute is missing. */
    byte[] bytes(int type) {
        for (var attribute : all) {
            if (attribute.getKey() == type) {
                return attribute.getValue();
            }
        }
        return new byte[0];
    }

    /** A value of 32 bits, or the lower half of one of 64; 0 if the attribute is missing. */
    int number(int type) {
        byte[] value = bytes(type);
        return value.length < Integer.BYTES ? 0 : ByteBuffer.wrap(value).getInt(value.length - Integer.BYTES);
    }

    /** Empty if the attribute is missing. */
    String text(int type) {
        byte[] value = bytes(type);
        return new String(value, 0, Math.max(0, value.length - 1), StandardCharsets.UTF_8);
    }

    /** Has no attributes if this one is missing. */
    Attributes nested(int type) throws PacketFormatException {
        return of(bytes(type));
    }

    /** The entries of a nested list. */
    List<Attributes> list(int type) throws PacketFormatException {
        List<Attributes> entries = new ArrayList<>();
        for (var entry : nested(type).all) {
            entries.add(of(entry.getValue()));
        }
        return entries;
    }

    private static Attributes of(byte[] value) throws PacketFormatException {
        return new Attributes(new PacketReader(value, ByteOrder.nativeOrder()));
    }
}
