package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.agent.model.check.HealthCheck.ProbeOutcome;
import dev.quorumvip.agent.model.check.TcpCheck;
import dev.quorumvip.agent.model.check.TestChecks;
import dev.quorumvip.agent.placement.health.ProbeResult;
import dev.quorumvip.agent.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TcpProbeTest {
    private static final Duration LONG = Duration.ofSeconds(20);

    private final CheckProbes probes = new CheckProbes(InetAddress.getLoopbackAddress(), System::nanoTime);

    @AfterEach
    void close() {
        probes.close();
    }

    @Test
    void triesEachAddressOfAHost() throws Exception {
        InetAddress second = InetAddress.ofLiteral("127.0.0.9");
        try (ServerSocket server = new ServerSocket(0, 5, second);
                Socket socket = DeadlineSocket.open(
                        List.of(InetAddress.ofLiteral("127.0.0.8"), second),
                        server.getLocalPort(),
                        new Deadline(System::nanoTime, LONG))) {
            assertThat(socket.getInetAddress()).isEqualTo(second);
        }
    }

    @Test
    void passesIfAConnectionCanBeMade() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            ProbeResult result = run("127.0.0.1", server.getLocalPort(), LONG);
            assertThat(result.outcome()).isEqualTo(ProbeOutcome.PASSED);
            assertThat(result.reason()).isEqualTo("connected");
            try (Socket accepted = server.accept()) {
                accepted.setSoTimeout(50_000);
                assertThat(accepted.getInputStream().read()).as("closed again").isEqualTo(-1);
            }
        }
    }

    /** A server that listens on the node's own address only, as kube-proxy may. */
    @Test
    void connectsToItsOwnNodeByName() throws Exception {
        InetAddress node = InetAddress.getByName("127.0.0.9");
        try (ServerSocket server = new ServerSocket(0, 5, node);
                CheckProbes ofNode = new CheckProbes(node, System::nanoTime)) {
            TcpCheck check = new TcpCheck("tcp", "node.quorumvip", server.getLocalPort(), TestChecks.timeout(LONG));
            assertThat(ofNode.probe(check).run().reason()).isEqualTo("connected");
        }
    }

    @Test
    void connectsToItsOwnNodeInTheRequestedFamily() throws Exception {
        InetAddress six = InetAddress.ofLiteral("::1");
        assumeTrue(NetworkInterface.getByInetAddress(six) != null, "the loopback interface has no IPv6 address");
        try (ServerSocket server = new ServerSocket(0, 5, six)) {
            assertThat(run("ipv6.node.quorumvip", server.getLocalPort(), LONG).reason())
                    .isEqualTo("connected");
            assertThat(run("ipv4.node.quorumvip", server.getLocalPort(), LONG).reason())
                    .isEqualTo("connection refused");
        }
    }

    @Test
    void failsIfNobodyListens() throws Exception {
        ProbeResult result = run("127.0.0.1", Ports.free(), LONG);
        assertThat(result.outcome()).isEqualTo(ProbeOutcome.FAILED);
        assertThat(result.reason()).isEqualTo("connection refused");
    }

    @Test
    void givesUpAtTheTimeout() throws Exception {
        // A full backlog: the kernel drops what comes then.
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Backlog full = new Backlog(server.getLocalPort())) {
            ProbeResult result = run("127.0.0.1", server.getLocalPort(), Duration.ofMillis(200));
            assertThat(full.size()).isPositive();
            assertThat(result.outcome()).isEqualTo(ProbeOutcome.TIMED_OUT);
            assertThat(result.reason()).isEqualTo("no answer within 200 ms");
        }
    }

    private ProbeResult run(String host, int port, Duration timeout) throws InterruptedException {
        return probes.probe(new TcpCheck("tcp", host, port, TestChecks.timeout(timeout)))
                .run();
    }

    /** Connections that nobody accepts, as many as there is room for. */
    private static final class Backlog implements AutoCloseable {
        private final List<Socket> sockets = new ArrayList<>();

        Backlog(int port) throws IOException {
            boolean room = true;
            while (room && sockets.size() < 20) {
                Socket socket = new Socket();
                try {
                    socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 300);
                    sockets.add(socket);
                } catch (SocketTimeoutException e) {
                    socket.close();
                    room = false;
                }
            }
        }

        int size() {
            return sockets.size();
        }

        @Override
        public void close() throws IOException {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
