package dev.quorumvip.agent.linux.probe;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * A connection with one deadline for everything that is read from it, also by TLS. The timeout of a normal socket
 * starts anew with each read, so a server that sends single bytes could delay a check for ever.
 */
final class DeadlineSocket extends Socket {
    private final Deadline deadline;

    /** Ignores the proxy settings of the JVM. */
    private DeadlineSocket(Deadline deadline) {
        super(Proxy.NO_PROXY);
        this.deadline = deadline;
    }

    /**
     * Connects to the first of the addresses that accepts. Each gets an equal share of the remaining time, so that one
     * that does not answer leaves time for the others.
     *
     * @throws IOException the first address's failure, if none accepts
     */
    static DeadlineSocket open(List<InetAddress> addresses, int port, Deadline deadline) throws IOException {
        List<IOException> failures = new ArrayList<>();
        for (InetAddress address : addresses) {
            DeadlineSocket socket = new DeadlineSocket(deadline);
            try {
                int share = Math.ceilDiv(deadline.millisLeft(), addresses.size() - failures.size());
                socket.connect(new InetSocketAddress(address, port), share);
                return socket;
            } catch (IOException e) {
                socket.close();
                failures.add(e);
            }
        }
        throw failures.getFirst();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                setSoTimeout(deadline.millisLeft());
                return super.read();
            }

            @Override
            public int read(byte[] bytes, int from, int length) throws IOException {
                setSoTimeout(deadline.millisLeft());
                return super.read(bytes, from, length);
            }
        };
    }
}
