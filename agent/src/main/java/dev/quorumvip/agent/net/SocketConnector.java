package dev.quorumvip.agent.net;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Tests a TCP port with a socket, on a thread of its own.
 *
 * @param source this node's cluster address, because firewalls may admit only that
 */
public record SocketConnector(InetAddress source) implements PortWatch.Connector {
    /** Longer than a round trip, and too short for a link to come back and still count. */
    private static final Duration AT_ONCE = Duration.ofMillis(200);

    @Override
    public CompletableFuture<Boolean> connects(ClusterAddress to) {
        return CompletableFuture.supplyAsync(
                () -> connect(to, PortWatch.ROUND, false), Threads.task("port-test")::start);
    }

    @Override
    public CompletableFuture<Boolean> answers(ClusterAddress to) {
        return CompletableFuture.supplyAsync(() -> connect(to, AT_ONCE, true), Threads.task("port-test")::start);
    }

    private boolean connect(ClusterAddress to, Duration timeout, boolean ifRefused) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(to.toSocketAddress(), Math.toIntExact(timeout.toMillis()));
            return true;
        } catch (ConnectException e) {
            return ifRefused;
        } catch (IOException e) {
            return false;
        }
    }
}
