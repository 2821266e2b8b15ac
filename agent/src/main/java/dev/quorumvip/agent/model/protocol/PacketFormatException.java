package dev.quorumvip.agent.model.protocol;

/**
 * The bytes are not a valid packet. The exception is checked because packets come from other programs, and every reader
 * has to decide what to do with a broken one. It has no stack trace: that would cost more than reading the packet, and
 * the message says where the fault is.
 */
public final class PacketFormatException extends Exception {
    private final int offset;

    /**
     * @param what the field and what is wrong with it, such as {@code "hardware type: 6 is not Ethernet"}
     * @param offset where the field begins, in bytes from the start of the packet
     */
    public PacketFormatException(String what, int offset) {
        super(what + " (at byte " + offset + ")", null, false, false);
        this.offset = offset;
    }

    /** Where the invalid field begins, in bytes from the start of the packet. */
    public int offset() {
        return offset;
    }
}
