package dev.quorumvip.agent.net.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.tls.TlsRole;
import dev.quorumvip.tls.testing.TestCa;
import dev.quorumvip.tls.testing.TestIdentity;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The same over TLS, and clients that do not finish the handshake. */
class RudeTlsClientsTest extends RudeClientsTest {
    private static final TestCa CA = TestCa.named("the CA");

    private static final TestIdentity SELF = TestIdentity.of(CA, TlsRole.AGENT);
    private static final TestIdentity CALLER = TestIdentity.of(CA, TlsRole.OPERATOR);

    @Override
    RunningServer newServer() {
        return new RunningServer(SELF.identity(), CALLER.identity());
    }

    @AfterAll
    static void forget() throws IOException {
        SELF.close();
        CALLER.close();
    }

    /** All at the same time, because the server waits some seconds for each. */
    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void dropsClientsThatDoNotFinishTheHandshake() throws Exception {
        byte[] hello = hello();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Duration> silent = clients.submit(() -> untilDropped(new byte[0], Duration.ZERO));
            Future<Duration> half =
                    clients.submit(() -> untilDropped(Arrays.copyOf(hello, hello.length / 2), Duration.ZERO));
            Future<Duration> stopped = clients.submit(() -> untilDropped(hello, Duration.ZERO));
            Future<Duration> slow = clients.submit(() -> untilDropped(hello, Duration.ofMillis(100)));

            assertThat(silent.get()).isLessThan(Duration.ofSeconds(10));
            assertThat(half.get()).isLessThan(Duration.ofSeconds(10));
            assertThat(stopped.get()).isLessThan(Duration.ofSeconds(10));
            assertThat(slow.get()).isLessThan(Duration.ofSeconds(20));
        }
    }

    /** How long the server keeps a connection on which only this is sent, with so much time before each byte but the first. */
    private Duration untilDropped(byte[] words, Duration pause) throws Exception {
        long begun = System.nanoTime();
        try (Socket socket = server.connectInClear()) {
            if (pause.isZero()) {
                socket.getOutputStream().write(words);
            } else {
                for (byte next : words) {
                    socket.getOutputStream().write(next);
                    Thread.sleep(pause);
                }
            }
            String unused = answer(socket);
        } catch (IOException dropped) {
            // The server closes the connection before the end.
        }
        return Duration.ofNanos(System.nanoTime() - begun);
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
