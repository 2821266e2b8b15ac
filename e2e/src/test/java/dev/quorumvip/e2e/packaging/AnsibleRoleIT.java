package dev.quorumvip.e2e.packaging;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.documentation.MarkdownPage;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs deploy/ansible with ansible-playbook against machines with systemd, and the shipped .deb. Only SSH is replaced. */
@Tag("thorough")
@Tag("long")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class AnsibleRoleIT {
    /** Part of the cluster secret, of a hook's argument and of a check's header. */
    private static final String SECRET = "s3cr3t";

    private static final String VIP = TestNetwork.SUBNET + "50";
    private static final String CONFIG = "/etc/quorumvip/quorumvip.yaml";

    /** The last two arguments are the host, here the process id of its systemd, and the command line. */
    private static final String SSH = """
            #!/bin/bash
            printf '%s\\n' "${@: -1}" >> "$0.log"
            [[ -d /proc/${@: -2:1} ]] || exit 255
            exec nsenter --target "${@: -2:1}" --all env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root sh -c "${@: -1}"
            """;

    private final Path directory;
    private final Map<String, Machine> machines = new LinkedHashMap<>();
    private final Map<String, Object> hosts = new LinkedHashMap<>();
    private final Map<String, Object> variables = new HashMap<>();
    private final Map<String, Object> settings = new HashMap<>();
    private TestNetwork network;

    AnsibleRoleIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    @Timeout(value = 2 * Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void boot() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-nspawn")), "there is no systemd-nspawn here");
        assumeTrue(
                Programs.attempt(List.of("sh", "-c", "command -v ansible-playbook"), PATIENCE)
                        .succeeded(),
                "there is no ansible-playbook here");
        network = TestNetwork.create(5);
        Programs.run(
                "cp", "-r", Launcher.path().resolveSibling("../deploy/ansible").toString(), directory.toString());
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve("ssh"), SSH), PosixFilePermissions.fromString("rwx------"));
        try (Stream<Path> files = Files.list(Shipped.packages())) {
            variables.put(
                    "quorumvip_package",
                    files.map(Path::toString)
                            .filter(file -> file.endsWith(".deb"))
                            .findFirst()
                            .orElseThrow());
        }
        settings.put("failover-profile", "conservative");
        settings.put("hooks", Map.of("web", Map.of("master", List.of("/bin/true", SECRET + "-argument"))));
        variables.put("ansible_ssh_executable", directory.resolve("ssh").toString());
        variables.put("ansible_ssh_transfer_method", "piped");
        variables.put("ansible_user", "root");
        variables.put("ansible_python_interpreter", "/usr/bin/python3");
        variables.put("quorumvip_secret", SECRET + "-of-the-test-cluster");
        variables.put("quorumvip_settings", settings);
        define(Map.of());
        add("a", 1);
        add("b", 2);
        add("c", 3);
    }

    @AfterAll
    void close() {
        machines.values().forEach(Machine::close);
        if (network != null) {
            network.close();
        }
    }

    @Test
    @Order(0)
    @Tag("size")
    void checkModeAndAPartOfTheMachinesFoundNothing() throws IOException {
        assertThat(play("--check")).contains("Copy the package");
        assertThat(refused("--limit", "a")).contains("run the role on all machines");

        machines.values()
                .forEach(machine ->
                        assertThat(machine.run("ls /etc /opt /var/cache")).doesNotContain("quorumvip"));
    }

    @Test
    @Order(1)
    void foundsAClusterAndASecondRunChangesNothing() throws IOException {
        play();
        assertServes("a", "b", "c");

        List<String> before = states();
        assertThat(play()).doesNotContainPattern("changed=[1-9]");
        assertThat(states()).isEqualTo(before);
    }

    @Test
    @Order(2)
    void checkModeChangesNothingAndAgentsRestartOneAtATime() throws IOException {
        long founded = lastStart();
        settings.put("max-voters", 3);
        define(Map.of("b", 150));
        List<String> before = states();
        assertThat(play("--check")).contains("web changed priorities").doesNotContain("changed=0");
        assertThat(states()).isEqualTo(before);

        play();

        assertRestartedInTurnAfter(founded);
        assertThat(machine("a").run("quorumvip vip show web -o yaml")).contains("b: 150");
        assertServes("a", "b", "c");
    }

    @Test
    @Order(3)
    void replacesADeadMachineAndRestartsNoOther() throws IOException, InterruptedException {
        lose("c");
        add("d", 4);
        variables.put("quorumvip_removed", List.of("c"));
        String before = state(machine("a"));

        play();

        assertServes("a", "b", "d");
        assertThat(state(machine("a"))).isEqualTo(before);
    }

    @Test
    @Order(4)
    void neitherTheJournalNorABugReportHasASecret() {
        Machine machine = machine("a");
        assertThat(machine.run("journalctl --no-pager")).contains("ansible").doesNotContain(SECRET);
        String report = machine.run("quorumvip bug-report -");
        System.out.println(report);
        assertThat(report)
                .contains(VIP, "X-Key", "/bin/true", "quorumvip_verdict", "table ip quorumvip", "ActiveState=active")
                .doesNotContain(SECRET, "not available");

        machine.run("systemctl stop quorumvip");
        assertThat(machine.run("cd /root && quorumvip bug-report && cat quorumvip-report-*"))
                .contains("stored definitions", "X-Key", "ActiveState=inactive")
                .doesNotContain(SECRET);
        machine.run("test -s /opt/quorumvip/prometheus/alerts.yaml");
    }

    @Test
    @Order(5)
    @Tag("size")
    void startsAStoppedMemberAndReloadsLabels() throws IOException {
        settings.put("labels", Map.of("rack", "r7"));
        long started = time(machine("b"), "ActiveEnter");

        play();

        assertServes("a", "b", "d");
        assertThat(time(machine("b"), "ActiveEnter")).isEqualTo(started);
        assertThat(machine("b").run("cat " + CONFIG)).contains("r7");
    }

    @Test
    @Order(6)
    @Tag("size")
    void anInvalidSettingOrDefinitionChangesNothing() throws IOException {
        List<String> before = states();
        settings.put("max-voter", 3);
        assertThat(refused()).contains("max-voter", "is not a known key");
        settings.remove("max-voter");

        define(Map.of("b", 5000));
        assertThat(refused()).contains("priorities");
        define(Map.of("b", 150));

        assertThat(states()).isEqualTo(before);
    }

    @Test
    @Order(6)
    @Tag("size")
    void aReloadThatWouldLoseTheVipIsRefusedInEveryRun() throws IOException {
        machine("b").run("quorumvip vip patch web --select rack=r7");
        settings.put("labels", Map.of("rack", "typo"));
        long started = lastStart();

        for (int run = 0; run < 2; run++) {
            assertThat(refused()).contains("Unable to reload");
        }

        assertThat(lastStart()).isEqualTo(started);
        assertThat(machine("b").run("quorumvip vip list")).contains("HELD");
        settings.put("labels", Map.of("rack", "r7"));
        play();
    }

    @Test
    @Order(7)
    @Tag("size")
    void restartsNoAgentWhileAnotherMachineIsDown() throws IOException {
        lose("d");
        await().atMost(PATIENCE)
                .until(() -> machine("a").run("quorumvip status").contains("survives 0"));
        List<String> before = states();
        settings.put("max-voters", 5);

        assertThat(refused("--extra-vars", "quorumvip_retries=1")).contains("was not restarted");

        settings.put("max-voters", 3);
        assertThat(states()).isEqualTo(before);
    }

    @Test
    @Order(8)
    @Tag("size")
    void aNewMachineTakesTheNameOfADeadOne() throws IOException, InterruptedException {
        add("d", 5);

        play("--limit", "d");

        assertServes("a", "b", "d");
    }

    @Test
    @Order(9)
    @Tag("size")
    void upgradesOneMachineAtATime() throws IOException {
        Path newer = directory.resolve("newer.deb");
        Programs.Outcome repacked = Programs.attempt(
                List.of(
                        "sh",
                        "-ec",
                        "dpkg-deb -R \"$0\" \"$1.d\"; sed -i '/^Version:/s/$/.1/' \"$1.d/DEBIAN/control\"; dpkg-deb -Znone -b \"$1.d\" \"$1\"",
                        String.valueOf(variables.put("quorumvip_package", newer.toString())),
                        newer.toString()),
                Duration.ofMinutes(5));
        assertThat(repacked.exitCode()).as(repacked.output()).isZero();
        long before = lastStart();

        play();

        assertRestartedInTurnAfter(before);
        machines.values()
                .forEach(machine ->
                        assertThat(machine.run("dpkg-query --show quorumvip")).endsWith(".1\n"));
        assertServes("a", "b", "d");
    }

    private long lastStart() {
        return machines.values().stream()
                .mapToLong(machine -> time(machine, "ActiveEnter"))
                .max()
                .orElseThrow();
    }

    private void assertRestartedInTurnAfter(long moment) {
        List<Long> stopsAndStarts = machines.values().stream()
                .sorted(Comparator.comparing(machine -> time(machine, "ActiveExit")))
                .flatMap(machine -> Stream.of(time(machine, "ActiveExit"), time(machine, "ActiveEnter")))
                .toList();
        assertThat(stopsAndStarts).isSorted().allMatch(time -> time > moment);
    }

    private void define(Map<String, Integer> priorities) {
        Map<String, Object> http = Map.of("port", 9900, "path", "/livez", "headers", Map.of("X-Key", SECRET));
        Map<String, Object> check =
                Map.of("name", "agent", "http", http, "weight", -1, "timeout", "5s", "interval", "5s");
        variables.put(
                "quorumvip_vips",
                Map.of(
                        "web",
                        Map.of("address", VIP + "/24", "priorities", priorities, "healthChecks", List.of(check))));
    }

    private void add(String name, int number) throws IOException, InterruptedException {
        Node node = network.nodes().get(number - 1);
        Machine machine = new Machine(
                node,
                DebianRoot.of(DebianRoot.oldestSuite()),
                Shipped.packages(),
                Files.createDirectory(directory.resolve(node.name())),
                PackageFormat.DEB);
        machines.put(name, machine);
        machine.start();
        hosts.put(
                name,
                Map.of("ansible_host", String.valueOf(machine.firstProcess()), "quorumvip_address", node.address()));
    }

    private void lose(String name) {
        machine(name).close();
        machines.remove(name);
        hosts.remove(name);
    }

    private Machine machine(String name) {
        return Objects.requireNonNull(machines.get(name), name);
    }

    private void assertServes(String... members) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                machine("a").attempt("quorumvip status").output())
                        .contains("1 virtual IP held", "3 of 3 machines answer", "survives 1 failure"));
        assertThat(machine("a").run("quorumvip members list").lines().skip(1).map(line -> line.split(" ", 2)[0]))
                .containsExactlyInAnyOrder(members);
        assertThat(machines.values())
                .filteredOn(machine -> machine.run("ip address show").contains(VIP + "/"))
                .hasSize(1);
    }

    private List<String> states() {
        List<String> states = new ArrayList<>(List.of(machine("a").run("quorumvip vip list -o yaml")));
        machines.values().forEach(machine -> states.add(state(machine)));
        return states;
    }

    private static String state(Machine machine) {
        return machine.run("sha256sum /etc/quorumvip/*; systemctl show --property InvocationID quorumvip");
    }

    /** The machines share this machine's monotonic clock. */
    private static long time(Machine machine, String event) {
        return Long.parseLong(machine.run("systemctl show --value --property " + event + "TimestampMonotonic quorumvip")
                .strip());
    }

    private String play(String... options) throws IOException {
        Programs.Outcome outcome = attempt(options);
        assertThat(outcome.exitCode()).as("see the output of ansible-playbook").isZero();
        return outcome.output();
    }

    private String refused(String... options) throws IOException {
        Programs.Outcome outcome = attempt(options);
        assertThat(outcome.exitCode()).as("see the output of ansible-playbook").isEqualTo(2);
        return outcome.output();
    }

    /** Fills in the example inventory, and runs the manual's command so verbosely that it prints all arguments and results. */
    private Programs.Outcome attempt(String... options) throws IOException {
        Path copy = directory.resolve("ansible");
        YAMLMapper yaml = new YAMLMapper();
        JsonNode inventory = yaml.readTree(copy.resolve("inventory.example.yml").toFile());
        inventory.withObject("/quorumvip").set("hosts", yaml.valueToTree(hosts));
        inventory.withObject("/quorumvip/vars").setAll(yaml.<ObjectNode>valueToTree(variables));
        yaml.writeValue(copy.resolve("inventory.yml").toFile(), inventory);
        List<String> command = new ArrayList<>(List.of(
                "env",
                "--chdir=" + copy,
                "LC_ALL=C.UTF-8",
                "ANSIBLE_HOME=" + directory,
                "ANSIBLE_PIPELINING=true",
                "ANSIBLE_SSH_ARGS="));
        MarkdownPage guide = MarkdownPage.read(Launcher.path().resolveSibling("../docs/getting-started/FILES.md"));
        command.addAll(List.of((guide.quoted("ansible-playbook") + " -vvv --diff").split(" ", -1)));
        command.addAll(List.of(options));
        Programs.Outcome outcome = Programs.attempt(command, Duration.ofMinutes(10));
        System.out.println(outcome.output());
        assertThat(outcome.output().lines().filter(line -> line.contains(SECRET)))
                .isEmpty();
        assertThat(directory.resolve("ssh.log")).content().doesNotContain(SECRET);
        return outcome;
    }
}
