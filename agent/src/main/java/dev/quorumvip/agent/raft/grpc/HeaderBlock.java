package dev.quorumvip.agent.raft.grpc;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a call, and of its end, as HTTP/2 packs them (HPACK, RFC 7541).
 *
 * <p>Written are plain texts. Read are the fields that gRPC needs: the path of a call, and how it ended. No table of former
 * fields is kept: {@link Http2Connection} tells the other side so before the first call. Values in Huffman's code are left
 * out, since Netty writes only such of 512 bytes and more with it.
 */
final class HeaderBlock {
    static final String PATH = ":path";
    static final String STATUS = ":status";

    // RFC 7541 appendix A.
    private static final int STATIC_FIELDS = 61;
    private static final int INDEX_OF_PATH = 4;
    private static final int INDEX_OF_SLASH_INDEX_HTML = 5;
    private static final int FIRST_STATUS = 8;
    private static final String[] STATUSES = {"200", "204", "206", "304", "400", "404", "500"};

    private HeaderBlock() {}

    /** @param fields names in lower case and values, in turn */
    static byte[] write(String... fields) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int i = 0; i < fields.length; i += 2) {
            // A field that goes into no table, with its name as text.
            block.write(0);
            writeText(block, fields[i]);
            writeText(block, fields[i + 1]);
        }
        return block.toByteArray();
    }

    private static void writeText(ByteArrayOutputStream block, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        int rest = bytes.length - 0x7f;
        if (rest < 0) {
            block.write(bytes.length);
        } else {
            block.write(0x7f);
            for (; rest >= 0x80; rest >>= 7) {
                block.write((rest & 0x7f) | 0x80);
            }
            block.write(rest);
        }
        block.writeBytes(bytes);
    }

    static Map<String, String> read(ByteBuffer block) throws Http2Exception {
        Map<String, String> fields = new HashMap<>();
        try {
            while (block.hasRemaining()) {
                int first = block.get() & 0xff;
                if (first >= 0x80) {
                    int index = number(block, first, 0x7f);
                    if (index >= FIRST_STATUS && index < FIRST_STATUS + STATUSES.length) {
                        fields.put(STATUS, STATUSES[index - FIRST_STATUS]);
                    } else {
                        nameAt(index);
                    }
                } else if (first >= 0x20 && first < 0x40) {
                    // How large the table of the other side is, which has nothing in it.
                    number(block, first, 0x1f);
                } else {
                    int index = number(block, first, first >= 0x40 ? 0x3f : 0x0f);
                    String name = index == 0 ? text(block) : nameAt(index);
                    String value = text(block);
                    if (name != null && value != null) {
                        fields.put(name, value);
                    }
                }
            }
        } catch (BufferUnderflowException e) {
            throw new Http2Exception("a header ends too early", e);
        }
        return fields;
    }

    /** The name of a field that is known by its number, if anybody here wants to know it. */
    private static @Nullable String nameAt(int index) throws Http2Exception {
        if (index < 1 || index > STATIC_FIELDS) {
            throw new Http2Exception("a header has field " + index + " of a table that is empty");
        }
        if (index == INDEX_OF_PATH || index == INDEX_OF_SLASH_INDEX_HTML) {
            return PATH;
        }
        return index >= FIRST_STATUS && index < FIRST_STATUS + STATUSES.length ? STATUS : null;
    }

    private static @Nullable String text(ByteBuffer block) throws Http2Exception {
        int first = block.get() & 0xff;
        byte[] bytes = new byte[checked(number(block, first, 0x7f), block)];
        block.get(bytes);
        return first >= 0x80 ? null : new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static int checked(int length, ByteBuffer block) {
        if (length > block.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }

    /** RFC 7541 section 5.1: it begins in the lowest bits of the first byte. */
    private static int number(ByteBuffer block, int first, int mask) throws Http2Exception {
        int value = first & mask;
        if (value < mask) {
            return value;
        }
        for (int shift = 0; shift < 28; shift += 7) {
            int next = block.get();
            value += (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new Http2Exception("a header has a number of more than 28 bits");
    }
}
