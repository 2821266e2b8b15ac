package dev.quorumvip.e2e;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.e2e.agent.AgentProcess;
import dev.quorumvip.e2e.agent.Installation;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starting an agent: wrongly, with leftovers, without root, name server or temporary directory, and with a log that nobody reads. */
class StartIT extends ClusterFixture {
    /** One node serves alone; the second is for agents that are started by the tests. */
    @Override
    int nodeCount() {
        return 2;
    }

    @Override
    void form() {
        cluster.start(node(1), cluster.optionsAlone(node(1)));
        awaitReady(List.of(node(1)));
        awaitVipSet(node(1), CIDR);
        awaitServed(Instant.now());
    }

    @Override
    boolean whole() {
        return cluster.runs(node(1)) && rest(node(1)).ready();
    }

    @Test
    void reportsAllProblemsOfTheConfigurationAtOnce() {
        Programs.Outcome outcome = cluster.cli(
                node(2),
                "start",
                "--bind-cluster",
                "not an address",
                "--failover-profile",
                "instant",
                "--bind-http",
                "127.0.0.1:99999");
        assertThat(outcome.exitCode()).isEqualTo(2);
        assertThat(outcome.output()).contains("data-dir", "iface", "bind-cluster", "failover-profile", "bind-http");
    }

    @Test
    @Tag("thorough")
    void portInUseIsOneLineAndNoStackTrace() throws IOException {
        Path other = Files.createDirectories(cluster.directory().resolve("other"));
        AgentProcess second = AgentProcess.start(
                node(1),
                cluster.optionsAlone(node(1)).storedIn(other),
                "",
                cluster.directory().resolve("second.log"));
        OptionalInt exit = second.awaitEnd(PATIENCE);
        second.kill();
        assertThat(exit).isPresent();
        assertThat(exit.orElseThrow()).isNotZero();
        assertThat(second.output()).contains("8800").doesNotContain("\tat ");
        assertThat(holder()).isEqualTo(node(1));
    }

    @Test
    void addressLeftByAnEarlierLifeIsTakenOff() {
        Node node = node(1);
        awaitVipSet(node, "10.77.0.70/24");
        awaitTrue("the other address is bound", () -> shows(node, "10.77.0.70"));
        cluster.agent(node)
                .pause(); // so that it cannot tidy up, and the address is on the interface when the next life starts
        cluster.agent(node).kill();
        cluster.start(node);
        awaitReady(List.of(node));
        awaitVipSet(node, CIDR);
        awaitServed(Instant.now());
        awaitTrue("the former address is gone", () -> !shows(node, "10.77.0.70"));
    }

    /** As in a Pod: another user, and no more than two capabilities. */
    @Test
    void needsNoRootButTwoCapabilities() throws IOException {
        Installation installed = Installation.create();
        Path data = Files.createDirectories(installed.directory().resolve("data"));
        Path secret = Files.copy(
                cluster.directory().resolve("cluster.secret"),
                installed.directory().resolve("secret"));
        Installation.giveAway(data);
        Installation.giveAway(secret);
        List<String> command = new ArrayList<>(Installation.withoutRights(List.of("net_admin", "net_raw")));
        command.add(installed.launcher().toString());
        command.addAll(
                cluster.optionsAlone(node(2)).storedIn(data).withSecret(secret).arguments());
        AgentProcess agent = AgentProcess.startCommand(node(2), command, cluster.log(node(2)));
        try {
            awaitReady(List.of(node(2)));
            assertThat(Files.readString(Path.of("/proc/" + agent.pid() + "/status")))
                    .containsPattern("Uid:\\s+65534\\s+65534\\s+65534\\s+65534")
                    .containsPattern("CapEff:\\s+0000000000003000");
            awaitVipSet(node(2), "10.77.0.80/24");
            awaitTrue("the address is bound", () -> shows(node(2), "10.77.0.80"));
        } finally {
            agent.kill();
            installed.close();
        }
    }

