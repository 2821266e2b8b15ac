package dev.quorumvip.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.model.finding.Outage;
import dev.quorumvip.agent.net.rest.FakeControlPlane;
import dev.quorumvip.agent.net.rest.FakeControlPlane.Mood;
import dev.quorumvip.agent.net.rest.RunningServer;
import dev.quorumvip.agent.status.Diagnosis;
import dev.quorumvip.agent.status.Obstacles;
import dev.quorumvip.agent.status.catalogue.Catalogue;
import dev.quorumvip.api.FenceLayer;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.InabilityStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.ObstacleStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.Severity;
import dev.quorumvip.api.StayStatus;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.cli.Execution;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The verdict and the findings as {@code status} prints them. */
@Timeout(180)
class StatusVerdictTest {
    private static final VipSpec PLAIN = spec().build();
    private static final InabilityStatus A_UNHEALTHY = new InabilityStatus("a", "UNHEALTHY");
    private static final InabilityStatus B_UNHEALTHY = new InabilityStatus("b", "UNHEALTHY");

    private static final Finding NO_MAJORITY = Catalogue.describe(new Diagnostic.NoQuorum(
            "a", Optional.of(new Outage(Outage.Kind.NO_MAJORITY, List.of("a"), List.of("b", "c")))));

    private final RunningServer server = new RunningServer();
    private final NodeStatus sample = server.plane.status();
    private final List<MemberStatus> members =
            new ArrayList<>(List.of(member(1, true, false, true), member(2, true, false, true)));

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aLeaseWithoutACurrentViewIsNotWell() {
        members.replaceAll(known -> new MemberStatus(
                known.id(),
                known.name(),
                known.address(),
                known.role(),
                Map.of(),
                List.of(),
                false,
                SessionState.UNKNOWN,
                null,
                known.self(),
                null,
                null));
        tell(List.of());

        Execution check = status("--check");

        assertThat(check.code()).isEqualTo(1);
        assertThat(check.out())
                .startsWith("WARNING: ")
                .contains("cannot confirm")
                .doesNotContain("0 of 2");
    }

    @Test
    void opensWithTheVerdictAndTheVipsAndHidesDetailsThatAreWell() {
        tell(List.of(held(PLAIN, null)));

        assertThat(status().out())
                .startsWith("OK: all is well\n1 virtual IP held. 2 of 2 machines answer.\n\nVIP  ADDRESS")
                .doesNotContain("Fence", "Balance", "Level", "Lease");
        assertThat(status("--verbose").out()).contains("Fence    timer armed", "Balance", "Level", "Lease");
        assertThat(status("--check"))
                .isEqualTo(new Execution(0, "OK: all is well\n1 virtual IP held. 2 of 2 machines answer.\n", ""));
    }

    @Test
    void checkExitsByTheWorstFindingAndStatusAloneAlwaysSucceeds() {
        tell(List.of(), Finding.of(Severity.INFO, "X", "a note", "").about("a"));
        assertThat(status("--check").code()).isZero();

        tell(List.of(held(PLAIN, null, B_UNHEALTHY)));
        assertThat(status("--check")).isEqualTo(new Execution(1, """
                WARNING: virtual IP web cannot fail over to node b
                1 virtual IP held. 2 of 2 machines answer.

                WARNING  web  virtual IP web cannot fail over to node b: the node fails a health check
                              → run 'quorumvip health' on node b, and fix what it reports
                """, ""));

        tell(List.of(held(PLAIN, new StayStatus("UNHEALTHY", "NO_SUCCESSOR"), A_UNHEALTHY, B_UNHEALTHY)));
        assertThat(status("--check").code()).isEqualTo(2);
        assertThat(status("--check", "-o", "json").code()).isEqualTo(2);
        status().succeeded();
        assertThat(status().out())
                .startsWith("CRITICAL: virtual IP web stays on node a although a health check fails there (and 1 more)")
                .contains("no other node can hold the virtual IP. Node b fails a health check");

        server.plane.mood = Mood.FAULTY;
        assertThat(status("--check").code()).isEqualTo(2);
        assertThat(status("--check").out()).startsWith("CRITICAL: ");
        assertThat(status("--check", "--watch").err()).contains("cannot be used with --watch");
    }

    @Test
    void aLostQuorumComesBeforeOtherCriticalFindings() {
        tell(List.of(vip("web", PLAIN, null, null)), NO_MAJORITY);

        assertThat(status("--check").out()).startsWith("CRITICAL: a has no quorum (and 1 more)");
    }

