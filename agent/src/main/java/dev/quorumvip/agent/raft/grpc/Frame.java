package dev.quorumvip.agent.raft.grpc;

import java.nio.ByteBuffer;

/** What HTTP/2 is made of (RFC 9113 section 6): types of frames, their flags, and how they are written. */
final class Frame {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    static final int SETTINGS = 4;
    static final int PUSH_PROMISE = 5;
    static final int PING = 6;
    static final int GOAWAY = 7;
    static final int WINDOW_UPDATE = 8;
    static final int CONTINUATION = 9;

    static final int ACK = 1;
    static final int END_STREAM = 1;
    static final int END_HEADERS = 4;
    static final int PADDED = 8;
    static final int PRIORITY = 0x20;

    /** The most that a frame may contain, as long as nobody has agreed to more. */
    static final int PAYLOAD_MAX = 1 << 14;

    private static final int HEADER_BYTES = 9;

    private Frame() {}

    /** @param id the call that it belongs to; 0 if it is about the whole connection */
    static byte[] of(int type, int flags, int id, byte[] payload) {
        return ByteBuffer.allocate(HEADER_BYTES + payload.length)
                .putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(id)
                .put(payload)
                .array();
    }

    /** The same for a payload that is a number. */
    static byte[] of(int type, int id, int number) {
        return of(type, 0, id, ByteBuffer.allocate(4).putInt(number).array());
    }

    /** What is in it without the bytes that only make it longer. */
    static ByteBuffer unpadded(int flags, ByteBuffer payload) throws Http2Exception {
        if ((flags & PADDED) != 0) {
            int padding = payload.hasRemaining() ? payload.get() & 0xff : 1;
            if (padding > payload.remaining()) {
                throw new Http2Exception("a frame has more padding than bytes");
            }
            payload.limit(payload.limit() - padding);
        }
        return payload;
    }
}
