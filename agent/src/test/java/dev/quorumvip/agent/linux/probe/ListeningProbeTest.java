package dev.quorumvip.agent.linux.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.linux.Libc;
import dev.quorumvip.agent.model.check.CheckTiming;
import dev.quorumvip.agent.model.check.ListeningCheck;
import dev.quorumvip.agent.model.check.ListeningCheck.Protocol;
import dev.quorumvip.agent.placement.health.ProbeResult;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListeningProbeTest {
    /** No other test binds it, so a port that is closed here stays closed. */
    private static final InetAddress OWN = InetAddress.ofLiteral("127.83.0.1");

    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_V6ONLY = 26;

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

    /** With libc, because Java cannot set IPV6_V6ONLY. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIpv6WildcardServesIpv4UnlessItIsIpv6Only(boolean ipv6Only) throws Exception {
        int socket = Libc.socket(Libc.AF_INET6, Libc.SOCK_DGRAM | Libc.SOCK_CLOEXEC, 0);
        try {
            byte[] option = ByteBuffer.allocate(4)
                    .order(ByteOrder.nativeOrder())
                    .putInt(ipv6Only ? 1 : 0)
                    .array();
            assertThat(Libc.setsockopt(socket, IPPROTO_IPV6, IPV6_V6ONLY, option, 4))
                    .isZero();
            byte[] name = ByteBuffer.allocate(28)
                    .order(ByteOrder.nativeOrder())
                    .putShort((short) Libc.AF_INET6)
                    .array();
            assertThat(Libc.bind(socket, name, name.length)).isZero();
            assertThat(Libc.getsockname(socket, name, new int[] {name.length})).isZero();
            int port = ByteBuffer.wrap(name).getChar(2);

            assertThat(run(port, Protocol.UDP, Optional.of(OWN)).passed()).isEqualTo(!ipv6Only);
            assertThat(run(port, Protocol.UDP, Optional.of(InetAddress.ofLiteral("2001:db8::5")))
                            .passed())
                    .isTrue();
        } finally {
            Libc.close(socket);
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
                        .isServedBy(new ListeningCheck.Listener(InetAddress.ofLiteral(bound), false)))
                .isEqualTo(counts);
    }

    private ProbeResult run(int port, Protocol protocol, Optional<InetAddress> address) throws InterruptedException {
        return probes.probe(check(port, protocol, address)).run();
    }

    private static ListeningCheck check(int port, Protocol protocol, Optional<InetAddress> address) {
        return new ListeningCheck("web", port, protocol, address, CheckTiming.KERNEL_DEFAULT);
    }
}