    @Test
    void anAgentWithoutCpuTimeDoesNotBlameTheNetwork() {
        tell(
                List.of(vip("web", PLAIN, null, null)),
                NO_MAJORITY,
                Catalogue.describe(MachineDiagnostic.Plain.CPU_STARVED).about("a"));

        assertThat(status().out()).contains("too little CPU time").doesNotContain("network", "quorumvip recover");
        assertThat(status("-o", "json").out()).contains("CPU_STARVED").doesNotContain("network");
    }

    @Test
    void aFailingCheckWithAWeightIsOnlyAWarning() {
        tell(List.of(held(PLAIN, new StayStatus("UNHEALTHY", "NO_HIGHER_PRIORITY"))));

        assertThat(status("--check").out())
                .startsWith("WARNING: virtual IP web stays on node a")
                .contains("no other node has a higher priority");
    }

    @Test
    void saysOfEachMemberWhyVipsAreNowhereAndNamesFewOfAThousand() {
        members.addAll(List.of(member(3, false, false, null), member(4, true, true, true)));
        members.set(0, member(1, true, false, false));
        tell(IntStream.range(0, 1000)
                .mapToObj(i -> vip("v" + i, PLAIN, null, null, new InabilityStatus("b", "NO_BGP_SESSION")))
                .toList());

        assertThat(status("--check").out())
                .containsOnlyOnce(
                        "virtual IPs v0, v1, v2 and 997 more are on no machine: node a cannot take virtual IPs")
                .contains(
                        "Node b has no established BGP session. Node c does not answer. Node d is drained",
                        ". Or run 'quorumvip node undrain d'");
    }

    @Test
    void nodesWithTheSameObstacleShareASentenceAndTheAdviceNamesThem() {
        members.clear();
        members.addAll(List.of(
                member(1, true, true, true),
                member(2, true, true, true),
                member(3, false, false, null),
                member(4, false, false, null)));
        tell(List.of(vip("web", PLAIN, null, null)));

        assertThat(status("--check").out())
                .contains(
                        "virtual IP web is on no machine: nodes a, b are drained. Nodes c, d do not answer",
                        "run 'quorumvip node undrain a' (and the same for b). Or see what 'quorumvip status' says about nodes c, d");
    }

    @Test
    void theVerdictNamesTheNodeThatSpeaksOfItself() {
        Finding own = Finding.of(Severity.WARNING, "X", "this node is slow: details", "");
        tell(List.of(), own.about("b"));
        assertThat(status("--check").out()).startsWith("WARNING: node b is slow\n");

        tell(List.of(), own.about("a"), own.about("b"));
        assertThat(status("--check").out()).startsWith("WARNING: on nodes a, b, the node is slow\n");
    }

    @Test
    void namesThatDoNotExistAreFindings() {
        tell(List.of(held(
                spec().priorities(Map.of("a", 1, "x", 2))
                        .nodes(List.of("a", "y"))
                        .healthChecks(List.of(Map.of("nodes", List.of("b", "z"))))
                        .build(),
                null)));

        assertThat(status("--check").out())
                .contains(
                        "x is listed in 'priorities'",
                        "y is listed in 'nodes'",
                        ": z is listed in the 'nodes' of a health check",
                        "web has no standby");
    }

    @Test
    void machinesShareAFindingAndABlockingSysctlIsCriticalOnTheHolder() {
        Finding open = Finding.of(Severity.WARNING, "REST_OPEN", "REST is open", "close it");
        Finding arp = Finding.of(Severity.WARNING, "SYSCTL_BLOCKS_VIP", "arp_ignore is 8: no ARP", "")
                .forVips(List.of("web"));
        tell(List.of(held(PLAIN, null)), open.about("a"), open.about("b"), arp.about("b"), arp.about("a"));

        assertThat(status("--check").out())
                .startsWith("CRITICAL: on node a, arp_ignore is 8 (and 2 more)")
                .contains("WARNING   a, b  REST is open", "WARNING   b     arp_ignore is 8");
    }

