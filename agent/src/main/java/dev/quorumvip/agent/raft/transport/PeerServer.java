package dev.quorumvip.agent.raft.transport;

import dev.quorumvip.agent.runtime.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.DecompressorRegistry;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.HandlerRegistry;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerMethodDefinition;
import org.apache.ratis.thirdparty.io.grpc.ServerStreamTracer;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.jspecify.annotations.Nullable;

/** Serves RPCs from peers. Each request runs on a virtual thread; everything else runs on Netty's thread. */
public final class PeerServer implements AutoCloseable {
    /** The stream limit per connection. */
    static final int STREAMS_MAX = 64;

    private static final int HEADER_BYTES_MAX = 2_048;

    /** The limit on the total size of all requests in progress. */
    private static final int REQUEST_BYTES_MAX = 4 << 20;

    /** The cost of a request in addition to its message: a thread and its stack. */
    private static final int REQUEST_OVERHEAD_BYTES = 4 << 10;

    /** Only the state or the status of more than a thousand VIPs is this large. */
    private static final int LARGE_ANSWER_BYTES = 3 << 19;

    /** The timeout for the first request of a call. No agent waits longer than this for the answer. */
    private static final Duration FIRST_REQUEST = Duration.ofSeconds(10);

    /** The timeout for a connection without calls. */
    private static final Duration IDLE = Duration.ofMinutes(1);

    private static final int RESETS_EACH_SECOND_MAX = 500;
    private static final Duration CLOSING = Duration.ofSeconds(1);

    /** Answers the requests of one method. The requests of one call are handled sequentially. */
    @FunctionalInterface
    public interface Answer {
        /** @throws IOException whose message is sent to the caller */
        byte[] to(byte[] request) throws IOException, InterruptedException;
    }

    private final InboundConnections connections;
    private final Semaphore requestBytes = new Semaphore(REQUEST_BYTES_MAX);

    /** For those that wait for Netty's thread. */
    private final Semaphore largeAnswers = new Semaphore(2);

    private final Server server;

    public PeerServer(InetSocketAddress address, PortSecurity security, Map<PeerMethod, Answer> answers) {
        connections = new InboundConnections(security);
        server = Netty.server(address)
                .channelFactory(() -> {
                    NioServerSocketChannel listener = new NioServerSocketChannel();
                    listener.pipeline().addLast(connections);
                    return listener;
                })
                .maxConcurrentCallsPerConnection(STREAMS_MAX)
                .maxInboundMetadataSize(HEADER_BYTES_MAX)
                .maxRstFramesPerWindow(RESETS_EACH_SECOND_MAX, 1)
                .maxConnectionIdle(IDLE.toMillis(), TimeUnit.MILLISECONDS)
                .decompressorRegistry(DecompressorRegistry.emptyInstance())
                .addTransportFilter(new Greeting())
                .addStreamTracerFactory(new TooLarge())
                .fallbackHandlerRegistry(new Methods(answers))
                .build();
    }

    /** Starts listening. */
    public void start() throws IOException {
        server.start();
    }

