package dev.quorumvip.agent.raft.transport;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelDuplexHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.channel.PendingWriteQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admits the connections of one server before gRPC sees them. It adds what gRPC has no setting for: limits over all
 * connections together, and TLS beside plaintext on one port. Use it only on Netty's thread.
 */
final class InboundConnections extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(InboundConnections.class);

    private static final int CONNECTIONS_MAX = 256;

    /** A member needs one. This keeps a single machine from taking all. */
    static final int EACH_ADDRESS_MAX = 32;

    private static final int HANDSHAKES_MAX = 64;

    /** For the buffers and calls of all connections: a sixth of the agent's heap. */
    private static final long MEMORY_BYTES_MAX = 16 << 20;

    /** What gRPC and Netty hold for an open call, generously. */
    private static final int CALL_BYTES = 8 << 10;

    /** RFC 8446 §5.1: the first byte of a handshake record. HTTP/2 begins with 'P'. */
    private static final byte TLS_HANDSHAKE = 22;

    private static final Duration LOG_EACH = Duration.ofMinutes(1);

    private final PortSecurity security;
    private final Map<SocketAddress, Connection> open = new HashMap<>();
    private long nextLogNanos = System.nanoTime();
    private long unlogged;

    InboundConnections(PortSecurity security) {
        this.security = security;
    }

    /** Null if it has ended. */
    @Nullable
    Connection from(@Nullable SocketAddress peer) {
        return open.get(peer);
    }

    void closeAll() {
        List.copyOf(open.values()).forEach(Connection::abort);
    }

    /** A listening socket reads new channels. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel channel = (Channel) accepted;
        if (channel.remoteAddress() instanceof InetSocketAddress peer && admits(peer)) {
            Connection connection = new Connection(channel, peer);
            open.put(peer, connection);
            var unused = channel.closeFuture().addListener(closed -> connection.forget());
            channel.pipeline().addLast(connection);
            context.fireChannelRead(channel);
        } else {
            channel.unsafe().closeForcibly();
        }
    }

    private boolean admits(InetSocketAddress peer) {
        if (open.size() >= CONNECTIONS_MAX) {
            log(peer, "more than " + CONNECTIONS_MAX + " connections");
        } else if (count(other -> other.peer.getAddress().equals(peer.getAddress())) >= EACH_ADDRESS_MAX) {
            log(peer, "more than " + EACH_ADDRESS_MAX + " connections from one address");
        } else if (count(other -> !other.handshake.isDone()) >= HANDSHAKES_MAX) {
            log(peer, "more than " + HANDSHAKES_MAX + " unfinished handshakes");
        } else {
            return true;
        }
        return false;
    }

    private long count(Predicate<Connection> which) {
        return open.values().stream().filter(which).count();
    }

    /** Whether the buffers have room for a large answer. It has to leave some, or the next read would end a connection. */
    boolean hasRoomFor(int bytes) {
        long used = memory();
        return used < MEMORY_BYTES_MAX / 4 || used + bytes < MEMORY_BYTES_MAX * 3 / 4;
    }

    private long memory() {
        return open.values().stream().mapToLong(Connection::memory).sum();
    }

    /** Ends the connection that holds most, so that a member's small calls survive another client's large ones. */
    private void limitMemory() {
        if (memory() > MEMORY_BYTES_MAX) {
            Collections.max(open.values(), Comparator.comparingLong(Connection::memory))
                    .refuse("this client's unfinished requests use too much memory");
        }
    }

    private void log(InetSocketAddress peer, String reason) {
        long now = System.nanoTime();
        if (now - nextLogNanos < 0) {
            unlogged++;
            return;
        }
        LOG.atWarn()
                .addKeyValue("address", peer.getAddress().getHostAddress())
                .addKeyValue("reason", reason)
                .addKeyValue("more", unlogged)
                .log("refused a connection to the cluster port");
        nextLogNanos = now + LOG_EACH.toNanos();
        unlogged = 0;
    }

    /** One connection. It sits in front of gRPC, and behind TLS once the first byte has shown that there is TLS. */
    final class Connection extends ChannelDuplexHandler {
        private final Channel channel;
        private final InetSocketAddress peer;

        /** Its own, to measure what it holds. */
        private final UnpooledByteBufAllocator buffers = Netty.allocator();

        private final Future<?> handshake;

        /** gRPC sends its settings at once. They wait here for the client's first byte. */
        private @Nullable PendingWriteQueue held;

        private boolean aborted;
        private int calls;

        private Connection(Channel channel, InetSocketAddress peer) {
            this.channel = channel;
            this.peer = peer;
            this.handshake = refuseAfter(Netty.HANDSHAKE, "no complete handshake");
        }

        /** The client has sent its HTTP/2 settings. */
        void established() {
            handshake.cancel(false);
            security.problems().resolved(peer.getAddress());
        }

        void callsChanged(int by) {
            calls += by;
        }

        /** Ends the connection unless the result is cancelled in time. */
        Future<?> refuseAfter(Duration limit, String reason) {
            return Netty.LOOP.schedule(
                    () -> refuse(reason + " in " + limit.toSeconds() + " s"), limit.toMillis(), TimeUnit.MILLISECONDS);
        }

        void logRefusal(String reason) {
            log(peer, reason);
        }

        private void refuse(String reason) {
            if (!aborted) {
                logRefusal(reason);
                abort();
            }
        }

        private void abort() {
            aborted = true;
            forget();
            Netty.abort(channel);
        }

        private void forget() {
            handshake.cancel(false);
            open.remove(peer, this);
        }

        private long memory() {
            return buffers.metric().usedHeapMemory() + buffers.metric().usedDirectMemory() + (long) calls * CALL_BYTES;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            channel.config().setAllocator(buffers);
            held = new PendingWriteQueue(context);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            PendingWriteQueue settings = held;
            if (settings != null && bytes.isReadable() && !aborted) {
                byte first = bytes.getByte(bytes.readerIndex());
                if (first == HandOut.FIRST_BYTE && security.handOut().isPresent()) {
                    handOut(context, security.handOut().get(), bytes);
                    return;
                }
                choose(context, first == TLS_HANDSHAKE);
                if (aborted) {
                    bytes.release();
                    return;
                }
                held = null;
                var unused = settings.removeAndWriteAll();
                context.flush();
                // From the start, where there may be TLS now.
                context.pipeline().fireChannelRead(bytes);
                return;
            }
            if (aborted) {
                bytes.release();
            } else {
                context.fireChannelRead(bytes);
            }
        }

        /** gRPC sees nothing of this connection but its end. */
        private void handOut(ChannelHandlerContext context, HandOutServer.Source source, ByteBuf first) {
            Runnable requested = () -> {
                handshake.cancel(false);
                Future<?> limit = refuseAfter(HandOut.LIMIT, "no decision about the cluster secret");
                var _ = channel.closeFuture().addListener(_ -> limit.cancel(false));
            };
            context.pipeline()
                    .addFirst(new HandOutServer(source, peer.getAddress(), requested))
                    .fireChannelRead(first);
        }

        private void choose(ChannelHandlerContext context, boolean tls) {
            if (!security.accepts(tls)) {
                refuse(security.mismatch(peer.getAddress()));
            } else {
                security.server(channel, tls).ifPresent(context.pipeline()::addFirst);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            context.fireChannelReadComplete();
            limitMemory();
        }

        @Override
        public void write(ChannelHandlerContext context, Object bytes, ChannelPromise written) {
            if (held == null) {
                var unused = context.write(bytes, written);
            } else {
                held.add(bytes, written);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            security.rejection(peer.getAddress(), failure).ifPresent(this::logRefusal);
            context.fireExceptionCaught(failure);
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            if (held != null) {
                held.removeAndFailAll(new ClosedChannelException());
            }
        }
    }
}
