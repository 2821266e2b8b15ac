package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.TransitionTiming;
import dev.quorumvip.agent.status.ClusterStatusReport;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.InabilityStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.ObstacleStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.TransitionTimes;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.api.VipTransition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The status that A reports. A and B keep their sessions, and the VIP web is assigned to B. */
class ClusterStatusReportTest {
    private static final Duration HEARD_SPAN = Duration.ofSeconds(1);
    private static final long MAC = 0x02_00_00_00_00_09L;
    private static final Holding HOLDING = new Holding(new GrantNumber(1), MAC, "eth5", 1_748_779_200_000L);

    private final MemberBench bench = new MemberBench();
    private final ClusterStatusReport report = new ClusterStatusReport(A, bench.log, HEARD_SPAN);

    @BeforeEach
    void webIsAssignedToB() {
        bench.log.append(new Command.OpenSession(session(B, 1)));
        bench.log.append(new Command.SetVip("web", VipDefinition.of(VipAddress.parse("192.0.2.100/24"))));
        bench.log.append(new Command.Assign("web", session(B, 1), TransitionReason.FIRST_ASSIGNMENT, 1_000));
        bench.start();
        bench.confirm();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void showsAssignedUntilTheHolderReportsTheAddressAsBound() {
        bench.hear(B);
        assertThat(web().state()).isEqualTo(VipState.ASSIGNED);
        assertThat(web().holder())
                .isEqualTo(new HolderStatus(
                        2, "b", null, null, null, HOLDING.grant().value()));
    }

    @Test
    void showsHeldAfterTheHoldersReport() {
        bench.hear(B, HOLDING);
        assertThat(web().state()).isEqualTo(VipState.HELD);
        assertThat(web().holder())
                .isEqualTo(new HolderStatus(
                        2,
                        "b",
                        "eth5",
                        "02:00:00:00:00:09",
                        Instant.parse("2025-06-01T12:00:00Z"),
                        HOLDING.grant().value()));
    }

    @Test
    void ignoresHoldingReportsFromOtherNodes() {
        bench.hear(B);
        bench.hear(C, HOLDING);
        assertThat(web().state()).isEqualTo(VipState.ASSIGNED);
    }

    @Test
    void ignoresAHoldingReportForAnOlderGrant() {
        bench.hear(B, new Holding(new GrantNumber(9), MAC, "eth5", 0));
        assertThat(web().state()).isEqualTo(VipState.ASSIGNED);
    }

    @Test
    void showsHeldOnlyWhileTheHoldersReportIsFresh() {
        bench.hear(B, HOLDING);
        bench.confirmedFor(HEARD_SPAN);
        assertThat(web().state()).isEqualTo(VipState.HELD);
        bench.confirmedFor(Duration.ofMillis(5));
        assertThat(web().state()).isEqualTo(VipState.ASSIGNED);
    }

    /** A follower gets only every third renewal of another one. */
    @Test
    void showsHeldBetweenTheRenewalsOfASlowerHolder() {
        Duration slow = HEARD_SPAN.dividedBy(2);
        bench.hear(B, 1, HOLDING);
        bench.confirmedFor(slow);
        bench.hear(B, 2, HOLDING);
        bench.confirmedFor(slow.multipliedBy(4));
        assertThat(web().state()).isEqualTo(VipState.HELD);
        assertThat(member(B).live()).isTrue();
        bench.confirmedFor(slow.multipliedBy(2));
        assertThat(web().state()).isEqualTo(VipState.ASSIGNED);
    }

    @Test
    void showsHeldWhenThisNodeHasBoundTheAddress() {
        bench.log.append(new Command.SetVip("db", VipDefinition.of(VipAddress.parse("192.0.2.101/24"))));
        bench.log.append(new Command.Assign("db", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 1_000));
        assertThat(vip("db").state()).isEqualTo(VipState.ASSIGNED);
        bench.moved();
        bench.confirmedFor(Duration.ofMillis(500)); // while the segment is asked first
        assertThat(bench.addresses.ours()).containsExactly("192.0.2.101/32");
        assertThat(vip("db").state()).isEqualTo(VipState.HELD);
        assertThat(vip("db").holder())
                .isNotNull()
                .extracting(HolderStatus::interfaceName)
                .isEqualTo("eth0");
    }

    @Test
    void showsUnknownAndNoHolderWithoutAQuorum() {
        bench.hear(B, HOLDING);
        bench.loop.advance(MemberBench.TIMING.leaseDuration());
        VipStatus web = web();
        assertThat(web.state()).isEqualTo(VipState.UNKNOWN);
        assertThat(web.holder()).isNull();
        assertThat(view().members()).allSatisfy(member -> {
            assertThat(member.session()).isEqualTo(SessionState.UNKNOWN);
            assertThat(member.live()).isNull();
        });
    }

    @Test
    void showsUnknownWhenItsLogLagsBehindTheVoters() {
        bench.hear(B, HOLDING);
        bench.behind();
        bench.confirmedFor(Duration.ofMillis(1_005));
        bench.hear(B, HOLDING);
        assertThat(web().state()).isEqualTo(VipState.UNKNOWN);
        assertThat(web().holder()).isNull();
    }

    @Test
    void neverNamesTheOldHolderAfterItsSessionExpired() {
        bench.hear(B, HOLDING);
        bench.log.append(new Command.ExpireSession(
                session(B, 1), bench.log.state().voters().orElseThrow().version()));
        assertThat(web().state()).isEqualTo(VipState.UNASSIGNED);
        assertThat(web().holder()).isNull();
        assertThat(member(B).session()).isEqualTo(SessionState.NONE);
    }

    @Test
    void listsTheNodesThatFailedToHoldAnUnassignedVip() {
        bench.hear(B, HOLDING);
        bench.moved();
        assertThat(web().unable()).isEmpty();
        bench.log.append(new Command.Release("web", new GrantNumber(1), session(B, 1), TransitionReason.BIND_FAILED));
        bench.moved();
        assertThat(web().state()).isEqualTo(VipState.UNASSIGNED);
        assertThat(web().unable()).containsExactly(new InabilityStatus("b", "BIND_FAILED"));
    }

    @Test
    void namesEveryObstacleOfEachMember() {
        bench.hear(B, HOLDING);
        bench.log.append(new Command.DrainMember(B, true));
        bench.log.append(new Command.DrainMember(C, true));

        assertThat(web().obstacles())
                .containsExactly(
                        new ObstacleStatus("NOT_LIVE", List.of("c"), "does not answer"),
                        new ObstacleStatus("DRAINED", List.of("b", "c"), "are drained"));
        assertThat(web().unable()).isEmpty();
    }

    @Test
    void showsReleasingWhileTheGrantIsRevoked() {
        bench.hear(B, HOLDING);
        bench.log.append(new Command.Revoke("web", new GrantNumber(1), TransitionReason.VIP_CHANGED));
        assertThat(web().state()).isEqualTo(VipState.RELEASING);
        assertThat(web().holder()).isNotNull().extracting(HolderStatus::name).isEqualTo("b");
    }

    @Test
    void namesNoHolderOfAVipThatIsBeingDeleted() {
        bench.hear(B, HOLDING);
        bench.log.append(new Command.DeleteVip("web"));
        assertThat(web().state()).isEqualTo(VipState.RELEASING);
        assertThat(web().holder()).isNull();
    }

    /** A client that deletes a VIP waits until it disappears, and the holder may still have it bound. */
    @Test
    void listsAVipThatIsBeingDeletedEvenWithoutAQuorum() {
        bench.hear(B, HOLDING);
        bench.log.append(new Command.DeleteVip("web"));
        bench.loop.advance(MemberBench.TIMING.leaseDuration());
        assertThat(web().state()).isEqualTo(VipState.UNKNOWN);
        assertThat(bench.loop.ask(() -> report.vip("web", bench.cluster(), bench.loop.clock.nanos())))
                .contains(web());
    }

    @Test
    void reportsTheStateOfEachMember() {
        bench.log.append(new Command.AddMember(D, "d", address(D)));
        bench.hear(B, HOLDING);
        assertThat(member(A))
                .isEqualTo(new MemberStatus(
                        1,
                        "a",
                        "192.0.2.1:8800",
                        Role.VOTER,
                        Map.of(),
                        List.of("02:00:00:00:00:03"),
                        false,
                        SessionState.OPEN,
                        true,
                        true,
                        true,
                        null));
        assertThat(member(B).live()).isTrue();
        assertThat(member(C).live()).isFalse();
        assertThat(member(C).session()).isEqualTo(SessionState.NONE);
        assertThat(member(D).role()).as("nobody heard it").isEqualTo(Role.SPARE);
        bench.hear(D);
        assertThat(member(D).role()).isEqualTo(Role.STAND_BY);
    }

    @Test
    void reportsTheLastTransitionEvenWhenNothingIsConfirmed() {
        bench.loop.advance(MemberBench.TIMING.leaseDuration());
        assertThat(web().lastTransition())
                .isNotNull()
                .extracting(VipTransition::to)
                .isEqualTo("b");
        assertThat(web().transitions()).isEqualTo(1);
    }

    @Test
    void reportsTheLastTransitionsDurationOnceItIsCommitted() {
        assertThat(web().lastTransition())
                .isEqualTo(new VipTransition(null, "b", "FIRST_ASSIGNMENT", Instant.ofEpochMilli(1_000), null, null));
        bench.log.append(new Command.RecordTiming(
                "web", new GrantNumber(1), new TransitionTiming(Optional.of(3L), 8, 11, Optional.of(12L))));
        assertThat(web().lastTransition())
                .isEqualTo(new VipTransition(
                        null,
                        "b",
                        "FIRST_ASSIGNMENT",
                        Instant.ofEpochMilli(1_000),
                        12L,
                        new TransitionTimes(0, 3L, 8, 11, 12L, null, null)));
    }

    @Test
    void marksAStaleViewUnknownAndOmitsItsHolders() {
        bench.hear(B, HOLDING);
        View old = ClusterStatusReport.unknown(view());
        assertThat(old.vips()).allSatisfy(vip -> {
            assertThat(vip.state()).isEqualTo(VipState.UNKNOWN);
            assertThat(vip.holder()).isNull();
        });
        assertThat(old.members()).allSatisfy(member -> {
            assertThat(member.session()).isEqualTo(SessionState.UNKNOWN);
            assertThat(member.live()).isNull();
        });
    }

    private View view() {
        return bench.loop.ask(() -> report.view(bench.cluster(), bench.loop.clock.nanos()));
    }

    private VipStatus web() {
        return vip("web");
    }

    private VipStatus vip(String name) {
        List<VipStatus> vips = view().vips();
        return vips.stream().filter(v -> v.name().equals(name)).findFirst().orElseThrow();
    }

    private MemberStatus member(NodeId node) {
        return view().members().stream()
                .filter(m -> m.id() == node.value())
                .findFirst()
                .orElseThrow();
    }
}
