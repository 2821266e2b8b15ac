package dev.quorumvip.agent.raft;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

/** Passes TCP connections on to a peer, and can have them stand still without an end, as a network that is cut does. */
final class TcpRelay implements AutoCloseable {
    /** In bytes: a peer's settings and its answer to the first heartbeat take less, and with its next answer it has sent more. */
    private static final int GREETING = 250;

    private final ServerSocket server;
    private final ClusterAddress target;
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private volatile boolean cut;
    private volatile CountDownLatch held = new CountDownLatch(0);

    private static final class Connection {
        private final Socket near;
        private final Socket far;
        private volatile boolean stuck;

        private Connection(Socket near, Socket far, boolean stuck) {
            this.near = near;
            this.far = far;
            this.stuck = stuck;
        }
    }

    TcpRelay(ClusterAddress target) throws IOException {
        this.target = target;
        this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    ClusterAddress address() {
        return new ClusterAddress(server.getInetAddress(), server.getLocalPort());
    }

    /** From now on nothing passes. */
    void cut() {
        cut = true;
        connections.forEach(connection -> connection.stuck = true);
    }

    /** New connections pass; those from before go on to stand still. */
    void heal() {
        cut = false;
    }

    /** From now on answers arrive after {@link #release()} only, but for what a connection begins with. */
    void holdAnswers() {
        held = new CountDownLatch(1);
    }

    void release() {
        held.countDown();
    }

    /** Ends all connections, with the answers that were held. New ones pass. */
    void loseAnswers() {
        for (Connection connection : connections) {
            connection.stuck = true;
            close(connection);
        }
        release();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Connection connection = new Connection(server.accept(), new Socket(target.ip(), target.port()), cut);
                connections.add(connection);
                Thread.ofVirtual().start(() -> pass(connection, connection.near, connection.far, Integer.MAX_VALUE));
                Thread.ofVirtual().start(() -> pass(connection, connection.far, connection.near, GREETING));
            } catch (IOException e) {
                // Closed, or the peer is not there: whoever connects tries again.
            }
        }
    }

    private void pass(Connection connection, Socket from, Socket to, int free) {
        try (InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream()) {
            byte[] buffer = new byte[8192];
            int passed = 0;
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                passed += read;
                if (passed > free) {
                    held.await();
                }
                if (!connection.stuck) {
                    out.write(buffer, 0, read);
                }
            }
        } catch (IOException | InterruptedException e) {
            // One of the two has closed it; the other one learns of it by the end of this.
        }
    }

    @Override
    public void close() {
        release();
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        connections.forEach(TcpRelay::close);
    }

    private static void close(Connection connection) {
        try {
            connection.near.close();
            connection.far.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
