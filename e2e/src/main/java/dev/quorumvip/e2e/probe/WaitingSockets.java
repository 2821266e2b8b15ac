package dev.quorumvip.e2e.probe;

import dev.quorumvip.e2e.net.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

/** One end of TCP connections that wait in silence, as a database session does. It notes when they end. */
public final class WaitingSockets implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final int BACKLOG = 4_096;

    private final Selector selector = Selector.open();
    private final Thread thread =
            Thread.ofPlatform().name("waiting-sockets").daemon().unstarted(this::watch);
    private final ByteBuffer buffer = ByteBuffer.allocate(64);
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger received = new AtomicInteger();
    private volatile Instant lastEnd = Instant.EPOCH;
    private volatile boolean closed;

    private WaitingSockets() throws IOException {}

    /** Accepts connections on all addresses of both families. */
    public static WaitingSockets listen(NetworkNamespace where, int port) throws Exception {
        WaitingSockets server = new WaitingSockets();
        ServerSocketChannel listener = where.call(ServerSocketChannel::open);
        listener.bind(new InetSocketAddress(port), BACKLOG);
        listener.configureBlocking(false).register(server.selector, SelectionKey.OP_ACCEPT);
        server.thread.start();
        return server;
    }

    /** Returns when all connections are established. */
    public static WaitingSockets connect(NetworkNamespace from, String ip, int port, int count) throws Exception {
        WaitingSockets client = new WaitingSockets();
        InetSocketAddress server = new InetSocketAddress(InetAddress.ofLiteral(ip), port);
        try {
            return from.call(() -> {
                for (int i = 0; i < count; i++) {
                    client.connect(server);
                }
                return client;
            });
        } catch (Exception e) {
            client.closed = true;
            throw e;
        } finally {
            client.thread.start();
        }
    }

    private void connect(InetSocketAddress server) throws IOException {
        SocketChannel channel = SocketChannel.open();
        try {
            channel.socket().connect(server, (int) CONNECT_TIMEOUT.toMillis());
            add(channel);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private void add(SocketChannel channel) throws IOException {
        // Closing leaves nothing behind that retransmits, or occupies the port.
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        open.incrementAndGet();
    }

    /** How many connections have not ended. */
    public int open() {
        return open.get();
    }

    public Instant lastEnd() {
        return lastEnd;
    }

    /** The bytes received on all connections. */
    public int received() {
        return received.get();
    }

    /** Sends a byte on each connection. */
    public void send() throws IOException {
        for (SelectionKey key : selector.keys()) {
            if (key.channel() instanceof SocketChannel channel) {
                channel.write(ByteBuffer.allocate(1));
            }
        }
    }

    private void watch() {
        try (selector) {
            while (!closed) {
                selector.select(this::ready);
            }
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void ready(SelectionKey key) {
        try {
            if (key.channel() instanceof ServerSocketChannel listener) {
                for (SocketChannel each = listener.accept(); each != null; each = listener.accept()) {
                    add(each);
                }
            } else if (hasEnded((SocketChannel) key.channel())) {
                key.channel().close();
                lastEnd = Instant.now();
                open.decrementAndGet();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasEnded(SocketChannel channel) {
        try {
            int count = channel.read(buffer.clear());
            received.addAndGet(Math.max(0, count));
            return count < 0;
        } catch (IOException e) {
            return true;
        }
    }

    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
