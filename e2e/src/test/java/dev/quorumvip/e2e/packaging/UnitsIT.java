package dev.quorumvip.e2e.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorumvip.e2e.agent.AgentRest;
import dev.quorumvip.e2e.net.Node;
import dev.quorumvip.e2e.net.TestNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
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
 * A VIP's units under the systemd of Debian 12 and 13: dnsmasq as a DHCP server, and a unit that ignores SIGTERM. Both are enabled,
 * and have {@code Restart=always}. The machines' processes are watched from outside all the time.
 */
@Tag("thorough")
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnitsIT {
    private static final String VIP = TestNetwork.SUBNET + "50";
    private static final Set<String> PROGRAMS = Set.of("dnsmasq", "stubborn");
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    /** dnsmasq starts only if the VIP is bound, and the unit before it runs. */
    private static final String SET_UP = """
            set -e
            cp /usr/bin/sleep /usr/local/bin/stubborn
            cat > /etc/systemd/system/stubborn.service <<END
            [Service]
            ExecStart=env --ignore-signal=TERM /usr/local/bin/stubborn infinity
            Restart=always
            [Install]
            WantedBy=multi-user.target
            END
            cat > /etc/systemd/system/dhcp.service <<END
            [Service]
            ExecStartPre=test ! -e /root/broken
            ExecStartPre=systemctl is-active stubborn
            ExecStart=/usr/sbin/dnsmasq --keep-in-foreground --port=0 --bind-interfaces --listen-address=%1$s --dhcp-range=%2$s200,%2$s210
            Restart=always
            [Install]
            WantedBy=multi-user.target
            END
            systemctl enable stubborn dhcp
            cat >> /etc/quorumvip/quorumvip.yaml <<END
            failover-profile: conservative
            services:
              default:
                units: [stubborn, dhcp.service]
                stop-time: %3$ds
            END
            """;

    private final Path directory;
    private final List<Machine> machines = new ArrayList<>();
    private final Set<String> overlaps = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService watcher = Executors.newSingleThreadScheduledExecutor();
    private ScheduledFuture<?> watch;
    private TestNetwork network;

    UnitsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    @Timeout(value = 2 * Shipped.LIMIT_MINUTES, unit = TimeUnit.MINUTES)
    void boot() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/systemd-nspawn")), "there is no systemd-nspawn here");
        network = TestNetwork.create(3);
        for (Node node : network.nodes()) {
            Path files = DebianRoot.of(node.number() == 1 ? DebianRoot.oldestSuite() : "trixie");
            Path own = Files.createDirectory(directory.resolve(node.name()));
            Machine machine = new Machine(node, files, Shipped.packages(), own, PackageFormat.DEB);
            machines.add(machine);
            machine.start();
            machine.install();
            // The first machine's units take longer to stop than the others' files say.
            machine.run(SET_UP.formatted(VIP, TestNetwork.SUBNET, node.number() == 1 ? 6 : 3));
        }
        watch = watcher.scheduleWithFixedDelay(this::look, 0, 100, TimeUnit.MILLISECONDS);
        String join = machines.getFirst()
                .run("quorumvip init " + VIP + "/24")
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("quorumvip join "))
                .findFirst()
                .orElseThrow();
        machines.stream().skip(1).forEach(machine -> machine.run(join));
    }

    /** Processes count if they are still there after all machines were listed. */
    private void look() {
        Map<Machine, List<ProcessHandle>> found = new HashMap<>();
        machines.forEach(machine -> found.put(machine, machine.processes(PROGRAMS)));
        found.values()
                .removeIf(its ->
                        its.stream().allMatch(each -> each.info().command().isEmpty()));
        if (found.size() > 1) {
            overlaps.add(found.keySet().stream().map(Machine::node).toList().toString());
        }
    }

    @AfterEach
    void theUnitsNeverRanOnTwoMachines() {
        assertThat(watch.isDone()).as("the watcher has failed").isFalse();
        assertThat(overlaps).as(this::journals).isEmpty();
    }

    @AfterAll
    void close() {
        watcher.close();
        machines.forEach(Machine::close);
        if (network != null) {
            network.close();
        }
    }

    @Test
    @Order(0)
    void onlyTheHolderRunsThemAndNobodyStartsThemElsewhere() throws Exception {
        Machine holder = settled();
        Machine standby = other(holder);

        assertThat(standby.attempt("systemctl start stubborn").succeeded()).isFalse();
        assertThat(holder.run("quorumvip vip holds default")).isEmpty();
        assertThat(standby.attempt("quorumvip vip holds default").exitCode()).isEqualTo(1);
        assertThat(standby.attempt("quorumvip vip holds defualt").exitCode()).isEqualTo(2);
        assertThat(holder.run("stat --format %U /proc/$(systemctl show --property MainPID --value quorumvip)"))
                .isEqualToIgnoringWhitespace("quorumvip");
    }

    @Test
    @Order(1)
    void aKilledAgentsUnitsStopWithinItsOwnStopTime() throws Exception {
        Machine holder = settled();
        assertThat(holder).isEqualTo(machines.getFirst());

        holder.run("systemctl kill --signal=KILL quorumvip");

        await("they have stopped", () -> holder.processes(PROGRAMS).isEmpty());
        settled();
    }

    @Test
    @Order(2)
    void aMoveWaitsForThem() throws Exception {
        Machine holder = settled();

        moveTo(other(holder));

        awaitLeft(holder);
    }

    /** Not only the agent is paused, but also the service that watches its lease. */
    @Test
    @Order(3)
    void systemdStopsThemWhileEverythingElseIsPaused() throws Exception {
        Machine holder = settled();

        holder.run("systemctl kill --signal=STOP quorumvip 'quorumvip-units@*'");

        awaitLeft(holder);
        holder.run("systemctl kill --signal=CONT quorumvip");
    }

    @Test
    @Order(3)
    void theyStopWhileTheAgentIsPaused() throws Exception {
        Machine holder = settled();

        holder.run("systemctl kill --signal=STOP quorumvip");

        awaitLeft(holder);
        holder.run("systemctl kill --signal=CONT quorumvip");
    }

    @Test
    @Order(4)
    void theyStopInAPartitionEvenIfTheAddressIsKept() throws Exception {
        Machine holder = settled();
        holder.run("echo 'onQuorumLoss: keep' > /root/keep.yaml && quorumvip vip patch default --file /root/keep.yaml");

        network.cutOff(holder.node());

        awaitLeft(holder);
        network.heal(holder.node());
    }

    @Test
    @Order(5)
    void aDeadUnitAndAFailedStartMoveTheVip() throws Exception {
        Machine holder = settled();
        machines.forEach(machine -> machine.run("touch /root/broken"));

        holder.run("systemctl stop dhcp");

        awaitStatus(holder, "dhcp.service has stopped");
        awaitStatus(other(holder), "dhcp.service did not start");
        other(holder).run("rm /root/broken && systemctl reload quorumvip");
        assertThat(settled()).isEqualTo(other(holder));
        machines.forEach(machine -> machine.run("rm -f /root/broken && systemctl reload quorumvip"));
    }

    @Test
    @Order(6)
    void theyDoNotStartAtBootAndFollowAShutdown() throws Exception {
        Machine holder = settled();

        holder.attempt("systemctl poweroff");
        awaitLeft(holder);
        holder.close();
        holder.start();

        assertThat(holder.attempt("systemctl is-active stubborn dhcp").output().lines())
                .containsExactly("inactive", "inactive");
        moveTo(holder);
        await("they run there again", () -> runs(holder));
    }

    @Test
    @Order(7)
    void aMachineWithoutTheSocketSaysSoAndAnUnlistedUnitIsFreeAgain() throws Exception {
        Machine standby = other(settled());

        standby.run("systemctl mask --now quorumvip-units.socket && systemctl restart quorumvip");

        awaitStatus(standby, "quorumvip-units.socket is not available");
        standby.run(
                "systemctl unmask quorumvip-units.socket && sed -i 's/, dhcp.service//' /etc/quorumvip/quorumvip.yaml"
                        + " && systemctl restart quorumvip");
        await(
                "the guard is gone",
                () -> standby.attempt("test ! -e /etc/systemd/system/dhcp.service.d")
                        .succeeded());
    }

    private boolean runs(Machine machine) {
        return machine.processes(PROGRAMS).size() == PROGRAMS.size();
    }

    /** The machine that runs the units, once the cluster survives a failure. */
    private Machine settled() throws InterruptedException {
        for (Machine machine : machines) {
            await("it is ready", new AgentRest(machine.node())::ready);
        }
        await(
                "all vote",
                () -> machines.getFirst()
                                .attempt("quorumvip members list")
                                .output()
                                .split("voter", -1)
                                .length
                        == 4);
        await("they run", () -> machines.stream().anyMatch(this::runs));
        return machines.stream().filter(this::runs).findFirst().orElseThrow();
    }

    private Machine other(Machine machine) {
        return machines.get(machine.node().number() % machines.size());
    }

    private void moveTo(Machine machine) throws InterruptedException {
        String move = "quorumvip vip move default --to " + machine.node().name();
        await("the move is accepted", () -> machine.attempt(move).succeeded());
    }

    private void awaitStatus(Machine machine, String text) throws InterruptedException {
        await(text, () -> machine.attempt("quorumvip status").output().contains(text));
    }

    private void awaitLeft(Machine former) throws InterruptedException {
        await("they run elsewhere", () -> machines.stream().anyMatch(machine -> machine != former && runs(machine)));
    }

    private void await(String what, BooleanSupplier condition) throws InterruptedException {
        Instant end = Instant.now().plus(PATIENCE);
        while (!condition.getAsBoolean()) {
            assertThat(Instant.now()).as(() -> what + journals()).isBefore(end);
            Thread.sleep(200);
        }
    }

    private String journals() {
        return machines.stream()
                .map(machine -> machine.attempt("journalctl --no-pager --output short-precise --lines 50")
                        .output())
                .collect(Collectors.joining("\n", "\n", ""));
    }
}
