package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.agent.runtime.Threads;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.logging.Level;
import java.util.logging.Logger;
import jdk.net.ExtendedSocketOptions;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.buffer.UnpooledByteBufAllocator;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioChannelOption;

/** The Netty settings that clients and servers share. */
final class Netty {
    /** Twice the largest piece of a snapshot. */
    static final int MESSAGE_BYTES_MAX = 2 << 20;

    /** A spare gets the leader's whole state, or its view of all VIPs, as one answer. */
    private static final int ANSWER_BYTES_MAX = 16 << 20;

    /** A fixed HTTP/2 window. By default gRPC sends pings to tune it. */
    private static final int WINDOW_BYTES = 1 << 20;

    /** For the TLS handshake and the HTTP/2 preface together. */
    static final Duration HANDSHAKE = Duration.ofSeconds(5);

    private static final String LIBRARIES = "org.apache.ratis.thirdparty.io.";

    /** A field, because java.util.logging forgets the level of a logger that nothing refers to. */
    private static final Logger GRPC_LOG = Logger.getLogger(LIBRARIES + "grpc");

    static {
        // gRPC prints a stack trace for each bad connection. This package logs them, at a limited rate.
        GRPC_LOG.setLevel(Level.OFF);
        // Netty would unpack native libraries into the temporary directory, which may be read-only.
        System.setProperty(LIBRARIES + "netty.transport.noNative", "true");
        // It only names channels. Netty would search the interfaces for one.
        System.setProperty(LIBRARIES + "netty.machineId", "02:00:00:00:00:00");
    }

    /** The one thread for all of Raft's connections. Nothing that runs on it may block. */
    static final EventLoop LOOP = loop("raft-io");

    private Netty() {}

    /** gRPC's builders come from here, because loading them reads the properties above. */
    static NettyServerBuilder server(InetSocketAddress address) {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(LOOP)
                .workerEventLoopGroup(LOOP)
                .withOption(ChannelOption.ALLOCATOR, allocator())
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .directExecutor();
        keepAlive().forEach(builder::withChildOption);
        return builder;
    }

    static NettyChannelBuilder client(InetSocketAddress address) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(address)
                .eventLoopGroup(LOOP)
                .withOption(ChannelOption.ALLOCATOR, allocator())
                .flowControlWindow(WINDOW_BYTES)
                .maxInboundMessageSize(ANSWER_BYTES_MAX)
                .directExecutor();
        keepAlive().forEach(builder::withOption);
        return builder;
    }

    static EventLoop loop(String name) {
        return new NioEventLoopGroup(1, daemon(name)).next();
    }

    static ThreadFactory daemon(String name) {
        return Threads.worker(name).factory();
    }

    /** Unpooled: a pool would hold megabytes for a few calls a second. */
    static UnpooledByteBufAllocator allocator() {
        return new UnpooledByteBufAllocator(false, true);
    }

    /** With these, the kernel ends a connection 25 s after its peer has vanished. */
    private static Map<ChannelOption<Integer>, Integer> keepAlive() {
        return Map.of(
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), 10,
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), 5,
                NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), 3);
    }

    /** Closes the socket at once. TLS and HTTP/2 would first wait until the peer has read their last frames. */
    static void abort(Channel channel) {
        LOOP.execute(() -> {
            if (!channel.isRegistered()) {
                channel.unsafe().closeForcibly();
                return;
            }
            ChannelHandlerContext first = channel.pipeline().firstContext();
            var unused = first == null ? channel.close() : first.close();
        });
    }
}
