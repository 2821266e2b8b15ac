package dev.quorumvip.e2e.packaging;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.documentation.MarkdownPage;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands of the guides in docs/getting-started on three machines with systemd and the shipped package. Only the subnet
 * and the lease differ from the page. The first line of each block names its machines.
 */
@Tag("thorough")
@Tag("long")
class HaproxyGuideIT {
    private static final Pattern PLACE = Pattern.compile("# on (.+?)(?:, while (\\w) is off)?");
    /** One command and what it prints, or a run of other lines. */
    private static final Pattern STEP = Pattern.compile("(.*) # prints: (.*)\n|(?:(?!.* # prints: ).*\n)+");

    private static final Pattern TOKEN = Pattern.compile("--token (\\S+)");

    private final Map<String, Machine> machines = new HashMap<>();
    private String token = "";

    @ParameterizedTest
    @ValueSource(strings = {"HAPROXY.md", "FILES.md"})
    @Timeout(value = 2 * Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void theGuideLeadsFromThePackageToAFailover(String page, @TempDir Path directory) throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-nspawn")), "there is no systemd-nspawn here");
        Path files = DebianRoot.of("trixie");
        assumeTrue(Files.isExecutable(files.resolve("usr/sbin/haproxy")), "the machines' files have no HAProxy");
        MarkdownPage guide = MarkdownPage.read(Launcher.path().resolveSibling("../docs/getting-started/" + page));
        List<String> blocks = guide.blocks();
        assertThat(blocks).last().asString().contains("is off", "# prints: ");

        try (TestNetwork network = TestNetwork.create(3)) {
            try {
                for (Node node : network.nodes()) {
                    boot(node, files, directory);
                }
                String secret = guide.text().contains("SECRET")
                        ? machine("a").run(guide.quoted("/dev/urandom")).strip()
                        : "";
                blocks.forEach(block ->
                        follow(block.replace("192.0.2.", TestNetwork.SUBNET).replace("SECRET", secret)));
            } finally {
                machines.values().forEach(Machine::close);
            }
        }
    }

    private void boot(Node node, Path files, Path directory) throws Exception {
        String name = List.of("a", "b", "c").get(node.number() - 1);
        Node named = new Node(node.number(), name, node.namespace(), node.port(), node.address(), node.mac());
        Machine machine = new Machine(
                named, files, Shipped.packages(), Files.createDirectory(directory.resolve(name)), PackageFormat.DEB);
        machines.put(name, machine);
        machine.start();
        // After a lease has expired for lack of CPU, 'status --check' warns for two minutes.
        machine.run("mkdir -p /etc/quorumvip"
                + " && echo QUORUMVIP_FAILOVER_PROFILE=conservative > /etc/quorumvip/quorumvip.env");
    }

    private void follow(String block) {
        String[] parts = block.split("\n", 2);
        Matcher place = PLACE.matcher(parts[0]);
        assertThat(place.matches()).as("%s names its machines", block).isTrue();
        if (place.group(2) != null) {
            machine(place.group(2)).close();
        }
        for (String name : place.group(1).split(", | and ", -1)) {
            STEP.matcher(parts[1]).results().forEach(step -> run(machine(name), step));
        }
    }

    private void run(Machine machine, MatchResult step) {
        if (step.group(2) == null) {
            String output = machine.run("set -e; cd /dist\n" + step.group().replace("TOKEN", token));
            TOKEN.matcher(output).results().forEach(printed -> token = printed.group(1));
        } else {
            await(machine.node() + ": " + step.group())
                    .dontCatchUncaughtExceptions()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(500))
                    .untilAsserted(() -> assertThat(machine.run("timeout 10 " + step.group(1)))
                            .contains(step.group(2)));
        }
    }

    private Machine machine(String name) {
        return Objects.requireNonNull(machines.get(name), name);
    }
}
