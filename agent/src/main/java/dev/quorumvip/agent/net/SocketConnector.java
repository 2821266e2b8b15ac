package dev.quorumvip.agent.net;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;

/**
 * Tests a TCP port with a socket, on a thread of its own.
 *
 * @param source this node's cluster address, because firewalls may admit only that
 */
public record SocketConnector(InetAddress source) implements PortWatch.Connector {
    @Override
    public CompletableFuture<Boolean> connects(ClusterAddress to) {
        return CompletableFuture.supplyAsync(
                () -> connect(to), Thread.ofVirtual().name("port-test")::start);
    }

    private boolean connect(ClusterAddress to) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(source, 0));
            socket.connect(to.toSocketAddress(), Math.toIntExact(PortWatch.ROUND.toMillis()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
