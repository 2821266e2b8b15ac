package dev.quorumvip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.HostPort;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.storage.DataDirectory;
import dev.quorumvip.agent.testkit.Ports;
import dev.quorumvip.cli.doctor.CheckOutcome.Level;
import dev.quorumvip.cli.doctor.PortCheck.Protocol;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that ask the disk and the network, asked about loopback and a directory of the test. */
class ReachChecksTest {
    private static final Optional<Path> NO_AGENT = Optional.empty();

    private final Path temp;

    ReachChecksTest(@TempDir Path temp) throws IOException {
        this.temp = temp.toRealPath();
    }

    @Test
    void kernelFenceThatCannotBeArmedIsAWarningWithItsReason() {
        assertThat(ProcessChecks.kernelFence(() -> {})).isEqualTo(CheckOutcome.ok("kernel fence", "can be armed"));
        CheckOutcome refused = ProcessChecks.kernelFence(() -> {
            throw new IOException("cannot create the nftables table: Operation not permitted (EPERM)");
        });
        assertThat(refused.level()).isEqualTo(Level.WARN);
        assertThat(refused.detail())
                .isEqualTo("is not available, so this machine holds no VIPs unless kernel-fence is off: "
                        + "cannot create the nftables table: Operation not permitted (EPERM)");
        assertThat(refused.mend()).contains("CAP_NET_ADMIN");
    }

    @Test
    void dataDirectoryThatWillBeMadeIsWrittenAboveAndLeavesNothing() throws IOException {
        CheckOutcome finding = new DataDirectoryCheck(temp.resolve("not/yet"), System::nanoTime).run();

        assertThat(finding.level()).isNotEqualTo(Level.FAIL);
        assertThat(finding.detail()).contains(temp.toString());
        assertThat(temp).isEmptyDirectory();
    }

    @Test
    void slowDiskIsAWarning() {
        long[] now = {0};

        CheckOutcome finding = new DataDirectoryCheck(temp, () -> now[0] += 51_000_000).run();

        assertThat(finding.level()).isEqualTo(Level.WARN);
    }

    @Test
    void dataDirectoryBelowAFileFails() throws IOException {
        Path file = Files.writeString(temp.resolve("file"), "x");

        assertThat(new DataDirectoryCheck(file, System::nanoTime).run())
                .isEqualTo(CheckOutcome.fail(
                        "data directory", file + " is not a directory", "set --data-dir to a directory"));
    }

    @Test
    void dataDirectoryThatNobodyCanWriteFails() {
        // Not even root can make a file in /proc.
        CheckOutcome finding = new DataDirectoryCheck(Path.of("/proc"), System::nanoTime).run();

        assertThat(finding.level()).isEqualTo(Level.FAIL);
        assertThat(finding.detail()).startsWith("/proc cannot be written");
    }

    @Test
    void freePortsAreFree() {
        int port = Ports.free();
        assertThat(port(Protocol.TCP, "127.0.0.1", port, NO_AGENT))
                .isEqualTo(CheckOutcome.ok("bind-cluster TCP", "127.0.0.1:" + port + " is free"));
        assertThat(port(Protocol.UDP, "127.0.0.1", port, NO_AGENT).level()).isEqualTo(Level.OK);
    }

    @Test
    void portsOfOthersFail() throws IOException {
        try (ServerSocket tcp = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                DatagramSocket udp = new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            CheckOutcome finding = port(Protocol.TCP, "127.0.0.1", tcp.getLocalPort(), NO_AGENT);

            assertThat(finding.level()).isEqualTo(Level.FAIL);
            assertThat(finding.mend()).contains("port " + tcp.getLocalPort());
            assertThat(port(Protocol.UDP, "127.0.0.1", udp.getLocalPort(), NO_AGENT)
                            .level())
                    .isEqualTo(Level.FAIL);
        }
    }

    @Test
    void portsOfTheRunningAgentAreRight() throws IOException {
        Optional<Path> agent = Optional.of(temp);
        try (ServerSocket tcp = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(port(Protocol.TCP, "127.0.0.1", tcp.getLocalPort(), agent)
                            .level())
                    .isEqualTo(Level.FAIL);

            try (DataDirectory open = DataDirectory.open(temp, new Random(1), InstantSource.system())) {
                assertThat(open.boot()).isPositive();
                assertThat(port(Protocol.TCP, "127.0.0.1", tcp.getLocalPort(), agent))
                        .isEqualTo(CheckOutcome.ok(
                                "bind-cluster TCP",
                                "127.0.0.1:" + tcp.getLocalPort() + " is served by the running agent, process "
                                        + ProcessHandle.current().pid()));
            }
        }
    }

    @Test
    void addressOfAnotherMachineFails() {
        // RFC 5737: nobody has it.
        assertThat(port(Protocol.TCP, "192.0.2.77", 8800, NO_AGENT))
                .isEqualTo(CheckOutcome.fail(
                        "bind-cluster TCP",
                        "192.0.2.77 is not an address of this machine",
                        "give an address that 'ip address' shows"));
    }

    @Test
    void peerThatListensAnswersAndOneThatDoesNotIsAWarning() throws IOException {
        ClusterAddress peer = new ClusterAddress(InetAddress.getLoopbackAddress(), Ports.free());
        try (ServerSocket listening = new ServerSocket(peer.port(), 1, peer.ip())) {
            assertThat(listening.isBound()).isTrue();
            assertThat(peer(peer)).isEqualTo(CheckOutcome.ok("peer " + peer, "answers"));
        }

        assertThat(peer(peer).level()).isEqualTo(Level.WARN);
        assertThat(peer(peer).mend()).isEqualTo("make sure that the agent is running on the peer");
    }

    @Test
    void peerThatIsSilentFails() throws IOException {
        // With its backlog full, Linux drops further connection attempts, as a firewall does.
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var first = new Socket();
                var second = new Socket()) {
            first.connect(silent.getLocalSocketAddress());
            second.connect(silent.getLocalSocketAddress());
            ClusterAddress peer = new ClusterAddress(silent.getInetAddress(), silent.getLocalPort());

            assertThat(new PeerCheck(peer, Duration.ofMillis(50)).run())
                    .isEqualTo(CheckOutcome.fail(
                            "peer " + peer,
                            "did not answer within 50 ms",
                            "open TCP and UDP port " + peer.port() + " in the firewalls between the machines"));
        }
    }

    private static CheckOutcome port(Protocol protocol, String host, int port, Optional<Path> agent) {
        return new PortCheck(protocol, "bind-cluster", new HostPort(host, port), agent, false).run();
    }

    private static CheckOutcome peer(ClusterAddress peer) {
        return new PeerCheck(peer, Duration.ofSeconds(20)).run();
    }
}
