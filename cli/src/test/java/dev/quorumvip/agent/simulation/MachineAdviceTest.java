package dev.quorumvip.agent.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.app.config.AgentConfigException;
import dev.quorumvip.agent.app.node.Reloads;
import dev.quorumvip.agent.app.node.StaticPodWatch;
import dev.quorumvip.agent.linux.nftables.NftFence;
import dev.quorumvip.agent.model.check.AllowedCommands;
import dev.quorumvip.agent.model.check.CheckPolicy;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.quorum.lifecycle.NodeSettings;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.runtime.HookMemory;
import dev.quorumvip.agent.serving.ProgramRunner;
import dev.quorumvip.agent.serving.hook.Hook;
import dev.quorumvip.agent.serving.hook.HookRunner;
import dev.quorumvip.agent.serving.hook.HookWatch;
import dev.quorumvip.agent.serving.unit.UnitGroup;
import dev.quorumvip.agent.status.KernelSettings;
import dev.quorumvip.agent.status.NodeSetup;
import dev.quorumvip.agent.status.catalogue.FindingCode;
import dev.quorumvip.api.CheckStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Severity;
import dev.quorumvip.api.VipHealthStatus;
import dev.quorumvip.files.StaticPodState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The findings about one machine appear, and go when their advice is followed. */
class MachineAdviceTest extends AdviceFixture {
    private static final String CONFIG = "data-dir: /var/lib/quorumvip\nbind-cluster: 10.0.0.1:8800\niface: eth0\n";

    // The configuration of n1's next agent.
    private String nodeName = "n1";
    private boolean restIsOpen;
    private AllowedCommands allowed = AllowedCommands.NONE;

    private volatile int hookStatus;

    @BeforeEach
    void readConfigurationAtEachStart() {
        var usual = cluster.setups;
        cluster.setups = machine -> machine == n1 ? setup() : usual.apply(machine);
        configure(
                n1, settings -> new NodeSettings(nodeName, false, List.of(), settings.join(), settings.foundingVips()));
    }

    @Test
    void aKernelWithoutNftablesIsRepaired() {
        n1.nftablesError = Optional.of("Protocol not supported");
        n1.fenceError = n1.nftablesError;
        form();
        assertThat(admin.awaitFinding(n0, FindingCode.NO_KERNEL_FENCE).severity())
                .isEqualTo(Severity.WARNING);
        var spec = Json.tree(
                Map.of("address", cluster.world.wishes.addresses().getFirst().toString(), "ports", List.of("443/TCP")));
        propose(new Command.SetVip("web", ((DefinitionReader.Reading.Read) DefinitionReader.read(spec)).definition()));
        admin.awaitFinding(n0, FindingCode.PORTS_NOT_LIMITED);
        admin.awaitFinding(n0, FindingCode.NO_EGRESS);
        assertThat(holder()).isNotSameAs(n1);
        n1.nftablesError = Optional.empty();
        n1.fenceError = Optional.empty();
        admin.restart(n1);
        awaitNoFinding();
    }

    @Test
    void aFenceThatWasSwitchedOffIsSwitchedOn() {
        n1.nftablesError = Optional.of("switched off");
        form();
        assertThat(admin.awaitFinding(n0, FindingCode.NO_KERNEL_FENCE).severity())
                .isEqualTo(Severity.INFO);
        n1.nftablesError = Optional.empty();
        admin.restart(n1);
        awaitNoFinding();
    }

    @Test
    void aFlushedFenceIsRestored() {
        form();
        SimulatedMachine holder = holder();
        holder.kernel.flushRuleset();
        assertThat(admin.awaitFinding(standby(), FindingCode.FENCE_NOT_ARMED).subject())
                .isEqualTo(name(holder));
        holder.kernel.restore((NftFence)
                cluster.node(holder).orElseThrow().assembly().parts().fence().gates());
        awaitNoFinding();
    }

    @Test
    void aStarvedAgentGetsItsCpuBack() {
        form();
        n1.starve(Duration.ofSeconds(2));
        assertThat(admin.awaitFinding(n0, FindingCode.CPU_STARVED).subject()).isEqualTo("n1");
        cluster.world.time.pass(Duration.ofMinutes(2));
        awaitNoFinding();
    }

