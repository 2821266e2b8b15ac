package dev.quorumvip.agent.linux.netlink;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

/** Constants of {@code linux/netlink.h} with their names there. All families of netlink(7) share them. */
public final class Netlink {
    public static final int NLMSG_NOOP = 1;
    public static final int NLMSG_ERROR = 2;
    public static final int NLMSG_DONE = 3;

    public static final int NLM_F_REQUEST = 0x1;
    public static final int NLM_F_ACK = 0x4;
    public static final int NLM_F_DUMP_INTR = 0x10;
    public static final int NLM_F_REPLACE = 0x100;
    public static final int NLM_F_EXCL = 0x200;
    public static final int NLM_F_DUMP = 0x300;
    public static final int NLM_F_CREATE = 0x400;
    public static final int NLM_F_APPEND = 0x800;

    static final int NLM_F_ACK_TLVS = 0x200;
    static final int NLMSGERR_ATTR_MSG = 1;

    private Netlink() {}

    /** How many bytes of padding follow {@code length} bytes: messages and attributes start at multiples of four. */
    static int padding(int length) {
        return -length & 3;
    }

    /** {@code struct timeval}. */
    public static byte[] timeval(Duration time) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .order(ByteOrder.nativeOrder())
                .putLong(time.toSeconds())
                .putLong(time.toNanosPart() / 1_000)
                .array();
    }

    /** Numbers of 32 bits, one after the other, in the machine's byte order. */
    public static byte[] words(long... values) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES * values.length).order(ByteOrder.nativeOrder());
        for (long value : values) {
            bytes.putInt((int) value);
        }
        return bytes.array();
    }
}
