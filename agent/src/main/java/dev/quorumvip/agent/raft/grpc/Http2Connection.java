package dev.quorumvip.agent.raft.grpc;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/**
 * A connection that speaks HTTP/2 (RFC 9113), as far as gRPC needs it: no priorities, no pushes, and no compressed headers.
 *
 * <p>One thread reads, in {@link #run}. {@link FrameWriter} writes, on any.
 */
final class Http2Connection implements AutoCloseable {
    /** A snapshot's piece has 1 MiB, and a request with log entries a third of that. */
    static final int MESSAGE_MAX = 2 << 20;

    /** Once so many bytes of a call have been read, the other side may send as many more. */
    static final int GRANT = 1 << 20;

    /** How much may be on its way: the largest message, and what was read and is not granted again. */
    private static final int WINDOW = MESSAGE_MAX + GRANT + (1 << 16);

    private static final int FIRST_WINDOW = 65_535;
    private static final int HEADERS_MAX = 1 << 16;
    private static final int BUFFER = 4_096;
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    // RFC 9113 sections 6.5.2 and 7.
    private static final int HEADER_TABLE_SIZE = 1;
    private static final int ENABLE_PUSH = 2;
    private static final int INITIAL_WINDOW_SIZE = 4;
    private static final int CANCEL = 8;

    /** Below TLS. Closing it ends the connection at once, also while a thread writes. */
    private final Socket socket;

    private final boolean client;
    private final Consumer<GrpcCall> accepted;
    private final DataInputStream in;
    private final FrameWriter out;
    private final Map<Integer, GrpcCall> calls = new ConcurrentHashMap<>();
    private final SendWindow window = new SendWindow(FIRST_WINDOW);
    private int initialWindow = FIRST_WINDOW;
    private int lastCall = -1;
    private int read;
    private volatile boolean closed;
    private volatile long heardNanos = System.nanoTime();

    /**
     * Takes a socket that has just been connected.
     *
     * @param tls both sides have to show a certificate; empty to speak in clear
     * @param accepted is told each call that the other side makes, on the thread that reads; a client gets none
     */
    Http2Connection(Socket socket, boolean client, Optional<SSLContext> tls, Consumer<GrpcCall> accepted)
            throws IOException {
        this.socket = socket;
        this.client = client;
        this.accepted = accepted;
        Socket secured = GrpcSockets.prepared(socket, client, tls);
        this.in = new DataInputStream(new BufferedInputStream(secured.getInputStream(), BUFFER));
        this.out = new FrameWriter(secured.getOutputStream(), this::close);
    }

    /** Says how this side speaks. The first that is sent. */
    void begin() throws IOException {
        if (client) {
            out.begin(PREFACE);
        }
        ByteBuffer settings = ByteBuffer.allocate(18);
        setting(settings, HEADER_TABLE_SIZE, 0);
        setting(settings, ENABLE_PUSH, 0);
        setting(settings, INITIAL_WINDOW_SIZE, WINDOW);
        out.begin(Frame.of(Frame.SETTINGS, 0, 0, settings.array()));
        out.send(Frame.of(Frame.WINDOW_UPDATE, 0, WINDOW - FIRST_WINDOW));
    }

    private static void setting(ByteBuffer settings, int name, int value) {
        settings.putShort((short) name).putInt(value);
    }

    boolean isOpen() {
        return !closed;
    }

    /** Whether anything has come from the other side since then. */
    boolean hasHeardSince(long nanos) {
        return heardNanos - nanos > 0;
    }

    /** Reads until the connection ends. */
    void run() {
        IOException end;
        try {
            if (!client && !Arrays.equals(in.readNBytes(PREFACE.length), PREFACE)) {
                throw new Http2Exception("the other side does not speak HTTP/2");
            }
            socket.setSoTimeout(0);
            while (true) {
                readFrame();
            }
        } catch (EOFException e) {
            end = new IOException("the other side has ended the connection", e);
        } catch (IOException e) {
            end = e;
        }
        close();
        IOException why = end;
        calls.values().forEach(call -> call.broken(why));
    }

