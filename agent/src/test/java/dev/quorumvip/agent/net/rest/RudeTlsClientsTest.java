package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorumvip.tls.TlsRole;
import dev.quorumvip.tls.testing.TestCa;
import dev.quorumvip.tls.testing.TestIdentity;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same over TLS, and clients that do not finish the handshake. */
class RudeTlsClientsTest extends RudeClientsTest {
    private static final TestCa CA = TestCa.named("the CA");

    private static final TestIdentity SELF = TestIdentity.of(CA, TlsRole.AGENT);
    private static final TestIdentity CALLER = TestIdentity.of(CA, TlsRole.OPERATOR);

    @Override
    RunningServer newServer(Duration writing) {
        return new RunningServer(SELF.identity(), CALLER.identity(), writing);
    }

    /** A request must arrive within five seconds, also on a busy machine that has to encrypt it. */
    @Override
    int hugeMegabytes() {
        return 5;
    }

    @AfterAll
    static void forget() throws IOException {
        SELF.close();
        CALLER.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50, 100})
    @Execution(ExecutionMode.CONCURRENT)
    void dropsAClientThatStopsInTheHandshake(int percentOfHello) throws Exception {
        byte[] hello = hello();
        try (Socket socket = server.connectInClear()) {
            socket.getOutputStream().write(hello, 0, hello.length * percentOfHello / 100);

            assertThat(answer(socket)).doesNotContain("HTTP/1.1");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void dropsAClientThatSendsItsHelloByteByByte() throws Exception {
        byte[] hello = hello();
        try (Socket socket = server.connectInClear()) {
            assertThatExceptionOfType(SocketException.class).isThrownBy(() -> {
                for (byte next : hello) {
                    socket.getOutputStream().write(next);
                    Thread.sleep(200);
                }
            });
        }
    }

    @Test
    void servesOthersDespiteManyUnfinishedHandshakes() throws Exception {
        byte[] hello = hello();
        List<Socket> stopped = new ArrayList<>();
        try {
            for (int i = 0; i < 100; i++) {
                Socket socket = server.connectInClear();
                stopped.add(socket);
                socket.getOutputStream().write(hello, 0, i % 10 == 0 ? hello.length : hello.length / 2);
            }
            assertThat(server.get("/status").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : stopped) {
                socket.close();
            }
        }
    }

    @Test
    void answersNothingWithoutTls() throws Exception {
        try (Socket socket = server.connectInClear()) {
            write(socket, "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n");
            assertThat(answer(socket)).doesNotContain("HTTP/1.1", "live");
        }
    }

    private static byte[] hello() throws SSLException {
        SSLContext context = CALLER.identity().context(CALLER.identity().trusting(TlsRole.AGENT));
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }
}
