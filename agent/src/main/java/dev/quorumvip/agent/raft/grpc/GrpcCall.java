package dev.quorumvip.agent.raft.grpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A call, with messages in both directions: a stream of HTTP/2. */
final class GrpcCall {
    static final String STATUS = "grpc-status";
    static final String MESSAGE = "grpc-message";

    final int id;
    final SendWindow window;

    /** How long the other side may take no data. */
    private static final Duration STUCK = Duration.ofSeconds(10);

    private static final Pattern NOT_PLAIN = Pattern.compile("[^ -~]|%");

    private final Http2Connection connection;
    private final Queue<byte[]> messages = new ArrayDeque<>();
    private final MessageReader reader = new MessageReader(messages::add);
    private final Map<String, String> fields = new HashMap<>();
    private boolean ended;
    private @Nullable IOException broken;
    private int read;
    private boolean answered;

    GrpcCall(Http2Connection connection, int id, int initialWindow) {
        this.connection = connection;
        this.id = id;
        this.window = new SendWindow(initialWindow);
    }

    /** What the other side has said about the call, or null. */
    synchronized @Nullable String field(String name) {
        return fields.get(name);
    }

    /**
     * Waits for the next message.
     *
     * @return null if the other side has sent all it had
     * @throws IOException if there is none in time, or the connection has ended
     */
    byte @Nullable [] next(long deadlineNanos) throws IOException, InterruptedException {
        byte[] message;
        int taken = 0;
        synchronized (this) {
            while (messages.isEmpty() && !ended && broken == null) {
                long wait = deadlineNanos - System.nanoTime();
                if (wait <= 0) {
                    throw new IOException("no answer in time");
                }
                TimeUnit.NANOSECONDS.timedWait(this, wait);
            }
            message = messages.poll();
            if (message == null && broken != null) {
                throw new IOException(broken.getMessage(), broken);
            }
            if (message != null) {
                read += MessageReader.PREFIX_BYTES + message.length;
                if (read >= Http2Connection.GRANT && !ended) {
                    taken = read;
                    read = 0;
                }
            }
        }
        if (taken > 0) {
            connection.grant(id, taken);
        }
        return message;
    }

    /** Waits for the next request, as long as the connection lasts. */
    byte @Nullable [] next() throws IOException, InterruptedException {
        return next(System.nanoTime() + Long.MAX_VALUE / 2);
    }

    /** Sends an answer. */
    void answer(byte[] message) throws IOException, InterruptedException {
        if (!answered) {
            answered = true;
            connection.sendHeader(
                    this, HeaderBlock.write(HeaderBlock.STATUS, "200", "content-type", "application/grpc"), false);
        }
        connection.sendMessage(this, message, false, System.nanoTime() + STUCK.toNanos());
    }

    /**
     * Says that no more answers follow.
     *
     * @param message says what is wrong, if the status does
     */
    void end(int status, String message) throws IOException {
        List<String> header = new ArrayList<>();
        if (!answered) {
            header.addAll(List.of(HeaderBlock.STATUS, "200", "content-type", "application/grpc"));
        }
        header.addAll(List.of(STATUS, String.valueOf(status)));
        if (!message.isEmpty()) {
            header.addAll(List.of(MESSAGE, NOT_PLAIN.matcher(message).replaceAll("?")));
        }
        connection.sendHeader(this, HeaderBlock.write(header.toArray(String[]::new)), true);
        connection.forget(this);
    }

    synchronized void received(ByteBuffer data) throws Http2Exception {
        reader.read(data);
        notifyAll();
    }

    synchronized void received(Map<String, String> more) {
        fields.putAll(more);
    }

    synchronized void ended() {
        ended = true;
        notifyAll();
    }

    void broken(IOException why) {
        window.close();
        synchronized (this) {
            broken = why;
            notifyAll();
        }
    }
}
