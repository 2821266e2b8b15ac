package dev.quorumvip.agent.linux.netlink;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import dev.quorumvip.agent.linux.Libc;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Collection;

/**
 * A classic BPF program. The kernel runs it on each packet to decide whether a socket gets that packet. The instructions are
 * described in Documentation/networking/filter.rst of Linux.
 * A is the accumulator, X the index register, k the instruction's constant. Loads from a packet are big-endian.
 */
public final class SocketFilter {
    // Opcodes of linux/filter.h.
    public static final int A_IS_WORD_AT_K = 0x20;
    public static final int A_IS_HALF_WORD_AT_K = 0x28;
    public static final int A_IS_BYTE_AT_K = 0x30;
    public static final int SKIP_K = 0x05;
    static final int A_IS_K = 0x00;
    static final int X_IS_K = 0x01;
    static final int X_IS_A = 0x07;
    static final int A_IS_BYTE_AT_X_PLUS_K = 0x50;
    private static final int JUMP_IF_A_IS_K = 0x15;
    private static final int PASS_K_BYTES = 0x06;

    /** SKF_AD_OFF + SKF_AD_PKTTYPE: loading from here tells whether the packet arrives or leaves. */
    public static final int PACKET_TYPE = -0x1000 + 4;

    /** SKF_AD_OFF + SKF_AD_NLATTR: the offset of the attribute of type X, sought from offset A on; 0 if there is none. */
    static final int FIND_ATTRIBUTE = -0x1000 + 12;

    /** The most instructions that a conditional jump can skip. */
    private static final int LONGEST_JUMP = 255;

    /** BPF_MAXINSNS of linux/bpf_common.h. */
    private static final int MOST_INSTRUCTIONS = 4096;

    /** The size of {@code struct sock_filter}. */
    private static final int INSTRUCTION_BYTES = 8;

    private final ByteArrayOutputStream instructions = new ByteArrayOutputStream();

    /** Appends an instruction that is no conditional jump. */
    public SocketFilter then(int opcode, int k) {
        return add(opcode, 0, 0, k);
    }

    /** Appends a jump: so many instructions are skipped if A is k, and so many if not. */
    public SocketFilter ifEqual(int k, int skipIfSo, int skipIfNot) {
        return add(JUMP_IF_A_IS_K, skipIfSo, skipIfNot, k);
    }

    public SocketFilter pass() {
        return then(PASS_K_BYTES, Integer.MAX_VALUE);
    }

    public SocketFilter drop() {
        return then(PASS_K_BYTES, 0);
    }

    /** Passes the packet if A is the last four bytes of one of these addresses, and drops it otherwise. */
    public SocketFilter passOnly(Collection<InetAddress> addresses) {
        int[] values = addresses.stream()
                .map(InetAddress::getAddress)
                .mapToInt(ip -> ByteBuffer.wrap(ip).getInt(ip.length - Integer.BYTES))
                .toArray();
        for (int from = 0; from < values.length; from += LONGEST_JUMP) {
            int last = Math.min(values.length, from + LONGEST_JUMP) - 1;
            for (int i = from; i <= last; i++) {
                ifEqual(values[i], last - i, i == last ? 1 : 0);
            }
            pass();
        }
        return drop();
    }

    /** Appends all instructions of another program. */
    public SocketFilter append(SocketFilter other) {
        instructions.writeBytes(other.instructions.toByteArray());
        return this;
    }

    /** The number of instructions. */
    public int length() {
        return instructions.size() / INSTRUCTION_BYTES;
    }

    /**
     * Replaces the socket's filter. No packet is lost by that.
     *
     * @return false if the program is too long or the kernel has no memory for it. The former filter stays then
     */
    public boolean attachTo(int socket) {
        if (length() > MOST_INSTRUCTIONS) {
            return false;
        }
        try (Memory program = new Memory(instructions.size())) {
            program.write(0, instructions.toByteArray(), 0, instructions.size());
            byte[] sockFprog = ByteBuffer.allocate(2 * Long.BYTES)
                    .order(ByteOrder.nativeOrder())
                    .putShort(0, (short) length())
                    .putLong(Long.BYTES, Pointer.nativeValue(program))
                    .array();
            return Libc.setsockopt(socket, Libc.SOL_SOCKET, Libc.SO_ATTACH_FILTER, sockFprog, sockFprog.length) == 0;
        }
    }

    private SocketFilter add(int opcode, int skipIfSo, int skipIfNot, int k) {
        instructions.writeBytes(ByteBuffer.allocate(INSTRUCTION_BYTES)
                .order(ByteOrder.nativeOrder())
                .putShort((short) opcode)
                .put((byte) skipIfSo)
                .put((byte) skipIfNot)
                .putInt(k)
                .array());
        return this;
    }
}