    @Test
    void aSlowDiskBecomesFastAndAFullOneIsCleared() {
        form();
        n1.medium.sync = Duration.ofMillis(200);
        assertThat(admin.awaitFinding(n0, FindingCode.DISK_SLOW).subject()).isEqualTo("n1");
        assertThat(admin.type(n0, "quorumvip status --verbose"))
                .containsPattern("n1 +\\d+s ago +SLOW +20\\d ms +\\d ms");

        n1.medium.fail(DiskState.FULL);
        assertThat(admin.awaitFinding(n0, FindingCode.DISK_FAILING).subject()).isEqualTo("n1");
        admin.awaitFinding(n0, FindingCode.NO_FAILURE_TOLERANCE);
        n1.medium.repair();
        awaitNoFinding();
    }

    @Test
    void aDistantVoterComesCloser() {
        form();
        cluster.world.network.moveAway(n2, Duration.ofMillis(300));
        admin.awaitFinding(n0, FindingCode.VOTER_DISTANT);
        cluster.world.time.pass(Duration.ofSeconds(5));
        assertThat(admin.findings(n0))
                .filteredOn(FindingCode.VOTER_DISTANT::matches)
                .extracting(Finding::subject)
                .containsExactly("n2");
        cluster.world.network.moveAway(n2, Duration.ZERO);
        awaitNoFinding();
    }

    @Test
    void theMtuToAVoterIsCorrected() {
        form();
        cluster.behindSmallMtu.add(n2);
        propose(new Command.DrainMember(n1.node, false));
        assertThat(admin.awaitFinding(n0, FindingCode.VOTER_WITHOUT_LOG).subject())
                .isEqualTo("n2");
        admin.awaitFinding(n0, FindingCode.NO_FAILURE_TOLERANCE);
        cluster.behindSmallMtu.clear();
        awaitNoFinding();
    }

    @Test
    void aSpareWithALeaseCannotReachTheLeader() {
        cluster.found(n0);
        cluster.start(n1);
        admin.awaitFinding(n1, FindingCode.NO_FAILURE_TOLERANCE);
        cluster.behindSmallMtu.add(n1);
        admin.awaitFinding(n1, FindingCode.STATUS_UNKNOWN);
    }

    @Test
    void aCableIsPluggedIn() {
        form();
        n1.setCarrier(false);
        admin.awaitFinding(n0, FindingCode.INTERFACE_DOWN);
        n1.setCarrier(true);
        awaitNoFinding();
    }

    @Test
    void aConflictingRouteIsRemoved() {
        form();
        SimulatedMachine holder = holder();
        holder.routes.connect(SimulatedKernel.INDEX + 1, "10.0.0.99/24");
        admin.awaitFinding(n0, FindingCode.WRONG_RETURN_PATH);
        holder.routes.disconnect("10.0.0.99/24");
        awaitNoFinding();
    }

    @Test
    void harmfulSysctlsAreCorrected() {
        form();
        admin.type(n1, "sysctl -w net.ipv4.conf.eth0.proxy_arp=1");
        admin.followAdvice(n1, FindingCode.SYSCTL_ANSWERS_FOR_VIP, "sysctl -w");
        admin.type(n1, "sysctl -w net.ipv4.conf.all.arp_ignore=8");
        admin.followAdvice(n1, FindingCode.SYSCTL_BLOCKS_VIP, "sysctl -w");
        admin.type(n1, "sysctl -w net.ipv4.icmp_echo_ignore_all=1");
        admin.followAdvice(n1, FindingCode.SYSCTL_LIMITS_VIP, "sysctl -w");
    }

    @Test
    void aServiceIsRepaired() {
        form();
        run("vip patch web --check app=tcp://127.0.0.1:80");
        n1.application("web", false);
        assertThat(admin.awaitFinding(n0, FindingCode.HEALTH_CHECK_FAILS).subject())
                .isEqualTo("n1");
        n1.application("web", true);
        awaitNoFinding();
    }

