package dev.quorumvip.e2e.packaging;

import static dev.quorumvip.e2e.packaging.WayToStart.awaitPrinted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.documentation.MarkdownPage;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the guides in docs/getting-started that need more than a fresh Debian has: keepalived, or a JDK and Maven's downloads. So
 * the machines are copies of this host.
 */
@Tag("thorough")
@Tag("size")
@Timeout(value = 2 * Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
class HostGuidesIT {
    private static final String VIP = TestNetwork.SUBNET + "5/24";
    private static final String KEEPALIVED_CONF = """
            vrrp_instance web {
                interface eth0
                virtual_router_id 51
                priority %d
                notify_master "/usr/bin/logger master"
                virtual_ipaddress {
                    %s
                }
            }
            """;

    private final Path directory;
    private final List<Machine> machines = new ArrayList<>();
    private TestNetwork network;

    HostGuidesIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void connect() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-nspawn")), "there is no systemd-nspawn here");
        network = TestNetwork.create(3);
    }

    @AfterEach
    void close() {
        machines.forEach(Machine::close);
        if (network != null) {
            network.close();
        }
    }

    @Test
    void aPairMigratesFromKeepalivedAndBack() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/keepalived")), "there is no keepalived here");
        MarkdownPage guide = page("KEEPALIVED.md");
        Machine a = boot("a", Shipped.packages());
        Machine b = boot("b", Shipped.packages());
        Machine c = boot("c", Shipped.packages());
        startKeepalived(a, 150);
        startKeepalived(b, 100);
        awaitPrinted(a, "ip address", VIP);

        machines.forEach(Machine::install);
        // Each machine converts the files, which spares copying the result.
        for (Machine machine : List.of(a, b)) {
            machine.run(write("/root/a.conf", 150) + write("/root/b.conf", 100));
            type(machine, guide.block("quorumvip import"));
        }
        String join = type(a, guide.quoted("quorumvip init").replace("192.0.2.", TestNetwork.SUBNET))
                .lines()
                .filter(line -> line.strip().startsWith("quorumvip join "))
                .findFirst()
                .orElseThrow();
        type(b, join);
        type(c, join + " " + guide.quoted("--witness"));
        awaitPrinted(a, "quorumvip status", "survives 1 failure");
        type(a, guide.block("imported/a.yaml"));
        type(b, guide.block("imported/a.yaml").replace("a.yaml", "b.yaml"));
        type(a, guide.block("quorumvip apply"));
        awaitPrinted(a, "quorumvip vip list", "CONFLICT");

        type(b, guide.quoted("systemctl disable"));
        type(a, guide.quoted("systemctl disable"));

        awaitPrinted(a, "quorumvip vip list", "HELD");
        awaitPrinted(a, "ip address", VIP.replace("/24", "/32"));
        // The journal always knows the sender's user, but not the unit of a process that has already exited.
        awaitPrinted(a, "journalctl --output cat _UID=$(id --user quorumvip) MESSAGE=master", "master");
        assertThat(b.run("ip address")).doesNotContain(VIP.replace("/24", "/"));

        type(a, guide.quoted("vip delete").replace("NAME", "web"));
        a.run("systemctl start keepalived");
        awaitPrinted(c, "curl --silent --show-error --max-time 1 " + VIP.replace("/24", ":1") + "; echo $?", "\n7\n");
    }

    @Test
    void aCheckoutBecomesAService() throws Exception {
        MarkdownPage guide = page("INSTALL.md");
        Machine machine = boot("a", Launcher.path().resolveSibling("..").toRealPath());

        guide.block("git clone").replace("<this repository>", "/dist").lines().forEach(line -> type(machine, line));
        type(machine, guide.block("packaging/scripts/after-install"));

        String path = "PATH=/usr/local/bin:$PATH; ";
        assertThat(type(machine, path + "quorumvip init " + VIP)).contains(VIP + " is on this machine");
        assertThat(type(machine, path + guide.block("quorumvip doctor"))).doesNotContain("FAIL");
    }

    private Machine boot(String name, Path dist) throws IOException, InterruptedException {
        Node node = network.nodes().get(machines.size());
        Machine machine = new Machine(
                new Node(node.number(), name, node.namespace(), node.port(), node.address(), node.mac()),
                Path.of("/"),
                dist,
                Files.createDirectory(directory.resolve(name)),
                PackageFormat.DEB);
        machines.add(machine);
        machine.start();
        return machine;
    }

    private static void startKeepalived(Machine machine, int priority) {
        machine.run(write("/etc/keepalived/keepalived.conf", priority) + "systemctl enable --now keepalived");
    }

    private static String write(String file, int priority) {
        return "cat > " + file + " <<'END'\n" + KEEPALIVED_CONF.formatted(priority, VIP) + "END\n";
    }

    private static String type(Machine machine, String commands) {
        return machine.run("set -e; cd /root\n" + commands);
    }

    private static MarkdownPage page(String name) throws IOException {
        return MarkdownPage.read(Launcher.path().resolveSibling("../docs/getting-started/" + name));
    }
}