    private void readFrame() throws IOException {
        int lengthAndType = in.readInt();
        int length = lengthAndType >>> 8;
        int flags = in.readUnsignedByte();
        int id = in.readInt() & Integer.MAX_VALUE;
        if (length > Frame.PAYLOAD_MAX) {
            throw new Http2Exception(
                    "a frame of " + length + " bytes, and at most " + Frame.PAYLOAD_MAX + " are allowed");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        heardNanos = System.nanoTime();
        ByteBuffer payload = ByteBuffer.wrap(bytes);
        switch (lengthAndType & 0xff) {
            case Frame.DATA -> data(id, flags, payload);
            case Frame.HEADERS -> headers(id, flags, payload);
            case Frame.SETTINGS -> settings(flags, payload);
            case Frame.PING -> ping(flags, bytes);
            case Frame.WINDOW_UPDATE -> windowUpdate(id, payload);
            case Frame.RST_STREAM -> {
                GrpcCall call = calls.remove(id);
                if (call != null) {
                    call.broken(new IOException("the other side has ended the call"));
                }
            }
            case Frame.GOAWAY -> throw new IOException("the other side ends the connection");
            case Frame.PUSH_PROMISE, Frame.CONTINUATION -> throw new Http2Exception("an unexpected frame");
            default -> {
                // RFC 9113 section 5.5: what is not known is left out.
            }
        }
    }

    private void data(int id, int flags, ByteBuffer payload) throws IOException {
        read += payload.remaining();
        if (read >= GRANT) {
            grant(0, read);
            read = 0;
        }
        GrpcCall call = calls.get(id);
        // An answer to a call that was given up.
        if (call == null) {
            return;
        }
        call.received(Frame.unpadded(flags, payload));
        if ((flags & Frame.END_STREAM) != 0) {
            call.ended();
        }
    }

    private void headers(int id, int flags, ByteBuffer payload) throws IOException {
        ByteBuffer first = Frame.unpadded(flags, payload);
        if ((flags & Frame.PRIORITY) != 0) {
            skip(first, 5);
        }
        Map<String, String> fields =
                HeaderBlock.read((flags & Frame.END_HEADERS) != 0 ? first : ByteBuffer.wrap(continued(id, first)));
        GrpcCall call = calls.get(id);
        boolean isNew = call == null && !client && id % 2 == 1 && id > lastCall;
        if (isNew) {
            lastCall = id;
            call = new GrpcCall(this, id, initialWindow);
            calls.put(id, call);
        }
        if (call == null) {
            return;
        }
        call.received(fields);
        if ((flags & Frame.END_STREAM) != 0) {
            call.ended();
        }
        if (isNew) {
            accepted.accept(call);
        }
    }

    /** The rest of a header that does not fit into one frame. */
    private byte[] continued(int id, ByteBuffer first) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        block.write(first.array(), first.arrayOffset() + first.position(), first.remaining());
        while (true) {
            int lengthAndType = in.readInt();
            int length = lengthAndType >>> 8;
            int flags = in.readUnsignedByte();
            if ((lengthAndType & 0xff) != Frame.CONTINUATION
                    || (in.readInt() & Integer.MAX_VALUE) != id
                    || block.size() + length > HEADERS_MAX) {
                throw new Http2Exception("a header does not end, or has more than " + HEADERS_MAX + " bytes");
            }
            block.writeBytes(in.readNBytes(length));
            if ((flags & Frame.END_HEADERS) != 0) {
                return block.toByteArray();
            }
        }
    }

    private static void skip(ByteBuffer payload, int bytes) throws Http2Exception {
        if (payload.remaining() < bytes) {
            throw new Http2Exception("a frame is too short");
        }
        payload.position(payload.position() + bytes);
    }

