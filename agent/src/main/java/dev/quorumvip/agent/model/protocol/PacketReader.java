package dev.quorumvip.agent.model.protocol;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Reads the fields of a packet one after the other. If the bytes end too early, each method throws {@link
 * PacketFormatException} with the field's name and offset. Unsigned numbers are returned in the next larger type. Not
 * safe for use by several threads.
 */
public final class PacketReader {
    private final byte[] bytes;
    private final int end;
    private final boolean bigEndian;
    private int position;

    /** Does not copy {@code bytes}, so do not change them while you read. */
    public PacketReader(byte[] bytes, ByteOrder order) {
        this(bytes, 0, bytes.length, order == ByteOrder.BIG_ENDIAN);
    }

    private PacketReader(byte[] bytes, int position, int end, boolean bigEndian) {
        this.bytes = bytes;
        this.position = position;
        this.end = end;
        this.bigEndian = bigEndian;
    }

    /** The offset of the next byte from the start of the packet, also in a {@link #window}. */
    public int position() {
        return position;
    }

    /** How many bytes are left. */
    public int remaining() {
        return end - position;
    }

    /** The next byte, 0 to 255. */
    public int u8(String field) throws PacketFormatException {
        return (int) unsigned(1, field);
    }

    /** The next two bytes, 0 to 65535. */
    public int u16(String field) throws PacketFormatException {
        return (int) unsigned(2, field);
    }

    /** The next four bytes, 0 to 2³²-1. */
    public long u32(String field) throws PacketFormatException {
        return unsigned(4, field);
    }

    /** The next four bytes as a two's complement number. */
    public int i32(String field) throws PacketFormatException {
        return (int) unsigned(4, field);
    }

    /** Reads a number of {@code width} bytes, 1 to 4, that must be {@code expected}. */
    public void expect(int width, int expected, String field) throws PacketFormatException {
        int at = position;
        long found = unsigned(width, field);
        if (found != expected) {
            throw new PacketFormatException(String.format("%s: 0x%04x, not 0x%04x", field, found, expected), at);
        }
    }

    /** A copy of the next {@code count} bytes. */
    public byte[] bytes(int count, String field) throws PacketFormatException {
        int from = take(count, field);
        return Arrays.copyOfRange(bytes, from, from + count);
    }

    /**
     * The next 4 or 16 bytes as an IP address. Unlike {@code InetAddress.getByAddress}, this returns an IPv6 address also
     * for an IPv4-mapped one.
     */
    public InetAddress ip(int count, String field) throws PacketFormatException {
        int at = position;
        byte[] octets = bytes(count, field);
        try {
            return count == 16 ? Inet6Address.getByAddress(null, octets, -1) : InetAddress.getByAddress(octets);
        } catch (UnknownHostException e) {
            throw new PacketFormatException(field + ": " + e.getMessage(), at);
        }
    }

    /** A reader for the next {@code count} bytes only. This reader continues after them. */
    public PacketReader window(int count, String field) throws PacketFormatException {
        int from = take(count, field);
        return new PacketReader(bytes, from, from + count, bigEndian);
    }

    /** Skips {@code count} bytes of padding, or what is left of it: the last padding may be missing. */
    public void skipPadding(int count) {
        position += Math.min(count, remaining());
    }

    private long unsigned(int width, String field) throws PacketFormatException {
        int from = take(width, field);
        long value = 0;
        for (int i = 0; i < width; i++) {
            int next = bigEndian ? from + i : from + width - 1 - i;
            value = (value << Byte.SIZE) | Byte.toUnsignedInt(bytes[next]);
        }
        return value;
    }

    private int take(int count, String field) throws PacketFormatException {
        if (count < 0 || count > remaining()) {
            throw new PacketFormatException(field + ": needs " + count + " bytes, " + remaining() + " left", position);
        }
        int from = position;
        position += count;
        return from;
    }
}
