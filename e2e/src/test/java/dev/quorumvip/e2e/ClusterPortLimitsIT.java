package dev.quorumvip.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorumvip.e2e.agent.StartOptions;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An agent without a secret, whose port is open to all, survives clients that misbehave. It has the shipped heap limit. */
class ClusterPortLimitsIT extends ClusterFixture {
    private static final int MANY = 1_000;
    private static final int ADDRESSES = 20;
    private static final int CONNECTIONS_MAX = 256;
    private static final int STREAMS_MAX = 64;
    private static final int LARGE = 2_000_000;

    /** Ends a test that waits in vain. The agent's own limits are 5 and 10 s. */
    private static final int PATIENCE_MILLIS = 40_000;

    private final List<Socket> sockets = new ArrayList<>();

    @Override
    int nodeCount() {
        return 2;
    }

    @Override
    void startAgents() {
        for (int i = 0; i < ADDRESSES; i++) {
            network.client().ip("address", "add", source(i) + "/24", "dev", Node.INTERFACE);
        }
        cluster.start(node(1), cluster.optionsAlone(node(1)));
        awaitReady(List.of(node(1)));
        cluster.start(
                node(2), cluster.optionsAlone(node(2)).joining(List.of(node(1))).on("none"));
    }

    /** A member that lacks the secret accepts plaintext, and generates none while another member is down. */
    private void openThePort() throws Exception {
        cluster.kill(node(2));
        cluster.kill(node(1));
        Files.delete(cluster.dataDir(node(1)).resolve("secrets"));
        cluster.start(node(1), cluster.optionsAlone(node(1)).withoutSecret());
        awaitReady(List.of(node(1)));
        awaitServed(Instant.now());
    }

    @Test
    void clientsThatMisbehaveAreRefusedAndTheVipLosesNothing() throws Exception {
        openThePort();
        Instant start = Instant.now();
        try {
            aMessageThatIsTooLargeIsRefused();

            Socket silent = connect(0);
            Socket stalled = greeted(0);
            stalled.getOutputStream().write(Http2Frames.call(1, LARGE));

            streamsBeyondTheLimitAreRefused();
            unfinishedMessagesEndTheirConnection();
            connectionsBeyondTheLimitAreClosed();

            awaitEnd(silent);
            awaitEnd(stalled);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }

        assertUninterrupted(node(1), start);
        Duration took = Duration.between(start, Instant.now());
        assertThat(rest(node(1)).putVip(cidr()).status()).isEqualTo(202);
        assertThat(cluster.agent(node(1)).output().lines())
                .noneMatch(line -> line.contains("Exception") || line.contains(" ERROR "))
                .filteredOn(line -> line.contains("refused a connection to the cluster port"))
                .hasSizeBetween(1, 1 + (int) took.toMinutes())
                .first()
                .asString()
                .contains("exceeds maximum size");
    }

    private void aMessageThatIsTooLargeIsRefused() throws Exception {
        try (Socket socket = greeted(1)) {
            socket.getOutputStream().write(Http2Frames.call(1, 100 * LARGE));
            StringBuilder answer = new StringBuilder();
            while (answer.indexOf("exceeds maximum size") < 0) {
                int next = socket.getInputStream().read();
                assertThat(next).as("more after %s", answer).isNotNegative();
                answer.append((char) next);
            }
        }
    }

    private void streamsBeyondTheLimitAreRefused() throws Exception {
        try (Socket earlier = greeted(1);
                Socket socket = greeted(1)) {
            earlier.getOutputStream().write(Http2Frames.call(1, LARGE));
            try {
                for (int i = 0; i < MANY; i++) {
                    socket.getOutputStream().write(Http2Frames.call(2 * i + 1, LARGE));
                }
            } catch (SocketException refused) {
                return;
            }
            awaitEnd(socket);
            earlier.setSoTimeout(1);
            assertThatThrownBy(() -> awaitEnd(earlier))
                    .as("a connection that stalled earlier is still open")
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    /** Each stays within its flow-control window. Together they are larger than the heap. */
    private void unfinishedMessagesEndTheirConnection() throws Exception {
        try (Socket socket = greeted(1)) {
            OutputStream out = socket.getOutputStream();
            try {
                for (int i = 0; i < STREAMS_MAX; i++) {
                    out.write(Http2Frames.call(2 * i + 1, LARGE));
                    for (int sent = 0; sent < LARGE / 2; sent += Http2Frames.FRAME_BYTES) {
                        out.write(Http2Frames.data(2 * i + 1));
                    }
                }
            } catch (SocketException refused) {
                return;
            }
            throw new AssertionError("the agent took all " + STREAMS_MAX + " unfinished messages");
        }
    }

    private void connectionsBeyondTheLimitAreClosed() throws Exception {
        int served = 0;
        for (int i = 0; i < MANY; i++) {
            Socket socket = connect(i % ADDRESSES);
            try {
                socket.getOutputStream().write(Http2Frames.greeting());
                served += socket.getInputStream().read() < 0 ? 0 : 1;
            } catch (SocketException refused) {
                socket.close();
            }
        }
        assertThat(served).isBetween(CONNECTIONS_MAX / 2, CONNECTIONS_MAX);
    }

    /** @throws SocketTimeoutException if the agent keeps the connection */
    private static void awaitEnd(Socket socket) throws IOException {
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException reset) {
            socket.close();
        }
    }

    private Socket greeted(int source) throws Exception {
        Socket socket = connect(source);
        socket.getOutputStream().write(Http2Frames.greeting());
        return socket;
    }

    private Socket connect(int source) throws Exception {
        Socket socket = network.client().call(() -> {
            Socket made = new Socket();
            made.bind(new InetSocketAddress(source(source), 0));
            return made;
        });
        sockets.add(socket);
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.connect(new InetSocketAddress(node(1).address(), StartOptions.CLUSTER_PORT), PATIENCE_MILLIS);
        return socket;
    }

    /** The probe uses those from 200 on. */
    private static String source(int number) {
        return TestNetwork.SUBNET + (150 + number);
    }
}
