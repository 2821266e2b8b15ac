package dev.quorumvip.e2e;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The bytes of a gRPC client (RFC 9113), for tests that send what a library would not. */
final class Http2Frames {
    /** The default limit of a frame. */
    static final int FRAME_BYTES = 16_384;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;

    private Http2Frames() {}

    /** The preface, empty settings, and the acknowledgement of the server's. */
    static byte[] greeting() {
        return join(
                "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
                frame(SETTINGS, 0, 0, new byte[0]),
                frame(SETTINGS, ACK, 0, new byte[0]));
    }

    /** Opens a call of {@code appendEntries}, and announces a message of that length. */
    static byte[] call(int stream, int messageBytes) {
        byte[] fields = join(
                field(":method", "POST"),
                field(":scheme", "http"),
                field(":path", "/ratis.grpc.RaftServerProtocolService/appendEntries"),
                field(":authority", "agent"),
                field("content-type", "application/grpc"),
                field("te", "trailers"));
        byte[] prefix = ByteBuffer.allocate(5).putInt(1, messageBytes).array();
        return join(frame(HEADERS, END_HEADERS, stream, fields), frame(DATA, 0, stream, prefix));
    }

    /** A full frame of a message. */
    static byte[] data(int stream) {
        return frame(DATA, 0, stream, new byte[FRAME_BYTES]);
    }

    /** RFC 7541 §6.2.2: a literal without indexing. */
    private static byte[] field(String name, String value) {
        return ("\0" + (char) name.length() + name + (char) value.length() + value).getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] frame(int type, int flags, int stream, byte[] payload) {
        return ByteBuffer.allocate(9 + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload)
                .array();
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