    private void settings(int flags, ByteBuffer payload) throws IOException {
        if ((flags & Frame.ACK) != 0) {
            return;
        }
        while (payload.remaining() >= 6) {
            int name = payload.getShort();
            int value = payload.getInt();
            if (name == INITIAL_WINDOW_SIZE) {
                if (value < 0) {
                    throw new Http2Exception("a window of more than 2 GB");
                }
                useInitialWindow(value);
            }
        }
        out.reply(Frame.of(Frame.SETTINGS, Frame.ACK, 0, new byte[0]));
    }

    private void useInitialWindow(int size) {
        int more;
        // Calls that begin meanwhile must not miss it.
        synchronized (calls) {
            more = size - initialWindow;
            initialWindow = size;
            calls.values().forEach(call -> call.window.add(more));
        }
    }

    private void ping(int flags, byte[] payload) throws IOException {
        if ((flags & Frame.ACK) == 0) {
            out.reply(Frame.of(Frame.PING, Frame.ACK, 0, payload));
        }
    }

    private void windowUpdate(int id, ByteBuffer payload) throws Http2Exception {
        if (payload.remaining() != 4) {
            throw new Http2Exception("a window update is no number");
        }
        int more = payload.getInt() & Integer.MAX_VALUE;
        GrpcCall call = calls.get(id);
        if (id == 0) {
            window.add(more);
        } else if (call != null) {
            call.window.add(more);
        }
    }

    /** Lets the other side send more: in a call, or, if {@code id} is 0, in all together. */
    void grant(int id, int bytes) throws IOException {
        out.reply(Frame.of(Frame.WINDOW_UPDATE, id, bytes));
    }

    /** Begins a call. It is sent with its first message. One at a time, because their numbers have to rise. */
    synchronized GrpcCall open(byte[] header) throws IOException {
        if (closed) {
            throw new IOException("the connection has ended");
        }
        GrpcCall call;
        synchronized (calls) {
            lastCall += 2;
            call = new GrpcCall(this, lastCall, initialWindow);
            calls.put(call.id, call);
        }
        out.begin(Frame.of(Frame.HEADERS, Frame.END_HEADERS, call.id, header));
        return call;
    }

    /** Sends a part of a call's header, or what is said at its end. */
    void sendHeader(GrpcCall call, byte[] header, boolean last) throws IOException {
        out.send(Frame.of(
                Frame.HEADERS, last ? Frame.END_HEADERS | Frame.END_STREAM : Frame.END_HEADERS, call.id, header));
    }

    /** Sends a message, as the other side takes it. */
    void sendMessage(GrpcCall call, byte[] message, boolean last, long deadlineNanos)
            throws IOException, InterruptedException {
        ByteBuffer rest = ByteBuffer.allocate(MessageReader.PREFIX_BYTES + message.length)
                .put(MessageReader.prefix(message))
                .put(message)
                .flip();
        while (rest.hasRemaining()) {
            int size = call.window.take(Math.min(rest.remaining(), Frame.PAYLOAD_MAX), deadlineNanos);
            int granted = window.take(size, deadlineNanos);
            call.window.add(size - granted);
            byte[] piece = new byte[granted];
            rest.get(piece);
            out.send(Frame.of(Frame.DATA, last && !rest.hasRemaining() ? Frame.END_STREAM : 0, call.id, piece));
        }
    }

    /** Says that no more messages follow. */
    void sendEnd(GrpcCall call) throws IOException {
        out.send(Frame.of(Frame.DATA, Frame.END_STREAM, call.id, new byte[0]));
    }

    /** Tells the other side to give the call up. */
    void cancel(GrpcCall call) throws IOException {
        out.send(Frame.of(Frame.RST_STREAM, call.id, CANCEL));
    }

    /** What still comes of this call is for nobody. */
    void forget(GrpcCall call) {
        calls.remove(call.id);
    }

    /** Ends it. The thread that reads notices, and lets the calls fail. */
    @Override
    public void close() {
        closed = true;
        window.close();
        GrpcSockets.close(socket);
    }
}
