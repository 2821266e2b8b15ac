package dev.quorumvip.e2e.packaging;

import static dev.quorumvip.e2e.agent.Cluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.agent.Launcher;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.NodeMac;
import dev.quorumvip.e2e.net.Programs;
import dev.quorumvip.e2e.net.TestNetwork;
import dev.quorumvip.e2e.probe.WireProbe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

/**
 * Three machines with systemd, from the shipped packages to a virtual IP and on, by the commands of the README and docs/machines/CLUSTER.md.
 * They run Debian 12 and 13, freshly installed. The first has the .deb, the second the .tar.gz, and the third, which stands for
 * Fedora, the .rpm; {@code -Dpackages.format=DEB} gives all the same one. Where mmdebstrap cannot make the machines, they begin
 * with copies of this machine's files.
 */
@Tag("thorough")
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ThreeMachinesIT {
    private static final String TRACES = "ip address show; nft list tables";
    private static final String CONFIG = "/etc/quorumvip/quorumvip.yaml";
    private static final String VIP = TestNetwork.SUBNET + "50";

    private final Path directory;
    private final List<Machine> machines = new ArrayList<>();
    private TestNetwork network;
    private WireProbe probe;

    ThreeMachinesIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    @Timeout(value = 2 * Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void boot() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-nspawn")), "there is no systemd-nspawn here");
        network = TestNetwork.create(3);
        probe = WireProbe.start(network, VIP);
        start(1, DebianRoot.of(DebianRoot.oldestSuite()), PackageFormat.DEB);
        start(2, DebianRoot.of("trixie"), PackageFormat.TAR);
        start(3, DebianRoot.of("trixie"), PackageFormat.RPM);
    }

    private void start(int number, Path files, PackageFormat usual) throws Exception {
        PackageFormat format = PackageFormat.valueOf(System.getProperty("packages.format", usual.name()));
        Node node = network.nodes().get(number - 1);
        Machine machine = new Machine(
                node, files, Shipped.packages(), Files.createDirectory(directory.resolve(node.name())), format);
        machines.add(machine);
        machine.start();
    }

    @AfterAll
    void close() {
        machines.forEach(Machine::close);
        if (probe != null) {
            probe.close();
        }
        if (network != null) {
            network.close();
        }
    }

    @Test
    @Order(0)
    void aMachineThatIsNotSetUpSaysWhatToRun() throws Exception {
        machines.forEach(Machine::install);
        // Only this class's own faults may move the VIP, however busy the machine is.
        machines.forEach(each -> each.run("echo 'failover-profile: conservative' >> " + CONFIG));
        Machine machine = machine(1);
        mistake(machine, "systemctl start quorumvip");
        assertThat(typed(machine, "systemctl show --property ActiveState --property NRestarts quorumvip"))
                .contains("ActiveState=failed", "NRestarts=0");
        awaitJournal(machine, "not set up yet: run 'quorumvip init");
    }

    @Test
    @Order(1)
    void aClusterIsThereAfterTwoCommandsOnEachMachineAndMistakesAreNamed() throws Exception {
        typed(machine(1), "echo 'labels: {zone: a}' >> " + CONFIG);
        Node taken = machine(2).node();
        assertThat(mistake(machine(1), "quorumvip init " + taken.address() + "/24"))
                .contains(taken.address() + " is already in use by " + taken.mac());
        String said = typed(machine(1), "quorumvip init " + VIP + "/24");
        assertThat(said).contains("Virtual IP " + VIP + "/24 is on this machine");
        assertThat(mistake(machine(1), "quorumvip init " + VIP + "/24"))
                .contains("already belongs to a cluster")
                .doesNotContain("members remove");
        String join = said.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("quorumvip join "))
                .findFirst()
                .orElseThrow();
        joinWithMistakes(machine(2), join);
        assertThat(typed(machine(2), join)).contains("This machine is in the cluster");
        assertThat(typed(machine(3), join)).contains("n1", "n2", "n3 *", "zone=a");
        assertThat(holder()).isEqualTo(machine(1));
    }

    private void joinWithMistakes(Machine machine, String join) {
        String files = "ls /etc/quorumvip; cat " + CONFIG;
        String before = machine.run(files);
        String first = machine(1).node().address();
        assertThat(mistake(machine, join.replace(first, machine(3).node().address())))
                .contains("cannot connect to", "Connection refused");
        Programs.Outcome damaged = shown(machine, join + "x");
        assertThat(damaged.exitCode()).isEqualTo(2);
        assertThat(damaged.output()).contains("wrong token");
        typed(
                machine(1),
                "nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; };"
                        + " add rule inet wall in udp dport 8800 drop'");
        assertThat(mistake(machine, join)).contains("but not on UDP: open UDP port 8800");
        typed(machine(1), "nft delete table inet wall");
        assertThat(machine.run(files)).isEqualTo(before);
        assertThat(machine.attempt("systemctl is-active quorumvip; systemctl is-enabled quorumvip")
                        .output())
                .contains("inactive", "disabled");
    }

    @Test
    @Order(2)
    void aReloadAddsAHookAndABadFileChangesNothing() throws Exception {
        Machine machine = holder();
        String process = "systemctl show --property MainPID quorumvip";
        String before = machine.run(process);
        typed(machine, "echo 'hooks: {default: {master: [/usr/bin/touch, /run/quorumvip/master]}}' >> " + CONFIG);
        typed(machine, "systemctl reload quorumvip");
        await(
                "the hook has run",
                () -> machine.attempt("test -e /run/quorumvip/master").succeeded());

        mistake(machine, "echo 'log-levl: debug' >> " + CONFIG + " && systemctl reload quorumvip");
        awaitJournal(machine, "was not reloaded: log-levl");
        typed(machine, "sed -i 's/log-levl: debug/max-voters: 3/' " + CONFIG + " && systemctl reload quorumvip");
        awaitJournal(machine, "need a restart: max-voters");
        typed(machine, "sed -i /max-voters/d " + CONFIG + " && systemctl reload quorumvip");

        assertThat(machine.run(process)).isEqualTo(before);
        assertThat(holder()).isEqualTo(machine);
    }

    @Test
    @Order(2)
    void aHealthyMachineIsFoundHealthy() {
        machines.forEach(machine ->
                assertThat(machine.run("quorumvip doctor")).contains("OK").doesNotContain("FAIL"));
    }

    @Test
    @Order(2)
    void theServiceLetsTheAgentRaiseThePriorityOfItsLoop() {
        String threads = "/proc/$(systemctl show --property MainPID --value quorumvip)/task/*/stat";
        String loop = machine(1)
                .run("grep -hs '(agent)' " + threads + " | cut -d ' ' -f 1")
                .strip();
        assertThat(machine(1).run("chrt --pid " + loop)).contains("SCHED_RESET_ON_FORK");

        assumeTrue(
                machine(1).attempt("prlimit --nice=30 true").succeeded(),
                "skipped: the nice value itself, because systemd cannot raise LimitNICE without CAP_SYS_RESOURCE");
        assertThat(machine(1).run("cut -d ' ' -f 19 /proc/" + loop + "/task/" + loop + "/stat"))
                .isEqualToIgnoringWhitespace("-10");
    }

    /** There is no Consul, so it only serves its probes. */
    @Test
    @Order(2)
    void theElectorStartsAsAService() throws Exception {
        machine(2).run("""
                printf '%s: %s\\n' dcs-type consul dcs-endpoints '[http://127.0.0.1:8500]' trigger-key leader > /etc/vip-manager.yml
                systemctl start quorumvip-elect""");
        await(
                "the elector listens",
                () -> machine(2).run("ss --listening --tcp --numeric").contains(":9911"));
        assertThat(machine(2).run("systemctl show --property NRestarts quorumvip-elect"))
                .contains("NRestarts=0");
        machine(2).run("systemctl stop quorumvip-elect");
    }

    @Test
    @Order(3)
    void theVipMovesWhenItsMachineDiesAndThatComesBackByItself() throws Exception {
        awaitVoters();
        Machine first = holder();
        first.close();
        awaitMovedFrom(first);
        first.start();
        awaitQuorum(first);
    }

    /** The first machine's systemd is too old for FileDescriptorStorePreserve. */
    @Test
    @Order(3)
    void aFlushRemovesNoFenceAfterAKillOrAStopAndASavedRulesetLoads() throws Exception {
        awaitVoters();
        for (Machine machine : List.of(machine(1), machine(2))) {
            moveTo(machine);
            machine.run("(echo flush ruleset; nft list ruleset) > /root/saved.conf");
            machine.run("""
                    set -e
                    mkdir -p /run/systemd/system/quorumvip.service.d
                    printf '[Service]\\nRestart=no\\n' > /run/systemd/system/quorumvip.service.d/once.conf
                    systemctl daemon-reload
                    kill -KILL $(systemctl show --property MainPID --value quorumvip)""");
            await(
                    "it has stopped",
                    () -> machine.run("systemctl show --property MainPID --value quorumvip")
                            .strip()
                            .equals("0"));
            machine.run("rm /run/systemd/system/quorumvip.service.d/once.conf && systemctl daemon-reload");
            // The address stays for ever, so only nftables can silence it.
            machine.run("nft flush ruleset && ip address replace " + VIP + "/32 dev " + Node.INTERFACE);
            awaitMovedFrom(machine);
            assertThat(machine.attempt("curl --max-time 1 --silent " + VIP + ":1")
                            .exitCode())
                    .as("a timeout, and no refusal")
                    .isEqualTo(28);
            machine.run("ip address delete " + VIP + "/32 dev " + Node.INTERFACE + " && systemctl start quorumvip");
            awaitQuorum(machine);

            typed(machine, "systemctl stop quorumvip");
            assertThat(machine.run("nft flush ruleset && nft list ruleset")).contains("set fenced", VIP);
            machine.run("nft -f /root/saved.conf");
            assertThat(machine.attempt("systemctl is-active quorumvip").output())
                    .contains("inactive");
            assertThat(machine.run("quorumvip clear && " + TRACES)).doesNotContain(VIP, "quorumvip_");
            machine.run("systemctl start quorumvip");
            awaitQuorum(machine);
        }
    }

    @Test
    @Order(4)
    void anUpgradeHandsTheVipOver() throws Exception {
        Machine before = holder();
        before.upgrade();
        awaitMovedFrom(before);
        awaitQuorum(before);
        for (Machine other : machines) {
            if (other != before) {
                other.upgrade();
                awaitQuorum(other);
            }
        }
    }

    @Test
    @Order(5)
    void aMachineCanHaveAnotherName() throws Exception {
        machine(2).run("echo node-name: second >> /etc/quorumvip/quorumvip.yaml && systemctl restart quorumvip");
        awaitQuorum(machine(2));
        await(
                "it is called so",
                () -> machine(1).attempt("quorumvip members list").output().contains("second"));
    }

    @Test
    @Order(5)
    void aMachineCanHaveAnotherAddressAndATypingErrorChangesNothing() throws Exception {
        Machine machine = machine(2);
        String address = TestNetwork.SUBNET + "32";
        String process = "systemctl show --property MainPID quorumvip";
        awaitVoters();
        String before = machine.run(process);

        assertThat(machine.attempt("quorumvip members readdress " + address).output())
                .contains("is not an address of this machine");
        assertThat(machine.run(process)).isEqualTo(before);

        machine.node().namespace().ip("address", "add", address + "/24", "dev", Node.INTERFACE);
        assertThat(typed(machine, "quorumvip members readdress " + address))
                .contains("This machine is in the cluster at " + address);
        awaitQuorum(machine);
    }

    @Test
    @Order(6)
    void aPackageThatIsRemovedLeavesNoAddressBehind() throws Exception {
        Machine machine = machine(3);
        moveTo(machine);
        machine.remove();
        awaitMovedFrom(machine);
        assertThat(machine.run(TRACES)).doesNotContain(VIP, "quorumvip_");
        assertThat(machine.run("ls /etc/quorumvip")).contains("cluster.secret");
    }

    /** The README calls its machines a, b and c; the last is gone by now. */
    @Test
    @Order(7)
    void theDailyCommandsOfTheReadmeWork() throws Exception {
        String readme = Files.readString(Launcher.path().resolveSibling("../README.md"));
        List<String> commands = Pattern.compile("(?m)^ {4}(quorumvip [^#\n]+?) *(#.*)?$")
                .matcher(readme.split("\n## Daily commands\n", -1)[1].split("\n## ", -1)[0])
                .results()
                .map(command -> command.group(1).replaceAll(" b$", " second").replaceAll(" c$", " n3"))
                .toList();
        assertThat(commands).hasSizeGreaterThan(5);
        for (String command : commands) {
            Programs.Outcome outcome = machine(1).attempt("timeout --preserve-status --signal=INT 4 " + command);
            // Some go on until somebody stops them.
            assertThat(outcome.exitCode())
                    .as("%s: %s", command, outcome.output())
                    .isIn(0, 130);
        }
    }

    @Test
    @Order(8)
    void nothingIsLeftOfAPackageThatIsPurged() throws Exception {
        Machine machine = machine(1);
        moveTo(machine);
        machine.purge();
        assertThat(machine.run(TRACES + "; ls /etc /var/lib /opt; getent passwd"))
                .doesNotContain(VIP, "quorumvip");
    }

    @Test
    @Order(9)
    @Timeout(value = Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void aMachineWithThePreviousReleasesPackageUpgradesAndGoesBack() throws Exception {
        FormerRelease.previous().assumeInRepository();
        Machine machine = machine(1);
        assumeTrue(machine.format() == PackageFormat.DEB, "skipped: this run has no .deb");
        machine(2).close();
        machine.receive(FormerRelease.previous().packages());
        machine.run("""
                set -e
                apt install --yes /root/quorumvip_*.deb
                head -c 32 /dev/urandom | base64 | install -m 0600 -o quorumvip /dev/stdin /etc/quorumvip/cluster.secret
                echo 'initial-peers: [%s:8800]' >> /etc/quorumvip/quorumvip.yaml
                systemctl enable --now --no-block quorumvip""".formatted(machine.node().address()));
        // A cluster that the new release founds starts at its level, and cannot go back.
        awaitQuorum(machine);
        machine.install();
        String upgraded = machine.run("quorumvip --version");
        awaitQuorum(machine);
        machine.run("quorumvip vip set default " + VIP + "/24");
        assertThat(holder()).isEqualTo(machine);

        machine.run("apt install --yes --allow-downgrades /root/quorumvip_*.deb");
        awaitQuorum(machine);
        assertThat(holder()).isEqualTo(machine);
        assertThat(machine.run(TRACES)).contains("table ip quorumvip_8800").doesNotContain("_owned");
        assertThat(upgraded).isEqualTo("quorumvip " + Shipped.buildId() + "\n");
    }

    /** Runs a command that has to succeed. The test's output shows it, as in a terminal. */
    private static String typed(Machine machine, String command) {
        Programs.Outcome outcome = shown(machine, command);
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome.output()).isZero();
        return outcome.output();
    }

    /** The same for one that has to fail. */
    private static String mistake(Machine machine, String command) {
        Programs.Outcome outcome = shown(machine, command);
        assertThat(outcome.exitCode()).as("%s: %s", command, outcome.output()).isEqualTo(1);
        return outcome.output();
    }

    private static Programs.Outcome shown(Machine machine, String command) {
        Instant begun = Instant.now();
        Programs.Outcome outcome = machine.attempt(command);
        System.out.printf(
                "%s# %s%n%s[exit %d after %d ms]%n%n",
                machine.node().name(),
                command,
                outcome.output(),
                outcome.exitCode(),
                Duration.between(begun, Instant.now()).toMillis());
        return outcome;
    }

    private void awaitJournal(Machine machine, String text) throws InterruptedException {
        String journal = "journalctl --unit quorumvip --output cat | grep -F \"" + text + "\"";
        await("the journal has " + text, () -> machine.attempt(journal).succeeded());
        typed(machine, journal);
    }

    private Machine machine(int number) {
        return machines.get(number - 1);
    }

    /** The one that answers for the virtual IP. */
    private Machine holder() throws InterruptedException {
        await("the virtual IP answers", probe.answersFromNowOn(any -> true));
        return answering(PATIENCE).orElseThrow();
    }

    private void awaitMovedFrom(Machine former) throws InterruptedException {
        await(
                "another machine has the virtual IP",
                probe.answersFromNowOn(mac -> !mac.equals(former.node().mac())));
    }

    /** The last one to answer, unless that is longer ago. */
    private Optional<Machine> answering(Duration age) {
        Optional<NodeMac> mac = probe.answering(age);
        return machines.stream()
                .filter(machine -> mac.equals(Optional.of(machine.node().mac())))
                .findFirst();
    }

    /** A move is refused while the voters elect a leader, or do not know yet that the machine is back. */
    private void moveTo(Machine machine) throws InterruptedException {
        String move = "quorumvip vip move default --to " + machine.node().name();
        await("the move is accepted", () -> shown(machine(1), move).succeeded());
        await("it is there", probe.answersFromNowOn(machine.node().mac()::equals));
    }

    /** A voter has its lease before it has caught up with the log. Only a ready one lets the next machine stop. */
    private void awaitQuorum(Machine machine) throws InterruptedException {
        await("it is ready again", new AgentRest(machine.node())::ready);
        await(
                "it is a member again",
                () -> machine.attempt("quorumvip status | grep CONFIRMED").succeeded());
    }

    /** Only with three of them the cluster bears the loss of one. */
    private void awaitVoters() throws InterruptedException {
        await(
                "all vote",
                () -> machine(1).attempt("quorumvip members list").output().split("voter", -1).length == 4);
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        Instant end = Instant.now().plus(PATIENCE);
        while (!condition.getAsBoolean()) {
            assertThat(Instant.now()).as(() -> what + lastWords()).isBefore(end);
            Thread.sleep(200);
        }
    }

    private String lastWords() {
        return machines.stream()
                .map(machine -> machine.attempt("hostname; journalctl --no-pager --unit quorumvip --lines 25")
                        .output())
                .collect(Collectors.joining("\n", "\n", ""));
    }
}
