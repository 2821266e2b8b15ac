package dev.quorumvip.agent.raft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.tls.SecretIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Connections that the cluster secret protects. */
@Timeout(120)
class SecretTlsTest {
    private static final byte[] OLD = "the old secret of the cluster".getBytes(UTF_8);
    private static final byte[] NEW = "the new secret of the cluster".getBytes(UTF_8);
    private static final byte[] HELLO = "hello".getBytes(UTF_8);

    private final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
    private final AtomicInteger answered = new AtomicInteger();
    private final Deque<AutoCloseable> toClose = new ArrayDeque<>();

    @AfterEach
    void closeAll() throws Exception {
        while (!toClose.isEmpty()) {
            toClose.pop().close();
        }
    }

    @Test
    void holdersOfTheSecretCallEachOther() throws IOException {
        serve(PortSecurity.of(new SecretIdentity(OLD)));

        assertThat(call(client(PortSecurity.of(new SecretIdentity(OLD))))).isEqualTo(HELLO);
    }

    @Test
    void anotherSecretGetsNoCallThroughAndBothSidesKnowWhy() throws Exception {
        PortSecurity server = PortSecurity.of(new SecretIdentity(OLD));
        PortSecurity other = PortSecurity.of(new SecretIdentity(NEW));
        serve(server);
        PeerClient client = client(other);

        while (server.problems().recent().isEmpty() || other.problems().recent().isEmpty()) {
            assertThatThrownBy(() -> call(client)).isInstanceOf(IOException.class);
            Thread.sleep(50);
        }

        assertThat(answered).hasValue(0);
        assertThat(server.problems().recent()).singleElement().isInstanceOf(MachineDiagnostic.HandshakeFailed.class);
        assertThat(other.problems().recent()).singleElement().isInstanceOf(MachineDiagnostic.HandshakeFailed.class);
    }

    @Test
    void duringAChangeAnAgentSpeaksWithHoldersOfEitherSecret() throws Exception {
        SecretIdentity both = new SecretIdentity(OLD);
        both.accept(NEW);
        for (byte[] secret : new byte[][] {OLD, NEW}) {
            serve(PortSecurity.of(both));
            assertThat(call(client(PortSecurity.of(new SecretIdentity(secret)))))
                    .isEqualTo(HELLO);
            closeAll();
            serve(PortSecurity.of(new SecretIdentity(secret)));
            assertThat(call(client(PortSecurity.of(both)))).isEqualTo(HELLO);
            closeAll();
        }
    }

    @Test
    void aClientWithoutTlsIsNeverAnswered() throws IOException {
        PortSecurity server = PortSecurity.of(new SecretIdentity(OLD));
        serve(server);

        assertThatThrownBy(() -> call(client(PortSecurity.none()))).isInstanceOf(IOException.class);

        assertThat(answered).hasValue(0);
        assertThat(server.problems().recent())
                .containsExactly(new MachineDiagnostic.TlsMismatch(InetAddress.getLoopbackAddress(), true));
    }

    @Test
    void aServerWithoutTlsIsNeverCalled() throws IOException {
        Server plain = NettyServerBuilder.forAddress(address)
                .addService(ServerServiceDefinition.builder("ratis.grpc.RaftServerProtocolService")
                        .addMethod(
                                PeerMethod.REQUEST_VOTE.descriptor(), ServerCalls.asyncUnaryCall((request, reply) -> {
                                    answered.incrementAndGet();
                                    reply.onNext(request);
                                    reply.onCompleted();
                                }))
                        .build())
                .build()
                .start();
        toClose.push(() -> plain.shutdownNow().awaitTermination());
        PortSecurity security = PortSecurity.of(new SecretIdentity(OLD));
        PeerClient client = client(security);

        assertThatThrownBy(() -> call(client)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> call(client)).as("on the next connection").isInstanceOf(IOException.class);
        assertThat(answered).hasValue(0);
    }

    private void serve(PortSecurity security) throws IOException {
        PeerServer server = new PeerServer(address, security, Map.of(PeerMethod.REQUEST_VOTE, request -> {
            answered.incrementAndGet();
            return request;
        }));
        toClose.push(server);
        server.start();
    }

    private PeerClient client(PortSecurity security) {
        PeerClient client = new PeerClient(address, security, SocketChannel::open);
        toClose.push(client);
        return client;
    }

    private static byte[] call(PeerClient client) throws IOException {
        return client.call(PeerMethod.REQUEST_VOTE, HELLO, Duration.ofSeconds(30));
    }
}
