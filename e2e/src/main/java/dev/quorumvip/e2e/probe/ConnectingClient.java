package dev.quorumvip.e2e.probe;

import dev.quorumvip.e2e.net.NetworkNamespace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListSet;

/** Opens a TCP connection at an interval, and records when one was accepted. Unlike a ping, it notices a dead server. */
public final class ConnectingClient implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(4);

    private final InetSocketAddress server;
    private final NavigableSet<Instant> accepted = new ConcurrentSkipListSet<>();
    private final Metronome metronome;

    private ConnectingClient(InetSocketAddress server) {
        this.server = server;
        this.metronome = new Metronome("connecting-client", INTERVAL, beat -> connect());
    }

    public static ConnectingClient start(NetworkNamespace from, InetSocketAddress server) throws Exception {
        // The thread inherits the namespace.
        return from.call(() -> {
            ConnectingClient client = new ConnectingClient(server);
            client.metronome.start();
            return client;
        });
    }

    private void connect() {
        try (Socket socket = new Socket()) {
            socket.setSoLinger(true, 0);
            socket.connect(server, Math.toIntExact(INTERVAL.toMillis()));
            accepted.add(Instant.now());
        } catch (IOException refused) {
            // It shows as a gap.
        }
    }

    /** The longest time in that span without an accepted connection, less the interval. */
    public Duration longestGap(Instant from, Instant to) {
        Instant last = from;
        Duration longest = INTERVAL;
        for (Instant at : accepted.subSet(from, to)) {
            longest = longer(longest, Duration.between(last, at));
            last = at;
        }
        return longer(longest, Duration.between(last, to)).minus(INTERVAL);
    }

    /** When a connection was last accepted before that moment. */
    public Optional<Instant> lastAccepted(Instant before) {
        return Optional.ofNullable(accepted.floor(before));
    }

    private static Duration longer(Duration a, Duration b) {
        return a.compareTo(b) > 0 ? a : b;
    }

    @Override
    public void close() {
        metronome.close();
    }
}
