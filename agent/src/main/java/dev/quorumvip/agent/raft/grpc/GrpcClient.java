package dev.quorumvip.agent.raft.grpc;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Calls one peer, over a connection that is made with the first call, and anew when it has ended. */
public final class GrpcClient implements AutoCloseable {
    /** TCP itself asks again after a second. Who asks anew sooner is there sooner when the network comes back. */
    private static final Duration CONNECTING = Duration.ofMillis(500);

    private final InetSocketAddress address;
    private final Optional<SSLContext> tls;
    private final SocketSource sockets;
    private final ReentrantLock connecting = new ReentrantLock();
    private volatile @Nullable Http2Connection connection;

    /** Of the newest connection, also while it is being made. */
    private volatile @Nullable Socket socket;

    private volatile boolean closed;

    /** @param tls who this side is, and whom it trusts; empty to speak in clear */
    public GrpcClient(InetSocketAddress address, Optional<SSLContext> tls, SocketSource sockets) {
        this.address = address;
        this.tls = tls;
        this.sockets = sockets;
    }

    /**
     * Sends a request and waits for the answer.
     *
     * @throws CallFailedException if the peer refuses
     * @throws IOException if it cannot be reached, or does not answer in time. The next call makes a new connection then, since
     *     packets may be lost without an error
     */
    public byte[] call(GrpcMethod method, byte[] request, Duration limit) throws IOException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            Http2Connection used = connection();
            long begun = System.nanoTime();
            GrpcCall call = used.open(header(method));
            try {
                return answer(method, request, used, call, deadline);
            } catch (CallFailedException e) {
                throw e;
            } catch (IOException e) {
                if (!used.hasHeardSince(begun)) {
                    used.close();
                }
                throw new IOException(address + ": " + e.getMessage(), e);
            } finally {
                used.forget(call);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while calling " + address);
        }
    }

    private static byte[] answer(
            GrpcMethod method, byte[] request, Http2Connection connection, GrpcCall call, long deadline)
            throws IOException, InterruptedException {
        boolean answered = false;
        try {
            connection.sendMessage(call, request, !method.streams(), deadline);
            byte[] answer = call.next(deadline);
            answered = true;
            if (answer == null) {
                throw new CallFailedException("refused " + method.path() + ": " + reason(call));
            }
            if (method.streams()) {
                connection.sendEnd(call);
            }
            return answer;
        } finally {
            if (!answered && connection.isOpen()) {
                connection.cancel(call);
            }
        }
    }

    private static String reason(GrpcCall call) {
        String message = call.field(GrpcCall.MESSAGE);
        return message != null
                ? message
                : "gRPC status " + call.field(GrpcCall.STATUS) + ", HTTP status " + call.field(HeaderBlock.STATUS);
    }

    private byte[] header(GrpcMethod method) {
        return HeaderBlock.write(
                ":method",
                "POST",
                ":scheme",
                tls.isPresent() ? "https" : "http",
                HeaderBlock.PATH,
                method.path(),
                ":authority",
                address.getHostString() + ":" + address.getPort(),
                "te",
                "trailers",
                "content-type",
                "application/grpc");
    }

    private Http2Connection connection() throws IOException, InterruptedException {
        Http2Connection now = connection;
        if (now != null && now.isOpen()) {
            return now;
        }
        connecting.lockInterruptibly();
        try {
            now = connection;
            if (now == null || !now.isOpen()) {
                now = connect();
                connection = now;
            }
            return now;
        } finally {
            connecting.unlock();
        }
    }

    private Http2Connection connect() throws IOException {
        try {
            return connect(sockets.open());
        } catch (IOException | RuntimeException e) {
            throw new IOException("cannot connect to " + address + ": " + e.getMessage(), e);
        }
    }

    private Http2Connection connect(Socket made) throws IOException {
        socket = made;
        try {
            if (closed) {
                throw new IOException("closed");
            }
            made.connect(address, (int) CONNECTING.toMillis());
            Http2Connection next = new Http2Connection(made, true, tls, call -> {});
            next.begin();
            Thread.ofVirtual().name("grpc-client").start(next::run);
            return next;
        } catch (IOException | RuntimeException e) {
            made.close();
            throw e;
        }
    }

    /** Ends the connection. The calls on it fail, and the next one makes a new connection. */
    public void reconnect() {
        Socket now = socket;
        if (now != null) {
            GrpcSockets.close(now);
        }
    }

    /** Ends the connection, for good. */
    @Override
    public void close() {
        closed = true;
        reconnect();
    }
}
