package dev.quorumvip.agent.linux.probe;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/**
 * A connection with one deadline for everything that is read from it, also by TLS. The timeout of a normal socket
 * starts anew with each read, so a server that sends single bytes could delay a check for ever.
 */
final class DeadlineSocket extends Socket {
    private final Deadline deadline;

    /** Ignores the proxy settings of the JVM. */
    DeadlineSocket(Deadline deadline) {
        super(Proxy.NO_PROXY);
        this.deadline = deadline;
    }

    void open(InetAddress address, int port) throws IOException {
        connect(new InetSocketAddress(address, port), deadline.millisLeft());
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