    /** Stops listening, and closes the connections. The port is free when this returns. */
    @Override
    public void close() {
        server.shutdownNow();
        Netty.LOOP.execute(connections::closeAll);
        try {
            server.awaitTermination(CLOSING.toMillis(), TimeUnit.MILLISECONDS);
            // The JDK closes a registered socket only in the selector's next round. A timer that is set on its thread
            // fires after that.
            CountDownLatch selected = new CountDownLatch(1);
            Netty.LOOP.execute(() -> {
                var _ = Netty.LOOP.schedule(selected::countDown, 1, TimeUnit.MILLISECONDS);
            });
            var unused = selected.await(CLOSING.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private InboundConnections.@Nullable Connection connectionOf(Attributes transport) {
        return connections.from(transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    private final class Methods extends HandlerRegistry {
        private final Map<String, ServerMethodDefinition<?, ?>> byName = new HashMap<>();

        Methods(Map<PeerMethod, Answer> answers) {
            answers.forEach((method, answer) -> byName.put(
                    method.descriptor().getFullMethodName(),
                    ServerMethodDefinition.create(method.descriptor(), (call, headers) -> begin(call, answer))));
        }

        private ServerCall.Listener<byte[]> begin(ServerCall<byte[], byte[]> call, Answer answer) {
            InboundConnections.Connection connection = connectionOf(call.getAttributes());
            return connection == null ? new ServerCall.Listener<>() {} : new Call(call, answer, connection);
        }

        @Override
        public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
            return byName.get(name);
        }
    }

    private final class Greeting extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes transport) {
            InboundConnections.Connection connection = connectionOf(transport);
            if (connection != null) {
                connection.established();
            }
            return transport;
        }
    }

    /** Logs oversized messages. gRPC rejects them by itself, and notifies only its tracers. */
    private final class TooLarge extends ServerStreamTracer.Factory {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new ServerStreamTracer() {
                private InboundConnections.@Nullable Connection connection;

                @Override
                public void serverCallStarted(ServerCallInfo<?, ?> call) {
                    connection = connectionOf(call.getAttributes());
                }

                @Override
                public void streamClosed(Status status) {
                    if (connection != null && status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                        connection.logRefusal(String.valueOf(status.getDescription()));
                    }
                }
            };
        }
    }

    /** One call, with one request. A streaming call ends when the client has ended its side too. */
    private final class Call extends ServerCall.Listener<byte[]> {
        private final ServerCall<byte[], byte[]> call;
        private final Answer answer;
        private final InboundConnections.Connection connection;
        private final Future<?> stall;
        private boolean answering;
        private boolean halfClosed;
        private boolean closed;

        Call(ServerCall<byte[], byte[]> call, Answer answer, InboundConnections.Connection connection) {
            this.call = call;
            this.answer = answer;
            this.connection = connection;
            this.stall = connection.refuseAfter(FIRST_REQUEST, "the client did not send a complete request in time");
            connection.callsChanged(1);
            call.request(1);
        }

        @Override
        public void onMessage(byte[] request) {
            stall.cancel(false);
            int cost = request.length + REQUEST_OVERHEAD_BYTES;
            if (!requestBytes.tryAcquire(cost)) {
                close(Status.RESOURCE_EXHAUSTED.withDescription("too many requests are waiting"));
                return;
            }
            answering = true;
            Threads.task("raft-request").start(() -> {
                try {
                    byte[] reply = answer.to(request);
                    if (reply.length < LARGE_ANSWER_BYTES) {
                        Netty.LOOP.execute(() -> send(reply));
                    } else {
                        sendIfThereIsRoom(reply);
                    }
                } catch (IOException | InterruptedException | RuntimeException e) {
                    Netty.LOOP.execute(() -> close(Status.INTERNAL.withDescription(String.valueOf(e.getMessage()))));
                } finally {
                    requestBytes.release(cost);
                }
            });
        }

        /** Callers repeat a query that takes too long, so large answers would pile up on a busy leader. */
        private void sendIfThereIsRoom(byte[] reply) {
            Runnable refuse = () -> close(Status.UNAVAILABLE.withDescription("other large answers are being sent"));
            if (!largeAnswers.tryAcquire()) {
                Netty.LOOP.execute(refuse);
                return;
            }
            Netty.LOOP.execute(() -> {
                largeAnswers.release();
                if (connections.hasRoomFor(reply.length)) {
                    send(reply);
                } else {
                    refuse.run();
                }
            });
        }

        private void send(byte[] reply) {
            answering = false;
            if (closed) {
                return;
            }
            call.sendHeaders(new Metadata());
            call.sendMessage(reply);
            if (halfClosed || call.getMethodDescriptor().getType().serverSendsOneMessage()) {
                close(Status.OK);
            }
        }

        @Override
        public void onHalfClose() {
            halfClosed = true;
            if (!answering) {
                close(Status.OK);
            }
        }

        private void close(Status status) {
            if (!closed) {
                closed = true;
                call.close(status, new Metadata());
            }
        }

        @Override
        public void onCancel() {
            onComplete();
        }

        @Override
        public void onComplete() {
            closed = true;
            stall.cancel(false);
            connection.callsChanged(-1);
        }
    }
}
