package dev.quorumvip.agent.raft.grpc;

import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Puts messages together that come in pieces. Before each is a byte that is 0, and its length in four. */
final class MessageReader {
    static final int PREFIX_BYTES = 5;

    private final Consumer<byte[]> messages;
    private final ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);
    private @Nullable ByteBuffer message;

    MessageReader(Consumer<byte[]> messages) {
        this.messages = messages;
    }

    static byte[] prefix(byte[] message) {
        return ByteBuffer.allocate(PREFIX_BYTES).putInt(1, message.length).array();
    }

    void read(ByteBuffer piece) throws Http2Exception {
        while (piece.hasRemaining()) {
            if (message == null) {
                prefix.put(piece.get());
                if (prefix.hasRemaining()) {
                    continue;
                }
                message = ByteBuffer.allocate(length());
                prefix.clear();
            }
            int size = Math.min(message.remaining(), piece.remaining());
            message.put(piece.slice(piece.position(), size));
            piece.position(piece.position() + size);
            if (!message.hasRemaining()) {
                messages.accept(message.array());
                message = null;
            }
        }
    }

    private int length() throws Http2Exception {
        int length = prefix.getInt(1);
        if (prefix.get(0) != 0) {
            throw new Http2Exception("a message is compressed");
        }
        if (length < 0 || length > Http2Connection.MESSAGE_MAX) {
            throw new Http2Exception("a message of " + Integer.toUnsignedString(length) + " bytes: at most "
                    + Http2Connection.MESSAGE_MAX + " are taken");
        }
        return length;
    }
}
