package dev.quorumvip.agent.raft.transport;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.Deadline;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusException;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.NotSslRecordException;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Calls one peer, over one connection. A call ends at its deadline or on an interrupt, whatever the connection is doing.
 *
 * <p>A gRPC channel that has failed is replaced, because it would wait a second or more before it connects again.
 */
public final class PeerClient implements AutoCloseable {
    /** TCP repeats a SYN after a second. A new attempt is sooner when the network comes back. */
    private static final Duration CONNECT = Duration.ofMillis(500);

    /** The least time between two attempts of {@link #keepConnected}. */
    private static final Duration CONNECT_AGAIN = Duration.ofSeconds(2);

    /** Makes the sockets of a client. */
    @FunctionalInterface
    public interface SocketSource {
        /** A new socket that is not connected yet. */
        SocketChannel open() throws IOException;
    }

    /** The peer has answered with an error. The connection to it works. */
    public static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1;

        RefusedException(String message) {
            super(message);
        }
    }

    private final InetSocketAddress address;
    private final PortSecurity security;
    private final SocketSource sockets;

    /** Requests for the leader may wait long. They leave streams free for votes and entries. */
    private final Semaphore leaderRequests = new Semaphore(PeerServer.STREAMS_MAX * 3 / 4, true);

    private volatile @Nullable Link link;
    private boolean closed;

    public PeerClient(InetSocketAddress address, PortSecurity security, SocketSource sockets) {
        this.address = address;
        this.security = security;
        this.sockets = sockets;
    }

    /**
     * Sends a request and waits for the answer.
     *
     * @throws RefusedException if the peer refuses
     * @throws IOException if it cannot be reached, or does not answer in time
     */
    public byte[] call(PeerMethod method, byte[] request, Duration limit) throws IOException {
        Deadline deadline = Deadline.after(limit.toNanos(), TimeUnit.NANOSECONDS);
        try {
            if (method != PeerMethod.ASK_LEADER) {
                return link().call(method, request, deadline);
            }
            if (!leaderRequests.tryAcquire(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new IOException("too many earlier requests are still waiting for an answer");
            }
            try {
                return link().call(method, request, deadline);
            } finally {
                leaderRequests.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while calling " + address);
        }
    }

    /** Starts to connect unless there is a connection. Call it regularly, so that a vote waits for no handshake. */
    public synchronized void keepConnected() {
        Link now = link;
        if (!closed && (now == null || now.age().compareTo(CONNECT_AGAIN) > 0)) {
            var unused = usable().channel.getState(true);
        }
    }

    private synchronized Link link() throws IOException {
        if (closed) {
            throw new IOException("this peer is closing");
        }
        return usable();
    }

    private Link usable() {
        Link now = link;
        if (now == null || now.isUseless()) {
            reconnect();
            now = new Link();
            link = now;
        }
        return now;
    }

    /** Ends the connection. Its calls fail, and the next call makes a new one. Never waits: the agent's loop calls it. */
    public void reconnect() {
        Link now = link;
        if (now != null) {
            now.abort();
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        reconnect();
    }

    /** A gRPC channel and its sockets. To gRPC they are plaintext; TLS is a handler in front of it. */
    private final class Link {
        private final long createdNanos = System.nanoTime();

        /** Only for Netty's thread. */
        private final Set<Channel> open = new HashSet<>();

        private final ManagedChannel channel;
        private volatile long heardNanos = createdNanos;
        private volatile boolean aborted;
        private volatile @Nullable String rejection;

        Link() {
            channel = Netty.client(address)
                    .channelFactory(this::newSocket)
                    .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT.toMillis())
                    .usePlaintext()
                    .disableRetry()
                    .build();
        }

        Duration age() {
            return Duration.ofNanos(System.nanoTime() - createdNanos);
        }

        boolean isUseless() {
            return aborted || channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
        }

        void abort() {
            aborted = true;
            Netty.LOOP.execute(() -> {
                channel.shutdownNow();
                open.forEach(Netty::abort);
            });
        }

        byte[] call(PeerMethod method, byte[] request, Deadline deadline) throws IOException, InterruptedException {
            long begun = System.nanoTime();
            MethodDescriptor<byte[], byte[]> descriptor = method.descriptor();
            ClientCall<byte[], byte[]> call = channel.newCall(descriptor, CallOptions.DEFAULT.withDeadline(deadline));
            Reply reply = new Reply();
            call.start(reply, new Metadata());
            call.request(1);
            call.sendMessage(request);
            call.halfClose();
            try {
                return reply.message.get();
            } catch (InterruptedException e) {
                call.cancel("interrupted", null);
                throw e;
            } catch (ExecutionException e) {
                throw failure(Status.fromThrowable(e), begun);
            }
        }

        private IOException failure(Status status, long begun) {
            Throwable cause = status.getCause();
            String reason = Objects.requireNonNullElse(
                    cause == null ? status.getDescription() : cause.getMessage(),
                    status.getCode().name());
            ConnectivityState state = channel.getState(false);
            if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
                // Packets may be lost without an error. A handshake has a limit of its own.
                if (state == ConnectivityState.READY && heardNanos - begun < 0) {
                    abort();
                }
                return new IOException("no answer in time");
            }
            if (status.getCode() != Status.Code.UNAVAILABLE && cause == null && state == ConnectivityState.READY) {
                return new RefusedException("refused: " + reason);
            }
            if (state != ConnectivityState.READY) {
                abort();
            }
            return new IOException(Objects.requireNonNullElse(rejection, reason));
        }

        private Channel newSocket() {
            Channel socket;
            try {
                socket = new NioSocketChannel(sockets.open());
            } catch (IOException e) {
                throw new UncheckedIOException(e.getMessage(), e);
            }
            SslHandler tls = security.client(socket, address.getAddress()).orElse(null);
            if (tls != null) {
                socket.pipeline().addLast(tls);
                var unused = tls.handshakeFuture().addListener(done -> {
                    if (done.cause() instanceof NotSslRecordException) {
                        rejection = security.mismatch(address.getAddress());
                    }
                });
            }
            socket.pipeline().addLast(new Watch());
            return socket;
        }

        /** Sits between TLS and gRPC. */
        private final class Watch extends ChannelInboundHandlerAdapter {
            private boolean heard;

            @Override
            public void channelActive(ChannelHandlerContext context) {
                open.add(context.channel());
                // gRPC would wait for the server's settings for ever.
                var unused = Netty.LOOP.schedule(
                        () -> {
                            if (!heard) {
                                Netty.abort(context.channel());
                            }
                        },
                        Netty.HANDSHAKE.toMillis(),
                        TimeUnit.MILLISECONDS);
                context.fireChannelActive();
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                open.remove(context.channel());
                context.fireChannelInactive();
            }

            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                if (!heard) {
                    heard = true;
                    security.problems().resolved(address.getAddress());
                }
                heardNanos = System.nanoTime();
                context.fireChannelRead(bytes);
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
                security.rejection(address.getAddress(), failure).ifPresent(reason -> rejection = reason);
                context.fireExceptionCaught(failure);
            }
        }
    }

    private static final class Reply extends ClientCall.Listener<byte[]> {
        private final CompletableFuture<byte[]> message = new CompletableFuture<>();

        @Override
        public void onMessage(byte[] answer) {
            message.complete(answer);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!message.isDone()) {
                message.completeExceptionally(new StatusException(status));
            }
        }
    }
}
