package dev.quorumvip.agent.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.agent.testkit.Ports;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.BlockingClientCall;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeerCallsTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final PeerMethod ECHO = PeerMethod.REQUEST_VOTE;
    private static final PeerMethod ECHO_EACH = PeerMethod.ASK_LEADER;
    private static final PeerMethod FAIL = PeerMethod.START_ELECTION;
    private static final PeerMethod WAIT = PeerMethod.APPEND_ENTRIES;
    private static final PeerMethod UNKNOWN = PeerMethod.INSTALL_SNAPSHOT;

    private final InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
    private final Semaphore waiting = new Semaphore(0);
    private final CountDownLatch released = new CountDownLatch(1);
    private PeerServer server;
    private PeerClient client;

    @BeforeEach
    void start() throws IOException {
        server = newServer();
        client = new PeerClient(address, PortSecurity.none(), SocketChannel::open);
    }

    private PeerServer newServer() throws IOException {
        PeerServer made = new PeerServer(
                address,
                PortSecurity.none(),
                Map.of(
                        ECHO,
                        request -> request,
                        ECHO_EACH,
                        request -> request,
                        FAIL,
                        request -> {
                            throw new IOException("it is wrong, 100 %\n");
                        },
                        WAIT,
                        request -> {
                            waiting.release();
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
        for (int length : new int[] {0, 1, 1 << 14, 100_000, Netty.MESSAGE_BYTES_MAX}) {
            assertThat(client.call(ECHO, bytes(length), LONG)).isEqualTo(bytes(length));
            assertThat(client.call(ECHO_EACH, bytes(length), LONG)).isEqualTo(bytes(length));
        }
    }

    @Test
    void aLargeAnswerArrivesAndLeavesRoomForTheNext() throws Exception {
        byte[] state = bytes(12 << 20);
        server.close();
        server = new PeerServer(address, PortSecurity.none(), Map.of(ECHO, request -> state));
        server.start();
        for (int i = 0; i < 3; i++) {
            assertThat(Arrays.mismatch(client.call(ECHO, bytes(1), LONG), state))
                    .isEqualTo(-1);
        }
    }

    /** Together they are more than the streams of a connection. */
    @Test
    void answersManyCallsAtTheSameTime() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<byte[]>> answers = new ArrayList<>();
            for (int i = 0; i < 200; i++) {
                byte[] request = bytes(10_000 + i);
                answers.add(
                        threads.submit(() -> client.call(hasEvenLength(request) ? ECHO : ECHO_EACH, request, LONG)));
            }
            for (int i = 0; i < 200; i++) {
                assertThat(answers.get(i).get()).isEqualTo(bytes(10_000 + i));
            }
        }
    }

    private static boolean hasEvenLength(byte[] request) {
        return request.length % 2 == 0;
    }

    @Test
    void tellsWhyACallWasRefused() throws Exception {
        assertThatThrownBy(() -> client.call(FAIL, bytes(1), LONG))
                .isInstanceOf(PeerClient.RefusedException.class)
                .hasMessageContaining("it is wrong, 100 %");
        assertThatThrownBy(() -> client.call(UNKNOWN, bytes(1), LONG))
                .isInstanceOf(PeerClient.RefusedException.class)
                .hasMessageContaining("not found");
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }

    @Test
    void connectsAgainToAServerThatIsBack() throws Exception {
        client.call(ECHO, bytes(1), LONG);

        server.close();

        assertThatThrownBy(() -> client.call(ECHO, bytes(1), LONG)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> client.call(ECHO, bytes(1), LONG)).hasMessageContaining("Connection refused");
        server = newServer();
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }

    /** An agent replaces its Raft peer at once. */
    @Test
    void thePortIsFreeWhenTheServerHasClosed() throws Exception {
        for (int i = 0; i < 200; i++) {
            server.close();
            new ServerSocket(address.getPort(), 1, address.getAddress()).close();
            server = newServer();
        }
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }

    @Test
    void tellsWhyNoSocketCanBeOpened() {
        PeerClient.SocketSource none = () -> {
            throw new IOException("Too many open files");
        };
        try (PeerClient without = new PeerClient(address, PortSecurity.none(), none)) {
            assertThatThrownBy(() -> without.call(ECHO, bytes(1), LONG)).hasMessageContaining("Too many open files");
        }
    }

    @Test
    void aCallFailsWhenItsConnectionIsGivenUp() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> call = threads.submit(() -> client.call(WAIT, bytes(1), LONG));
            waiting.acquire();

            client.reconnect();

            assertThatThrownBy(call::get).hasCauseInstanceOf(IOException.class);
            assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
        }
    }

    @Test
    void aCallEndsWhenItsThreadIsInterruptedAndOthersGoOn() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> patient = threads.submit(() -> client.call(WAIT, bytes(2), LONG));
            waiting.acquire();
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
            waiting.acquire();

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
        try (ServerSocket silent = new ServerSocket(address.getPort(), 50, address.getAddress());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> first = threads.submit(() -> client.call(ECHO, bytes(1), LONG));
            try (Socket old = silent.accept()) {
                old.getOutputStream().write(HexFormat.of().parseHex("000000040000000000")); // SETTINGS
                while (!first.isDone()) {
                    assertThatThrownBy(() -> client.call(ECHO, bytes(1), Duration.ofMillis(100)))
                            .isInstanceOf(IOException.class);
                }
                assertThatThrownBy(first::get).hasMessageNotContaining("no answer in time");

                assertThatThrownBy(() -> client.call(ECHO, bytes(1), Duration.ofMillis(100)))
                        .hasMessageContaining("no answer in time");
                silent.accept().close();
            }
        }
    }

    /** A leader that steps down interrupts its senders and waits for them, also for one in a handshake. */
    @Test
    void anInterruptEndsACallThatWaitsForAHandshake() throws Exception {
        server.close();
        try (ServerSocket stopped = new ServerSocket(address.getPort(), 50, address.getAddress());
                PeerClient secured =
                        new PeerClient(address, PortSecurity.of(SecretTlsTest.keys(bytes(32))), SocketChannel::open)) {
            FutureTask<byte[]> call = new FutureTask<>(() -> secured.call(ECHO, bytes(1), LONG));
            Thread sender = Thread.ofPlatform().start(call);
            try (Socket hanging = stopped.accept()) {
                assertThat(hanging.getInputStream().read())
                        .as("a TLS handshake")
                        .isEqualTo(22);

                sender.interrupt();

                assertThatThrownBy(call::get).hasCauseInstanceOf(InterruptedIOException.class);
            }
        }
    }

    /** The previous release ends its side of a streaming call only after the answer. */
    @Test
    void answersBeforeTheClientHasEndedItsStream() throws Exception {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(address).usePlaintext().build();
        try {
            BlockingClientCall<byte[], byte[]> call =
                    ClientCalls.blockingBidiStreamingCall(channel, ECHO_EACH.descriptor(), CallOptions.DEFAULT);
            call.write(bytes(200_000));

            assertThat(call.read()).isEqualTo(bytes(200_000));
            call.halfClose();
            assertThat(call.read()).isNull();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void refusesAMessageThatIsTooLarge() throws Exception {
        assertThatThrownBy(() -> client.call(ECHO, bytes(Netty.MESSAGE_BYTES_MAX + 1), LONG))
                .isInstanceOf(IOException.class);
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }

    @Test
    void aSlowAnswerLeavesTheConnectionToOthers() throws Exception {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<byte[]> slow = threads.submit(() -> client.call(WAIT, bytes(2), LONG));
            waiting.acquire();
            Future<?> impatient = threads.submit(() -> client.call(WAIT, bytes(1), Duration.ofSeconds(3)));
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
            silent.setSoTimeout(50_000);
            assertThat(silent.getInputStream().readAllBytes()).isEmpty();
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
                    calls.add(threads.submit(() -> client.call(ECHO, bytes(1 << 20), Duration.ofSeconds(2))));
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
        String preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";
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
                // Its settings, GOAWAY with a reason, and then the end.
                assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(1_000);
            } catch (java.net.SocketException e) {
                assertThat(e).hasMessageContaining("reset");
            }
        }
        assertThat(client.call(ECHO, bytes(1), LONG)).isEqualTo(bytes(1));
    }
}