    @Test
    void aHookIsGivenItsVipAndIsFixed() {
        hookStatus = 1;
        n1.hooks = findings -> {
            HookRunner runner = hookRunner(
                    Map.of("db", new Hook(Map.of(), List.of("/bin/notify"), Hook.DEFAULT_TIMEOUT)), findings);
            // Closing waits for the program, so that no virtual time passes while it runs.
            return new HookWatch("n1", Set.of("db"), vip -> Optional.empty(), call -> {
                runner.tell(call);
                runner.close();
            });
        };
        form();
        admin.awaitFinding(n0, FindingCode.UNKNOWN_VIP);
        run("vip set db 10.0.0.150/24 --priority n1=200");
        admin.awaitGone(n0, FindingCode.UNKNOWN_VIP);
        admin.awaitFinding(n0, FindingCode.HOOK_FAILED);
        hookStatus = 0;
        run("vip delete db");
        run("vip set db 10.0.0.150/24");
        awaitNoFinding();
    }

    @Test
    void unitsBecomeUsableAreRepairedAndWaitForTheFormerHolder() throws AgentConfigException {
        UnitGroup units = new UnitGroup(List.of("dnsmasq.service"), UnitGroup.DEFAULT_STOP_TIME);
        List.of(n0, n1, n2).forEach(machine -> machine.units.listed.put("web", units));
        n1.units.problem = Optional.of("dnsmasq.service is missing");
        form();
        admin.followAdvice(n1, FindingCode.UNITS_UNUSABLE, "systemctl restart", command -> {
            n1.units.problem = Optional.empty();
            admin.type(n1, command);
        });
        awaitNoFinding();

        n1.units.broken.add("web");
        run("vip patch web --node n1");
        Reloads reloads = reloads();
        admin.followAdvice(n1, FindingCode.UNIT_FAILED, "systemctl reload", command -> {
            n1.units.broken.clear();
            assertThat(reloads.reload()).isTrue();
        });
        cluster.expect("it runs", () -> n1.units.runs("dnsmasq.service"));

        n1.kill();
        run("vip patch web --node n0");
        admin.awaitFinding(n0, FindingCode.UNITS_WAITING);
        admin.awaitGone(n0, FindingCode.UNITS_WAITING);
    }

    @Test
    void membersThatListNoUnitsAreNamed() {
        UnitGroup units = new UnitGroup(List.of("dnsmasq.service"), UnitGroup.DEFAULT_STOP_TIME);
        List.of(n0, n2).forEach(machine -> machine.units.listed.put("web", units));
        form();
        admin.awaitFinding(n0, FindingCode.STANDBY_UNABLE);

        run("vip patch web --node n1");
        admin.awaitFinding(n0, FindingCode.UNITS_UNUSABLE);

        n1.units.listed.put("web", units);
        admin.type(n1, "systemctl restart quorumvip");
        cluster.expect("it runs", () -> n1.units.runs("dnsmasq.service"));
        admin.awaitGone(n0, FindingCode.UNITS_UNUSABLE);
    }

    @Test
    void aStaticPodsContainerFailsAndStops() throws IOException {
        form();
        Path problem = new StaticPodState(admin.root(n1)).problem();
        Files.createDirectories(problem.getParent());
        StaticPodWatch watch = new StaticPodWatch(
                admin.root(n1),
                cluster.node(n1).orElseThrow().assembly().parts().findings());

        Files.writeString(problem, "Unauthorized");
        IntStream.range(0, 6).forEach(look -> watch.look());
        admin.awaitFinding(n0, FindingCode.MEMBERSHIP_FAILING);
        Files.writeString(problem, "");
        watch.look();
        awaitNoFinding();

        IntStream.range(0, 24).forEach(look -> watch.look());
        admin.awaitFinding(n0, FindingCode.MEMBERSHIP_FAILING);
    }

    @Test
    void anOpenConfigurationIsClosed() {
        cluster.secrets.lacking.add(n1);
        restIsOpen = true;
        allowed = AllowedCommands.ANY;
        form();
        admin.awaitFinding(n0, FindingCode.NO_CLUSTER_SECRET);
        admin.awaitFinding(n0, FindingCode.REST_OPEN);
        admin.awaitFinding(n0, FindingCode.ANY_PROGRAM_ALLOWED);
        cluster.secrets.lacking.clear();
        restIsOpen = false;
        allowed = AllowedCommands.NONE;
        admin.restart(n1);
        awaitNoFinding();
    }

