package dev.quorumvip.agent.raft.grpc;

import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.net.StandardSocketOptions;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;

/** What both ends of a connection have in common below HTTP/2. */
final class GrpcSockets {
    /** For all that is said before the first call. */
    private static final Duration GREETING = Duration.ofSeconds(5);

    // The kernel asks a peer that is silent so often, and ends the connection of one that is gone.
    private static final int SILENT_SECONDS = 10;
    private static final int BETWEEN_PROBES_SECONDS = 5;
    private static final int PROBES = 3;

    private GrpcSockets() {}

    /** Closes a socket that nobody needs any more. */
    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It was broken already.
        }
    }

    /**
     * Makes a connection ready to speak HTTP/2. Reading from it fails after {@link #GREETING}, until somebody sets another limit.
     *
     * @param tls both sides have to show a certificate; empty to speak in clear
     */
    static Socket prepared(Socket socket, boolean client, Optional<SSLContext> tls) throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, SILENT_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, BETWEEN_PROBES_SECONDS);
        socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, PROBES);
        socket.setSoTimeout((int) GREETING.toMillis());
        if (tls.isEmpty()) {
            return socket;
        }
        SSLSocket secured = (SSLSocket) tls.get()
                .getSocketFactory()
                .createSocket(socket, socket.getInetAddress().getHostAddress(), socket.getPort(), true);
        secured.setUseClientMode(client);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setNeedClientAuth(true);
        // RFC 9113 section 3.2; gRPC insists on it.
        parameters.setApplicationProtocols(new String[] {"h2"});
        secured.setSSLParameters(parameters);
        secured.startHandshake();
        return secured;
    }
}
