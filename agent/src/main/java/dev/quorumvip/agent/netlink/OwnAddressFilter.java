package dev.quorumvip.agent.netlink;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A socket filter in classic BPF (Documentation/networking/filter.rst). It drops notifications that say that an address of ours
 * was added, or that its lifetime was extended. An agent causes four of them a second for each address that it holds.
 *
 * <p>The kernel sends each notification in a datagram of its own. Before Linux 5.18 they have no IFA_PROTO, and all pass.
 */
final class OwnAddressFilter {
    /** The size of {@code struct sock_filter}. */
    static final int INSTRUCTION_BYTES = 8;

    // Opcodes of linux/filter.h. A is the accumulator, X the index register, k the instruction's constant.
    private static final int A_IS_K = 0x00;
    private static final int X_IS_K = 0x01;
    private static final int X_IS_A = 0x07;
    private static final int A_IS_WORD_AT_K = 0x20;
    private static final int A_IS_HALF_WORD_AT_K = 0x28;
    private static final int A_IS_BYTE_AT_X_PLUS_K = 0x50;
    private static final int JUMP_IF_A_IS_K = 0x15;
    private static final int PASS_K_BYTES = 0x06;

    /** SKF_AD_OFF + SKF_AD_NLATTR: the offset of the attribute of type X, sought from offset A on; 0 if there is none. */
    private static final int FIND_ATTRIBUTE = -0x1000 + 12;

    private static final int TYPE_AT = 4; // nlmsg_type
    private static final int ATTRIBUTES_AT = NetlinkMessage.HEADER_LENGTH + 8; // after struct ifaddrmsg
    private static final int VALUE_AT = 4; // after struct nlattr

    private OwnAddressFilter() {}

    static byte[] instructions() {
        // BPF reads big-endian, and netlink writes in the machine's order.
        int newAddress = ByteBuffer.allocate(Short.BYTES)
                .order(ByteOrder.nativeOrder())
                .putShort((short) Rtnetlink.RTM_NEWADDR)
                .order(ByteOrder.BIG_ENDIAN)
                .getShort(0);
        // Opcode, instructions to skip if true, to skip if false, k.
        int[][] program = {
            {A_IS_HALF_WORD_AT_K, 0, 0, TYPE_AT},
            {JUMP_IF_A_IS_K, 0, 8, newAddress},
            {A_IS_K, 0, 0, ATTRIBUTES_AT},
            {X_IS_K, 0, 0, Rtnetlink.IFA_PROTO},
            {A_IS_WORD_AT_K, 0, 0, FIND_ATTRIBUTE},
            {JUMP_IF_A_IS_K, 4, 0, 0},
            {X_IS_A, 0, 0, 0},
            {A_IS_BYTE_AT_X_PLUS_K, 0, 0, VALUE_AT},
            {JUMP_IF_A_IS_K, 0, 1, AddressMessage.OUR_PROTOCOL},
            {PASS_K_BYTES, 0, 0, 0},
            {PASS_K_BYTES, 0, 0, Integer.MAX_VALUE}
        };
        ByteBuffer bytes =
                ByteBuffer.allocate(program.length * INSTRUCTION_BYTES).order(ByteOrder.nativeOrder());
        for (int[] each : program) {
            bytes.putShort((short) each[0])
                    .put((byte) each[1])
                    .put((byte) each[2])
                    .putInt(each[3]);
        }
        return bytes.array();
    }
}
