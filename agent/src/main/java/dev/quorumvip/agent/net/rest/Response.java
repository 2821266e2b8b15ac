package dev.quorumvip.agent.net.rest;

import dev.quorumvip.api.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A response: either complete, or a stream.
 *
 * @param headers all headers except {@code Content-Type}
 * @param body empty for a stream
 * @param stream writes the body of a stream; otherwise null
 */
@SuppressWarnings("ArrayRecordComponent") // responses are not compared
record Response(
        int status,
        String contentType,
        Map<String, String> headers,
        byte[] body,
        @Nullable Stream stream) {
    interface Stream {
        /** Writes until the stream ends or is interrupted. It runs on the connection's thread. */
        void writeTo(Sink sink) throws IOException;

        /** Asks the stream to write something, which shows whether the client is still there. Any thread may call this. */
        void ping();

        /** Asks the stream to finish. Any thread may call this. */
        void end();
    }

    interface Sink {
        /**
         * Sends bytes to the client.
         *
         * @throws IOException if the client is gone or does not read them in time
         */
        void write(byte[] bytes) throws IOException;
    }

    Response(int status, String contentType, Map<String, String> headers, byte[] body) {
        this(status, contentType, headers, body, null);
    }

    static Response stream(String contentType, Map<String, String> headers, Stream stream) {
        return new Response(200, contentType, headers, new byte[0], stream);
    }

    static Response json(int status, Object value) {
        return new Response(status, "application/json", Map.of(), Json.bytes(value));
    }

    /** Returns a copy with this header. */
    Response with(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new Response(status, contentType, Map.copyOf(more), body, stream);
    }
}
