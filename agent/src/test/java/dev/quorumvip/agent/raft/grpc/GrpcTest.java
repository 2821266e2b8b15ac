package dev.quorumvip.agent.raft.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.testkit.Ports;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GrpcTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final GrpcMethod ECHO = new GrpcMethod("/test/echo", false);
    private static final GrpcMethod ECHO_EACH = new GrpcMethod("/test/echo", true);
    private static final GrpcMethod FAIL = new GrpcMethod("/test/fail", false);
    private static final GrpcMethod WAIT = new GrpcMethod("/test/wait", false);
    private static final GrpcMethod UNKNOWN = new GrpcMethod("/test/unknown", false);

    private final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
    private final CountDownLatch waiting = new CountDownLatch(1);
    private final CountDownLatch released = new CountDownLatch(1);
    private GrpcServer server;
    private GrpcClient client;

    @BeforeEach
    void start() throws IOException {
        server = newServer();
        client = new GrpcClient(address, Optional.empty(), Socket::new);
    }

    private GrpcServer newServer() throws IOException {
        GrpcServer made = new GrpcServer(
                address,
                Optional.empty(),
                Map.of(
                        ECHO.path(),
                        request -> request,
                        FAIL.path(),
                        request -> {
                            throw new IOException("it is wrong, 100 %\n");
                        },
                        WAIT.path(),
                        request -> {
                            waiting.countDown();
                            released.await();
                            return request;
                        }));
        made.start();
        return made;
    }

    @AfterEach
    void stop() {
        released.countDown();
        client.close();
        server.close();
    }

    private static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    void answersCalls() throws Exception {
        for (int length : new int[] {0, 1, 1 << 14, 100_000, Http2Connection.MESSAGE_MAX}) {
            assertThat(client.call(ECHO, bytes(length), LONG)).isEqualTo(bytes(length));
            assertThat(client.call(ECHO_EACH, bytes(length), LONG)).isEqualTo(bytes(length));
        }
    }

    /** Together they are more than may be on its way. */
    @Test
    void answersManyCallsAtTheSameTime() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<byte[]>> answers = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                byte[] request = bytes(100_000 + i);
                answers.add(
                        threads.submit(() -> client.call(hasEvenLength(request) ? ECHO : ECHO_EACH, request, LONG)));
            }
            for (int i = 0; i < 200; i++) {
                assertThat(answers.get(i).get()).isEqualTo(bytes(100_000 + i));
            }
        }
    }

    private static boolean hasEvenLength(byte[] request) {
        return request.length % 2 == 0;
    }

    @Test
    void tellsWhyACallWasRefused() throws Exception {
        assertThatThrownBy(() -> client.call(FAIL, bytes(1), LONG))
                .isInstanceOf(CallFailedException.class)
                .hasMessageContaining("/test/fail")
                .hasMessageContaining("it is wrong, 100 ??");
        assertThatThrownBy(() -> client.call(UNKNOWN, bytes(1), LONG))
                .isInstanceOf(CallFailedException.class)
                .hasMessageContaining("do not answer");
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }

    @Test
    void connectsAgainToAServerThatIsBack() throws Exception {
        client.call(ECHO, bytes(1), LONG);

        server.close();

        assertThatThrownBy(() -> client.call(ECHO, bytes(1), LONG)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> client.call(ECHO, bytes(1), LONG)).hasMessageContaining("cannot connect to");
        server = newServer();
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }

    @Test
    void namesTheServerIfNoSocketCanBeOpened() {
        SocketSource none = () -> {
            throw new IOException("Too many open files");
        };
        try (GrpcClient without = new GrpcClient(address, Optional.empty(), none)) {
            assertThatThrownBy(() -> without.call(ECHO, bytes(1), LONG))
                    .hasMessageContaining("cannot connect to " + address + ": Too many open files");
        }
    }

    @Test
    void aCallFailsWhenItsConnectionIsGivenUp() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> call = threads.submit(() -> client.call(WAIT, bytes(1), LONG));
            waiting.await();

            client.reconnect();

            assertThatThrownBy(call::get).hasCauseInstanceOf(IOException.class);
            assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
        }
    }

    @Test
    void aCallEndsWhenItsThreadIsInterruptedAndOthersGoOn() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> patient = threads.submit(() -> client.call(WAIT, bytes(2), LONG));
            waiting.await();
            CountDownLatch ended = new CountDownLatch(1);
            Thread impatient = Thread.ofVirtual().start(() -> {
                try {
                    client.call(WAIT, bytes(1), LONG);
                } catch (InterruptedIOException e) {
                    ended.countDown();
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            });
            Thread.sleep(100);

            impatient.interrupt();

            ended.await();
            released.countDown();
            assertThat(patient.get()).isEqualTo(bytes(2));
        }
    }

    /** Packets may be lost without an error, and TCP takes minutes to notice it. */
    @Test
    void makesANewConnectionWhenNothingComesOnTheOldOne() throws Exception {
        server.close();
        try (ServerSocket silent = new ServerSocket(address.getPort(), 50, address.getAddress())) {
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> client.call(ECHO, bytes(1), Duration.ofMillis(100)))
                        .hasMessageContaining("no answer in time");
                silent.accept().close();
            }
        }
    }

    @Test
    void aSlowAnswerLeavesTheConnectionToOthers() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> slow = threads.submit(() -> client.call(WAIT, bytes(2), LONG));
            waiting.await();
            Future<?> impatient = threads.submit(() -> client.call(WAIT, bytes(1), Duration.ofSeconds(1)));
            while (!impatient.isDone()) {
                client.call(ECHO, bytes(1), LONG);
                Thread.sleep(10);
            }

            assertThatThrownBy(impatient::get).hasMessageContaining("no answer in time");
            released.countDown();
            assertThat(slow.get()).isEqualTo(bytes(2));
        }
    }

    @Test
    void endsConnectionsOnWhichNothingIsSaid() throws Exception {
        try (Socket silent = new Socket(address.getAddress(), address.getPort())) {
            silent.setSoTimeout(20_000);
            // Its settings, and then the end.
            assertThat(silent.getInputStream().readAllBytes()).hasSizeLessThan(100);
        }
    }

    /** Its windows are open, but nobody reads: what is sent fills the kernel's buffers. */
    @Test
    void nobodyWaitsForEverForAPeerThatReadsNothing() throws Exception {
        server.close();
        try (ServerSocket deaf = new ServerSocket()) {
            deaf.setReceiveBufferSize(4_096);
            deaf.bind(address);
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                List<Future<byte[]>> calls = new ArrayList<>();
                Future<?> greeting = threads.submit(() -> {
                    Socket peer = deaf.accept();
                    // Settings without any, and a window of 1 GiB for all calls together and for each.
                    peer.getOutputStream()
                            .write(HexFormat.of()
                                    .parseHex(
                                            "000006040000000000" + "000440000000" + "000004080000000000" + "3fff0000"));
                    return peer;
                });
                for (int i = 0; i < 20; i++) {
                    calls.add(threads.submit(() -> client.call(ECHO, bytes(1 << 20), Duration.ofSeconds(6))));
                }
                for (Future<byte[]> call : calls) {
                    assertThatThrownBy(call::get).hasCauseInstanceOf(IOException.class);
                }
                ((Socket) greeting.get()).close();
            }
        }
    }

    @Test
    void endsConnectionsThatSayWhatItDoesNotUnderstand() throws Exception {
        String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
        for (String words : List.of(
                "GET / HTTP/1.1\r\nHost: agent\r\n\r\n",
                // A frame of 16 MiB.
                preface + "\u00ff\u00ff\u00ff\0\0\0\0\0\u0001",
                // A promise, which only servers may make.
                preface + "\0\0\0\u0005\0\0\0\0\u0001",
                // A header with a field of a table that is empty.
                preface + "\0\0\u0001\u0001\u0004\0\0\0\u0001\u00be")) {
            try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
                socket.getOutputStream().write(words.getBytes(StandardCharsets.ISO_8859_1));
                // Its settings, and then the end.
                assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(100);
            } catch (java.net.SocketException e) {
                assertThat(e).hasMessageContaining("reset");
            }
        }
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }
}
