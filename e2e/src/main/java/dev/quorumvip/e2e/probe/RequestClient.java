package dev.quorumvip.e2e.probe;

import dev.quorumvip.e2e.net.NetworkNamespace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Sends a request on each of its flows at an interval, and never waits for a server. */
public final class RequestClient implements AutoCloseable {
    /** After this many rounds a connection attempt is given up, and a flow that renews itself starts again. */
    private static final int ROUNDS = 5;

    private final Thread thread;

    public enum Kind {
        /** Always from the same port. */
        UDP,
        /** From a new port every few requests. */
        NEW_UDP,
        /** One connection for as long as it lasts. */
        TCP,
        /** A new connection every few requests. */
        NEW_TCP
    }

    /** @param name how servers record its requests */
    public record Flow(String name, Kind kind, Optional<InetAddress> source, InetSocketAddress target) {}

    private RequestClient(Thread thread) {
        this.thread = thread;
    }

    static RequestClient start(NetworkNamespace from, List<Flow> flows, Duration interval) throws Exception {
        List<Sender> senders = flows.stream().map(Sender::new).toList();
        // The thread inherits the namespace.
        return new RequestClient(
                from.call(() -> Thread.ofPlatform().name("client").daemon().start(() -> run(senders, interval))));
    }

    private static void run(List<Sender> senders, Duration interval) {
        try {
            while (true) {
                senders.forEach(Sender::step);
                Thread.sleep(interval);
            }
        } catch (InterruptedException e) {
            senders.forEach(Sender::disconnect);
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private static final class Sender {
        private final Flow flow;
        private @Nullable NetworkChannel channel;
        private int age;

        Sender(Flow flow) {
            this.flow = flow;
        }

        void step() {
            try {
                if (channel == null) {
                    connect();
                }
                boolean renews = flow.kind() == Kind.NEW_UDP || flow.kind() == Kind.NEW_TCP;
                if (channel instanceof DatagramChannel udp) {
                    udp.send(request(), flow.target());
                } else if (channel instanceof SocketChannel tcp && tcp.finishConnect()) {
                    ByteBuffer request = request();
                    tcp.write(request);
                    if (request.hasRemaining()) {
                        disconnect();
                    }
                } else {
                    renews = true;
                }
                if (++age >= ROUNDS && renews) {
                    disconnect();
                }
            } catch (IOException e) {
                // Refused, reset or dropped on this machine.
                if (flow.kind() != Kind.UDP) {
                    disconnect();
                }
            }
        }

        private void connect() throws IOException {
            age = 0;
            InetSocketAddress source =
                    flow.source().map(ip -> new InetSocketAddress(ip, 0)).orElse(null);
            if (flow.kind() == Kind.UDP || flow.kind() == Kind.NEW_UDP) {
                DatagramChannel udp = DatagramChannel.open();
                channel = udp;
                udp.bind(source).configureBlocking(false);
            } else {
                SocketChannel tcp = SocketChannel.open();
                channel = tcp;
                tcp.setOption(StandardSocketOptions.TCP_NODELAY, true)
                        .setOption(StandardSocketOptions.SO_LINGER, 0)
                        .bind(source)
                        .configureBlocking(false);
                tcp.connect(flow.target());
            }
        }

        private ByteBuffer request() {
            long now = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
            return ByteBuffer.wrap((now + " " + flow.name() + "\n").getBytes(StandardCharsets.UTF_8));
        }

        void disconnect() {
            NetworkChannel open = channel;
            channel = null;
            try {
                if (open != null) {
                    open.close();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
