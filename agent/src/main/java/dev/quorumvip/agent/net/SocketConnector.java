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

    private enum Result {
        ACCEPTED,
        REFUSED,
        UNREACHABLE
    }

    @Override
    public CompletableFuture<Boolean> connects(ClusterAddress to) {
        return attempt(to, PortWatch.ROUND).thenApply(result -> result == Result.ACCEPTED);
    }

    @Override
    public CompletableFuture<Boolean> answers(ClusterAddress to) {
        return attempt(to, AT_ONCE).thenApply(result -> result != Result.UNREACHABLE);
    }

    /** Whether the machine is reachable, and nothing listens on that port. */
    public CompletableFuture<Boolean> refuses(ClusterAddress to) {
        return attempt(to, AT_ONCE).thenApply(result -> result == Result.REFUSED);
    }

    private CompletableFuture<Result> attempt(ClusterAddress to, Duration timeout) {
        return CompletableFuture.supplyAsync(() -> connect(to, timeout), Threads.task("port-test")::start);
    }

    private Result connect(ClusterAddress to, Duration timeout) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(to.toSocketAddress(), Math.toIntExact(timeout.toMillis()));
            return Result.ACCEPTED;
        } catch (ConnectException e) {
            return Result.REFUSED;
        } catch (IOException e) {
            return Result.UNREACHABLE;
        }
    }
}