    @Test
    void aMoveNeedsATargetThatCanHaveTheVip() {
        VipStatus web = held(PLAIN, null);
        MemberStatus b = members.get(1);
        assertThat(ofMove(web, b)).isEmpty();
        assertThat(ofMove(held(PLAIN, null, new InabilityStatus("b", "UNCHECKED")), b))
                .isEmpty();
        assertThat(ofMove(held(PLAIN, null, A_UNHEALTHY), members.getFirst()))
                .as("to the holder")
                .isEmpty();
        assertThat(ofMove(web, member(2, false, false, null)))
                .as("unheard, but with a session")
                .isEmpty();
        MemberStatus dead = new MemberStatus(
                2, "b", "", Role.VOTER, Map.of(), List.of(), false, SessionState.NONE, false, false, null, null);
        assertThat(ofMove(web, dead))
                .contains(
                        "node b cannot hold virtual IP web now: the node does not answer. See what 'quorumvip status' says about node b");
        assertThat(ofMove(web, member(2, true, false, false)).orElseThrow()).contains("witness role");
        assertThat(ofMove(held(spec().paused(true).build(), null), b).orElseThrow())
                .contains("vip resume web");
    }

    private static Optional<String> ofMove(VipStatus vip, MemberStatus to) {
        return Obstacles.ofMove(among(List.of(to), vip), to);
    }

    private Execution status(String... options) {
        return Execution.of(Stream.concat(Stream.of("status", "--http", server.hostPort()), Stream.of(options))
                .toArray(String[]::new));
    }

    private void tell(List<VipStatus> vips, Finding... reported) {
        server.plane.told = Optional.of(Diagnosis.of(
                raw(vips.stream().map(vip -> among(members, vip)).toList()), List.of(reported)));
    }

    private NodeStatus raw(List<VipStatus> vips) {
        return new NodeStatus(
                sample.node(),
                sample.clusterId(),
                sample.state(),
                sample.quorum(),
                sample.leader(),
                1,
                sample.session(),
                sample.timing(),
                List.of(new FenceLayer("timer", true, "")),
                sample.rebalancing(),
                vips,
                members,
                List.of(),
                null,
                null,
                null);
    }

    private static VipSpec.Builder spec() {
        return VipSpec.builder().addresses(List.of("192.0.2.5/24"));
    }

    private static VipStatus held(VipSpec spec, @Nullable StayStatus stay, InabilityStatus... unable) {
        return vip(
                "web",
                spec,
                new HolderStatus(1, "a", "eth0", "02:00:00:00:00:01", FakeControlPlane.START, null),
                stay,
                unable);
    }

    private static VipStatus vip(
            String name,
            VipSpec spec,
            @Nullable HolderStatus holder,
            @Nullable StayStatus stay,
            InabilityStatus... unable) {
        return new VipStatus(
                name,
                1,
                List.of("192.0.2.5/24"),
                spec,
                holder == null ? VipState.UNASSIGNED : VipState.HELD,
                holder,
                false,
                List.of(unable),
                null,
                List.of(),
                null,
                1,
                stay,
                null);
    }

    private static MemberStatus member(int id, boolean live, boolean drained, @Nullable Boolean eligible) {
        return new MemberStatus(
                id,
                "abcd".substring(id - 1, id),
                "192.0.2." + id + ":8800",
                Role.VOTER,
                Map.of(),
                List.of(),
                drained,
                SessionState.OPEN,
                live,
                false,
                eligible,
                null);
    }

    /** Adds the obstacles that agents report for these members. */
    private static VipStatus among(List<MemberStatus> members, VipStatus vip) {
        Map<String, Set<Obstacle>> obstacles = vip.obstaclesByNode();
        for (MemberStatus member : members) {
            Set<Obstacle> own = obstacles.computeIfAbsent(member.name(), _ -> EnumSet.noneOf(Obstacle.class));
            if (Boolean.FALSE.equals(member.live()) || member.session() == SessionState.NONE) {
                own.add(Obstacle.NOT_LIVE);
            } else if (Boolean.FALSE.equals(member.eligible())) {
                own.add(Obstacle.NOT_READY);
            }
            if (member.drained()) {
                own.add(Obstacle.DRAINED);
            }
            if (vip.spec().nodes() != null && !vip.spec().nodes().contains(member.name())) {
                own.add(Obstacle.NOT_LISTED);
            }
        }
        return new VipStatus(
                vip.name(),
                vip.revision(),
                vip.addresses(),
                vip.spec(),
                vip.state(),
                vip.holder(),
                vip.keptWithoutQuorum(),
                vip.unable(),
                vip.addressConflict(),
                vip.seen(),
                vip.lastTransition(),
                vip.transitions(),
                vip.stay(),
                vip.obstacles() == null ? ObstacleStatus.of(obstacles) : vip.obstacles());
    }
}
