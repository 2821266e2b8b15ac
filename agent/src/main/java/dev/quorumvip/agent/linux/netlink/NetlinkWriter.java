package dev.quorumvip.agent.linux.netlink;

import java.io.ByteArrayOutputStream;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Writes one netlink request: first the fields of the fixed header, then attributes. Numbers have the machine's byte
 * order, unless a method says otherwise.
 */
public final class NetlinkWriter {
    private static final int CAPACITY = 80; // an IPv4 address request takes 76 bytes, a link request 56
    private static final boolean BIG_ENDIAN = ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN;
    private static final int SEQUENCE_AT = 8;

    /** NLA_F_NESTED of linux/netlink.h, a flag in the type of an attribute that contains attributes. */
    private static final int NESTED = 1 << 15;

    /** No ByteBuffer: with the first compiler it costs several times as much, and each renewal writes some ten messages. */
    private byte[] out = new byte[CAPACITY];

    private int length;

    /** Writes the attributes within a nested attribute. */
    @FunctionalInterface
    public interface Content {
        void writeTo(NetlinkWriter out);
    }

    /**
     * @param type nlmsg_type
     * @param flags {@code NLM_F_} bits
     */
    public NetlinkWriter(int type, int flags) {
        take(Integer.BYTES); // nlmsg_len, known at the end
        u16(type);
        u16(flags);
        take(2 * Integer.BYTES); // nlmsg_seq, given when it is sent, and nlmsg_pid: the kernel knows the socket
    }

    /** A request for all entries of a table. */
    static NetlinkWriter dump(int type) {
        return new NetlinkWriter(type, Netlink.NLM_F_REQUEST | Netlink.NLM_F_DUMP);
    }

    public NetlinkWriter u8(int value) {
        return number(value, Byte.BYTES, BIG_ENDIAN);
    }

    public NetlinkWriter u16(int value) {
        return number(value, Short.BYTES, BIG_ENDIAN);
    }

    public NetlinkWriter u32(long value) {
        return number(value, Integer.BYTES, BIG_ENDIAN);
    }

    /** Appends fields and attributes that already have their final form, such as those of a received message. */
    NetlinkWriter bytes(byte[] content) {
        int at = take(content.length);
        System.arraycopy(content, 0, out, at, content.length);
        return this;
    }

    public NetlinkWriter attribute(int type, byte[] value) {
        header(type, value.length).bytes(value).take(Netlink.padding(value.length));
        return this;
    }

    public NetlinkWriter attributeU8(int type, int value) {
        return attribute(type, new byte[] {(byte) value});
    }

    public NetlinkWriter attributeU32(int type, long... values) {
        header(type, Integer.BYTES * values.length);
        for (long value : values) {
            u32(value);
        }
        return this;
    }

    /** In network byte order, for nfnetlink. */
    public NetlinkWriter attributeBe32(int type, long value) {
        return header(type, Integer.BYTES).number(value, Integer.BYTES, true);
    }

    /** In network byte order, for nfnetlink. */
    public NetlinkWriter attributeBe64(int type, long value) {
        return header(type, Long.BYTES).number(value, Long.BYTES, true);
    }

    public NetlinkWriter attributeText(int type, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return attribute(type, Arrays.copyOf(utf8, utf8.length + 1));
    }

    /** An attribute that contains attributes. */
    public NetlinkWriter nested(int type, Content content) {
        int start = length;
        content.writeTo(header(type | NESTED, 0));
        put(start, length - start, Short.BYTES, BIG_ENDIAN);
        return this;
    }

    /** The complete message. It can be written several times, each with another sequence number. */
    public byte[] toBytes(int sequence) {
        complete(sequence);
        return Arrays.copyOf(out, length);
    }

    /** The same, for a datagram of several messages. */
    public void appendTo(ByteArrayOutputStream datagram, int sequence) {
        complete(sequence);
        datagram.write(out, 0, length);
    }

    private void complete(int sequence) {
        put(0, length, Integer.BYTES, BIG_ENDIAN);
        put(SEQUENCE_AT, sequence, Integer.BYTES, BIG_ENDIAN);
    }

    /** {@code struct nlattr}. Its length includes its own four bytes. */
    private NetlinkWriter header(int type, int valueBytes) {
        return u16(4 + valueBytes).u16(type);
    }

    private NetlinkWriter number(long value, int bytes, boolean bigEndian) {
        int at = take(bytes); // may replace the array
        put(at, value, bytes, bigEndian);
        return this;
    }

    private void put(int at, long value, int bytes, boolean bigEndian) {
        for (int i = 0; i < bytes; i++) {
            out[at + (bigEndian ? bytes - 1 - i : i)] = (byte) (value >>> (Byte.SIZE * i));
        }
    }

    /** Appends so many zeros, and returns where they begin. */
    private int take(int bytes) {
        int at = length;
        length += bytes;
        if (length > out.length) {
            out = Arrays.copyOf(out, Math.max(2 * out.length, length));
        }
        return at;
    }
}
