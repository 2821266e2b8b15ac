package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ListeningCheck;
import dev.quorumvip.agent.model.check.ListeningCheck.Protocol;
import dev.quorumvip.agent.placement.health.ProbeResult;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListeningProbeTest {
    /** No other test binds it, so a port that is closed here stays closed. */
    private static final InetAddress OWN = InetAddress.ofLiteral("127.83.0.1");

    private final CheckProbes probes = new CheckProbes(OWN, System::nanoTime);

    @AfterEach
    void close() {
        probes.close();
    }

    @Test
    void followsAListenerAndIgnoresItsConnections() throws Exception {
        ServerSocket server = new ServerSocket(0, 1, OWN);
        try (server;
                Socket client = new Socket(OWN, server.getLocalPort());
                Socket accepted = server.accept()) {
            int port = client.getPort();
            assertThat(run(port, Protocol.TCP, Optional.of(OWN)).reason()).isEqualTo("port " + port + "/TCP is open");
            server.close();
            assertThat(accepted.isClosed()).isFalse();
            assertThat(run(port, Protocol.TCP, Optional.of(OWN)).passed()).isFalse();
        }
    }

    @Test
    void findsABoundUdpSocket() throws Exception {
        int port;
        try (DatagramSocket server = new DatagramSocket(0, OWN)) {
            port = server.getLocalPort();
            assertThat(run(port, Protocol.UDP, Optional.of(OWN)).passed()).isTrue();
        }
        assertThat(run(port, Protocol.UDP, Optional.of(OWN)).passed()).isFalse();
    }

    @Test
    void explainsWhyALoopbackListenerDoesNotCount() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, OWN)) {
            ProbeResult result = run(server.getLocalPort(), Protocol.TCP, Optional.empty());
            assertThat(result.passed()).isFalse();
            assertThat(result.reason()).contains("is open only on", "127.83.0.1", "which clients cannot reach");
        }
    }

    @ParameterizedTest
    @CsvSource({
        ", 0.0.0.0, true",
        ", ::, true",
        ", 192.0.2.5, true",
        ", ::1, false",
        "192.0.2.5, 192.0.2.5, true",
        "192.0.2.5, 192.0.2.6, false",
        "192.0.2.5, 0.0.0.0, true",
        "192.0.2.5, ::, true",
        "2001:db8::5, 0.0.0.0, false",
        "2001:db8::5, ::, true"
    })
    void countsSocketsThatClientsReach(@Nullable String wanted, String bound, boolean counts) {
        assertThat(check(80, Protocol.TCP, Optional.ofNullable(wanted).map(InetAddress::ofLiteral))
                        .isServedBy(InetAddress.ofLiteral(bound)))
                .isEqualTo(counts);
    }

    private ProbeResult run(int port, Protocol protocol, Optional<InetAddress> address) throws InterruptedException {
        return probes.probe(check(port, protocol, address)).run();
    }

    private static ListeningCheck check(int port, Protocol protocol, Optional<InetAddress> address) {
        return new ListeningCheck("web", port, protocol, address, CheckTiming.KERNEL_DEFAULT);
    }
}
