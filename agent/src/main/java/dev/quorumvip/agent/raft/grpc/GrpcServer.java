package dev.quorumvip.agent.raft.grpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers calls. */
public final class GrpcServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(GrpcServer.class);

    /** Many more than a cluster has members, and few enough for the memory of a small machine. */
    private static final int CONNECTIONS_MAX = 256;

    /** After a connection that could not be taken, for example because the process has too many files open. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private static final Duration CLOSING = Duration.ofSeconds(1);

    // https://grpc.github.io/grpc/core/md_doc_statuscodes.html
    private static final int OK = 0;
    private static final int UNIMPLEMENTED = 12;
    private static final int INTERNAL = 13;

    /** Answers the requests of one method, one after the other for each call. */
    @FunctionalInterface
    public interface Answer {
        /** @throws IOException whose message is told to who has called */
        byte[] to(byte[] request) throws IOException, InterruptedException;
    }

    private final InetSocketAddress address;
    private final Optional<SSLContext> tls;
    private final Map<String, Answer> answers;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final ServerSocket listener;
    private volatile @Nullable Thread accepting;

    /**
     * @param tls who this side is, and whom it trusts; empty to speak in clear
     * @param answers by the paths of the methods
     */
    public GrpcServer(InetSocketAddress address, Optional<SSLContext> tls, Map<String, Answer> answers)
            throws IOException {
        this.address = address;
        this.tls = tls;
        this.answers = Map.copyOf(answers);
        this.listener = new ServerSocket();
    }

    /** Begins to listen. */
    public void start() throws IOException {
        listener.bind(address);
        accepting = Thread.ofVirtual().name("grpc-server").start(this::accept);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket socket = listener.accept();
                if (connections.size() >= CONNECTIONS_MAX) {
                    log.atWarn()
                            .addKeyValue("connections", CONNECTIONS_MAX)
                            .log("too many connections of other agents");
                    socket.close();
                } else {
                    connections.add(socket);
                    Thread.ofVirtual().name("grpc-connection").start(() -> serve(socket));
                }
            } catch (IOException e) {
                if (!listener.isClosed()) {
                    pause();
                }
            }
        }
        connections.forEach(GrpcSockets::close);
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void serve(Socket socket) {
        try {
            Http2Connection connection = new Http2Connection(socket, false, tls, this::begin);
            connection.begin();
            connection.run();
        } catch (IOException | RuntimeException e) {
            log.atDebug()
                    .addKeyValue("peer", socket.getRemoteSocketAddress())
                    .addKeyValue("reason", e)
                    .log("refused");
        } finally {
            GrpcSockets.close(socket);
            connections.remove(socket);
        }
    }

    private void begin(GrpcCall call) {
        Thread.ofVirtual().name("grpc-call").start(() -> {
            try {
                answer(call);
            } catch (IOException e) {
                // The connection has ended, and who has called knows it.
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void answer(GrpcCall call) throws IOException, InterruptedException {
        Answer method = answers.get(String.valueOf(call.field(HeaderBlock.PATH)));
        if (method == null) {
            call.end(UNIMPLEMENTED, "agents do not answer this");
            return;
        }
        for (byte[] request = call.next(); request != null; request = call.next()) {
            byte[] answer;
            try {
                answer = method.to(request);
            } catch (IOException | RuntimeException e) {
                call.end(INTERNAL, String.valueOf(e.getMessage()));
                return;
            }
            call.answer(answer);
        }
        call.end(OK, "");
    }

    /** Listens no more, and ends the connections. The next server can have the port when this returns. */
    @Override
    public void close() {
        GrpcSockets.close(listener);
        Thread last = accepting;
        if (last != null) {
            try {
                // It ends the connections, and the kernel frees the port when it no longer waits for new ones.
                last.join(CLOSING);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