    /** A container runtime may stop reading when its log server is down, on all nodes at once. */
    @Test
    void servesAndStopsWhileNobodyReadsItsLog() throws IOException {
        Path data = Files.createDirectories(cluster.directory().resolve("unread"));
        String pipe = cluster.directory().resolve("unread.pipe").toString();
        String toPipe = """
                mkfifo "$0"
                exec "$@" 2<> "$0"
                """;
        List<String> command = new ArrayList<>(List.of("sh", "-ec", toPipe, pipe));
        command.add(Launcher.path().toString());
        command.addAll(cluster.optionsAlone(node(2)).storedIn(data).arguments());
        AgentProcess agent = AgentProcess.startCommand(node(2), command, cluster.log(node(2)));
        try {
            awaitReady(List.of(node(2)));
            List<String> fill = List.of("dd", "if=/dev/zero", "of=" + pipe, "oflag=nonblock", "bs=1", "count=9M");
            assertThat(Programs.attempt(fill, PATIENCE).succeeded())
                    .as("the pipe takes more")
                    .isFalse();

            for (String address : List.of("10.77.0.81", "10.77.0.82")) {
                awaitVipSet(node(2), address + "/24");
                awaitTrue(address + " is bound", () -> shows(node(2), address));
            }
            agent.terminate();
            assertThat(agent.awaitEnd(PATIENCE)).hasValue(0);
            assertThat(shows(node(2), "10.77.0.82")).isFalse();
        } finally {
            agent.kill();
            Files.deleteIfExists(Path.of(pipe));
        }
    }

    /** The name server may be behind a VIP that waits for this agent. */
    @Test
    void asksNoNameServer() throws Exception {
        // A name that no hosts file has. Without a configuration, the resolver asks 127.0.0.1.
        String nameless = """
                echo nameless > /proc/sys/kernel/hostname
                [ ! -e /etc/resolv.conf ] || mount --bind /dev/null /etc/resolv.conf
                exec "$@"
                """;
        List<String> command = new ArrayList<>(List.of("unshare", "--uts", "--mount", "sh", "-ec", nameless, "sh"));
        command.add(Launcher.path().toString());
        command.addAll(cluster.optionsAlone(node(2))
                .storedIn(Files.createDirectories(cluster.directory().resolve("nameless")))
                .arguments());
        try (DatagramChannel nameServer = node(2).namespace().call(DatagramChannel::open)) {
            nameServer
                    .bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 53))
                    .configureBlocking(false);
            AgentProcess agent = AgentProcess.startCommand(node(2), command, cluster.log(node(2)));
            try {
                awaitReady(List.of(node(2)));
                assertThat(nameServer.receive(ByteBuffer.allocate(512)))
                        .as("who has asked")
                        .isNull();
            } finally {
                agent.kill();
            }
        }
    }

    /** Hardened machines mount /tmp with noexec. The last option stands for a full disk. */
    @ParameterizedTest
    @ValueSource(strings = {"rw", "noexec", "ro", "size=4k"})
    void needsNoTemporaryDirectory(String mountOption) throws IOException {
        Path own = Files.createTempDirectory(cluster.directory(), "no-tmp");
        String mounted = """
                mkdir "$0/tmp"
                mount -t tmpfs -o %s tmp "$0/tmp"
                export XDG_CACHE_HOME="$0/tmp" JAVA_OPTS="${JAVA_OPTS:-} -Djava.io.tmpdir=$0/tmp"
                exec "$@"
                """.formatted(mountOption);
        List<String> command = new ArrayList<>(List.of("unshare", "--mount", "sh", "-ec", mounted, own.toString()));
        command.add(Launcher.path().toString());
        command.addAll(
                cluster.optionsAlone(node(2)).storedIn(own.resolve("data")).arguments());
        AgentProcess agent = AgentProcess.startCommand(node(2), command, cluster.log(node(2)));
        try {
            awaitReady(List.of(node(2)));
            assertThat(agent.output()).doesNotContain("com.sun.jna");
            assertThat(Files.readString(Path.of("/proc", String.valueOf(agent.pid()), "maps")))
                    .as("no library was unpacked")
                    .doesNotContain(own.resolve("tmp").toString());
        } finally {
            agent.kill();
        }
    }

    private static boolean shows(Node node, String address) {
        return node.namespace().ip("-oneline", "address", "show", "to", address).contains(address);
    }
}
