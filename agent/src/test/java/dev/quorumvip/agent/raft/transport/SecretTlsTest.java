package dev.quorumvip.agent.raft.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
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
        serve(PortSecurity.of(keys(OLD)));

        assertThat(call(client(PortSecurity.of(keys(OLD))))).isEqualTo(HELLO);
    }

    @Test
    void anotherSecretGetsNoCallThroughAndBothSidesKnowWhy() throws Exception {
        PortSecurity server = PortSecurity.of(keys(OLD));
        PortSecurity other = PortSecurity.of(keys(NEW));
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
        SecretKeys both = keys(NEW, OLD);
        for (byte[] secret : new byte[][] {OLD, NEW}) {
            serve(PortSecurity.of(both));
            assertThat(call(client(PortSecurity.of(keys(secret))))).isEqualTo(HELLO);
            closeAll();
            serve(PortSecurity.of(keys(secret)));
            assertThat(call(client(PortSecurity.of(both)))).isEqualTo(HELLO);
            closeAll();
        }
    }

    @Test
    void aClientWithoutTlsIsNeverAnswered() throws IOException {
        PortSecurity server = PortSecurity.of(keys(OLD));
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
        PortSecurity security = PortSecurity.of(keys(OLD));
        PeerClient client = client(security);

        assertThatThrownBy(() -> call(client)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> call(client)).as("on the next connection").isInstanceOf(IOException.class);
        assertThat(answered).hasValue(0);
    }

    @Test
    void theEndOfASecretEndsOnlyItsConnections() throws IOException {
        SecretKeys server = keys(NEW, OLD);
        serve(PortSecurity.of(server));
        AtomicInteger sockets = new AtomicInteger();
        PeerClient current = new PeerClient(address, PortSecurity.of(keys(NEW, OLD)), () -> {
            sockets.incrementAndGet();
            return SocketChannel.open();
        });
        toClose.push(current);
        PeerClient former = client(PortSecurity.of(keys(OLD)));
        call(current);
        call(former);

        server.use(List.of(NEW), false);

        assertThatThrownBy(() -> call(former)).isInstanceOf(IOException.class);
        assertThat(call(current)).isEqualTo(HELLO);
        assertThat(sockets).hasValue(1);
    }

    @Test
    void aClientLeavesAServerThatHasOnlyTheFormerSecret() throws IOException {
        serve(PortSecurity.of(keys(OLD)));
        SecretKeys keys = keys(NEW, OLD);
        PeerClient client = client(PortSecurity.of(keys));
        call(client);

        keys.use(List.of(NEW), false);

        assertThatThrownBy(() -> call(client)).isInstanceOf(IOException.class);
        assertThat(answered).hasValue(1);
    }

    @Test
    void plaintextIsServedBesideTlsUntilAllHaveTheFirstSecret() throws IOException {
        SecretKeys server = new SecretKeys(peer -> true);
        serve(PortSecurity.of(server));
        server.use(List.of(NEW), true);
        PeerClient plain = client(PortSecurity.of(server));
        PeerClient without = client(PortSecurity.none());
        PeerClient tls = client(PortSecurity.of(keys(NEW)));
        for (PeerClient client : List.of(plain, without, tls)) {
            assertThat(call(client)).isEqualTo(HELLO);
        }

        server.use(List.of(NEW), false);

        assertThatThrownBy(() -> call(without)).isInstanceOf(IOException.class);
        assertThat(call(tls)).isEqualTo(HELLO);
    }

    static SecretKeys keys(byte[]... secrets) {
        SecretKeys keys = new SecretKeys(peer -> false);
        keys.use(List.of(secrets), false);
        return keys;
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
