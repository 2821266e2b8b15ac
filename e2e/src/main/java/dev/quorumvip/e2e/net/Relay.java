package dev.quorumvip.e2e.net;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A port on loopback that leads to one inside a namespace: for clients that live in this JVM, or for one inside that is to be
 * cut off from what it asks. Ends with {@link #close}.
 */
public final class Relay implements AutoCloseable {
    private static final int CONNECT_MILLIS = 2_000;

    private final NetworkNamespace namespace;
    private final InetSocketAddress target;
    private final ServerSocket listening;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final Set<Socket> muted = ConcurrentHashMap.newKeySet();

    private Relay(NetworkNamespace namespace, InetSocketAddress target, ServerSocket listening) {
        this.namespace = namespace;
        this.target = target;
        this.listening = listening;
        Thread.ofVirtual().name("relay").start(this::accept);
    }

    /** Listens on this machine's loopback from now on. */
    public static Relay to(NetworkNamespace namespace, InetSocketAddress target) throws IOException {
        return new Relay(namespace, target, listen());
    }

    /** Listens on the namespace's own loopback from now on. */
    public static Relay within(NetworkNamespace namespace, InetSocketAddress target) throws Exception {
        return new Relay(namespace, target, namespace.call(Relay::listen));
    }

    /** Listens on a port of all the namespace's addresses from now on. */
    public static Relay onPort(NetworkNamespace namespace, int port, InetSocketAddress target) throws Exception {
        return new Relay(namespace, target, namespace.call(() -> new ServerSocket(port)));
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
    }

    public int port() {
        return listening.getLocalPort();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket near = listening.accept();
                open.add(near);
                Thread.ofVirtual().name("relay").start(() -> connect(near));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void connect(Socket near) {
        try {
            Socket far = namespace.call(() -> {
                Socket socket = new Socket();
                socket.connect(target, CONNECT_MILLIS);
                return socket;
            });
            open.add(far);
            Thread.ofVirtual().name("relay").start(() -> pass(far, near));
            pass(near, far);
        } catch (Exception nobodyThere) {
            // The client sees a connection that breaks, as it would without a relay.
            drop(near);
        }
    }

    private void pass(Socket from, Socket to) {
        try {
            // Otherwise each request waits 40 ms for a delayed acknowledgement.
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[16_384];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                if (!muted.contains(from)) {
                    out.write(buffer, 0, count);
                }
            }
            if (!muted.contains(from)) {
                to.shutdownOutput();
            }
        } catch (IOException broken) {
            drop(from);
            drop(to);
        }
    }

    /**
     * Passes on nothing more of the connections that are open now, and tells neither side: as when a machine in between lost its
     * power. New ones work.
     *
     * @return how many ends there were
     */
    public int forgetConnections() {
        muted.addAll(open);
        return muted.size();
    }

    private void drop(Socket socket) {
        open.remove(socket);
        muted.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // It is gone either way.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        Set.copyOf(open).forEach(this::drop);
    }
}