    @Test
    void aTakenNameIsReplacedByAFreeOne() {
        form();
        nodeName = "n2";
        admin.restart(n1);
        admin.awaitFinding(n1, FindingCode.NAME_NOT_CHANGED);
        nodeName = "n7";
        admin.restart(n1);
        admin.awaitGone(n1, FindingCode.NAME_NOT_CHANGED);
    }

    @Test
    void aWrongFileIsCorrectedAndAChangedSettingGetsItsRestart() throws AgentConfigException {
        form();
        Reloads reloads = reloads();
        Administrator.write(file(), CONFIG + "log-level: loud\n");
        assertThat(reloads.reload()).isFalse();
        admin.awaitFinding(n0, FindingCode.RELOAD_FAILED);
        Administrator.write(file(), CONFIG + "max-voters: 3\n");
        assertThat(reloads.reload()).isTrue();
        admin.awaitGone(n0, FindingCode.RELOAD_FAILED);
        admin.followAdvice(n1, FindingCode.RESTART_NEEDED, "systemctl restart");
    }

    @Test
    void vipsThatWereAddedToTheFileAreApplied() throws AgentConfigException {
        form();
        Reloads reloads = reloads();
        Administrator.write(file(), CONFIG + "vips: {db: {address: 10.0.0.150/24}}\n");
        assertThat(reloads.reload()).isTrue();
        admin.followAdvice(n1, FindingCode.FOUNDING_VIPS_CHANGED, "quorumvip apply", command -> {
            admin.type(n1, command.replace("FILE", file().toString()));
            admin.restart(n1);
        });
        assertThat(cluster.state().vip("db")).isPresent();
    }

    /** A node that restarts has no findings for a moment, so all must be back first. */
    private void awaitNoFinding() {
        cluster.expect("all vote", cluster::isWhole);
        cluster.await(
                () -> admin.findings(n0).isEmpty() && admin.findings(n1).isEmpty(),
                AdministeredCluster.LOOK,
                AdministeredCluster.PATIENCE);
        assertThat(admin.findings(n0)).isEmpty();
        assertThat(admin.findings(n1)).isEmpty();
    }

    private Path file() {
        return admin.root(n1).resolve("quorumvip.yaml");
    }

    private Reloads reloads() throws AgentConfigException {
        Administrator.write(file(), CONFIG);
        SimulatedNode node = cluster.node(n1).orElseThrow();
        return new Reloads(file(), node.assembly(), hookRunner(Map.of(), new FindingBoard()), node.controlPlane());
    }

    private NodeSetup setup() {
        CheckPolicy policy = new CheckPolicy(nodeName, allowed, false);
        return new NodeSetup(
                nodeName,
                Instant.EPOCH,
                FailoverProfile.BALANCED,
                restIsOpen,
                () -> policy,
                this::health,
                (vip, check) -> false,
                List::of,
                new KernelSettings(admin.root(n1), Map::of),
                Runnable::run);
    }

    private HealthReport health() {
        CheckStatus check = new CheckStatus(
                "app", "tcp", "FAILING", Instant.EPOCH, "connection refused", Instant.EPOCH, 0, 3, null);
        return new HealthReport(n1.failing.stream()
                .map(vip -> new VipHealthStatus(vip, "FAILING", Instant.EPOCH, "", List.of(check)))
                .toList());
    }

    private HookRunner hookRunner(Map<String, Hook> hooks, FindingBoard findings) {
        HookMemory forgetful = new HookMemory() {
            @Override
            public Optional<Values> recall(String vip) {
                return Optional.empty();
            }

            @Override
            public void remember(String vip, int priority, List<VipAddress> addresses) {}
        };
        ProgramRunner programs =
                (command, environment, timeout) -> new ProgramRunner.Ended(OptionalInt.of(hookStatus), "simulated");
        return new HookRunner(hooks, System::nanoTime, Duration.ofMinutes(1), programs, forgetful, findings);
    }
}
