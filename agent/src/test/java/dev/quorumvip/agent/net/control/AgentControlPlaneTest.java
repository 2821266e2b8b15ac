package dev.quorumvip.agent.net.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.Owner;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.NamedTiming;
import dev.quorumvip.agent.model.events.EventLog;
import dev.quorumvip.agent.model.finding.Denial;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Command.ExpectVip;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.model.state.VipChangeSet;
import dev.quorumvip.agent.net.rest.ClusterUnavailableException;
import dev.quorumvip.agent.net.rest.ConflictException;
import dev.quorumvip.agent.net.rest.DeleteClaim;
import dev.quorumvip.agent.net.rest.InvalidRequestException;
import dev.quorumvip.agent.net.rest.RecoveryPlane;
import dev.quorumvip.agent.net.rest.UnknownNameException;
import dev.quorumvip.agent.quorum.founding.Instruction;
import dev.quorumvip.agent.quorum.lease.FailoverProfile;
import dev.quorumvip.agent.runtime.Waiter;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import dev.quorumvip.api.ClusterStanding;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.HealthReport;
import dev.quorumvip.api.HolderProbe;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.LaggingMember;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.NodeStatus;
import dev.quorumvip.api.ProblemReason;
import dev.quorumvip.api.Readiness;
import dev.quorumvip.api.RebalanceStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.SessionState;
import dev.quorumvip.api.SubnetList;
import dev.quorumvip.api.VipList;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node that cannot tell says so: it does not say that there is nothing. */
class AgentControlPlaneTest {
    private static final MemberStatus MEMBER = new MemberStatus(
            2,
            "b",
            "192.0.2.2:8800",
            Role.VOTER,
            Map.of(),
            List.of(),
            false,
            SessionState.OPEN,
            true,
            false,
            null,
            null);

    private Optional<Denial> refusal = Optional.empty();
    private FeatureLevelStatus level = new FeatureLevelStatus(6, 6, List.of(), null);
    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aMemberIsUnknownOnlyToWhoKnowsTheMembers() {
        assertThatExceptionOfType(UnknownNameException.class)
                .isThrownBy(() -> planeThatSees(
                                Optional.of(new View(List.of(), List.of(MEMBER), RebalanceStatus.OFF, null, 0)))
                        .removeMember("n1"));
        assertThatExceptionOfType(ClusterUnavailableException.class)
                .isThrownBy(() -> planeThatSees(Optional.empty()).removeMember("n1"))
                .withMessage("not told yet");
    }

    @Test
    void aRefusalWithoutATextOfItsOwnIsNotGivenAnotherReason() throws ClusterUnavailableException {
        log.commitAtOnce();
        AgentControlPlane unfounded =
                planeThatSees(Optional.of(new View(List.of(), List.of(MEMBER), RebalanceStatus.OFF, null, 0)));

        assertThatExceptionOfType(ClusterUnavailableException.class)
                .isThrownBy(() -> unfounded.removeMember("b"))
                .withMessage("the cluster has not been created yet");
        assertThat(OtherRefusals.conflict("id", RefusalCause.LEVEL_TOO_LOW).reason())
                .isEqualTo(ProblemReason.FEATURE_LEVEL);
        assertThat(OtherRefusals.conflict("id", RefusalCause.VIP_DELETED)).hasMessageContaining("(vip deleted)");
    }

    @Test
    void nothingIsSaidOfWhatWasNeverHeard() {
        AgentControlPlane plane = planeThatSees(Optional.empty());
        assertThatExceptionOfType(ClusterUnavailableException.class).isThrownBy(plane::members);
        assertThatExceptionOfType(ClusterUnavailableException.class).isThrownBy(() -> plane.vip("web"));
        assertThatExceptionOfType(ClusterUnavailableException.class).isThrownBy(plane::nodeAddresses);
        assertThatExceptionOfType(ClusterUnavailableException.class)
                .isThrownBy(plane::events)
                .withMessage("no copy of the log");
    }

    @Test
    void aRefusalNamesTheOwnerAndItsGeneration() {
        log.commitAtOnce();
        Sample.found(log);
        VipDefinition owned = VipDefinition.of(VipAddress.parse("192.0.2.9/24")).ownedBy(new Owner("uid-1", 5));
        log.append(new Command.SetVip("web", owned));
        AgentControlPlane plane =
                planeThatSees(Optional.of(new View(List.of(), List.of(), RebalanceStatus.OFF, null, 0)));
        VipDefinition other = VipDefinition.of(VipAddress.parse("192.0.2.9/24"));
        assertThat(conflict(() -> plane.putVip("web", other, false, Optional.empty()))
                        .reason())
                .isEqualTo(ProblemReason.OWNED);
        assertThat(conflict(() -> plane.putVip("web", owned.ownedBy(new Owner("uid-1", 4)), false, Optional.empty()))
                        .reason())
                .isEqualTo(ProblemReason.STALE);
        assertThat(conflict(() -> plane.deleteVip("web", new DeleteClaim.Unowned(), Optional.empty()))
                        .field())
                .isEqualTo("owner");
        assertThat(conflict(() -> plane.deleteVip("web", new DeleteClaim.OwnedBy("uid-2"), Optional.empty())))
                .hasMessageContaining("does not belong to owner 'uid-2'");
        AgentControlPlane seeing = planeThatSees(
                Optional.of(new View(List.of(status("web", owned)), List.of(), RebalanceStatus.OFF, null, 0)));
        assertThat(conflict(() -> seeing.putVip("web", other, false, Optional.empty())))
                .hasMessageContaining("owner 'uid-1'");
        assertThat(conflict(() -> seeing.putVip("web", owned.ownedBy(new Owner("uid-1", 4)), false, Optional.empty())))
                .hasMessageContaining("(ownerGeneration 5)");
        assertThat(conflict(() -> seeing.deleteVip("web", new DeleteClaim.Unowned(), Optional.empty())))
                .hasMessageContaining("owner 'uid-1'");
    }

    @Test
    void theLogDecidesAConditionHoweverOldThisNodesViewIs() throws Exception {
        log.commitAtOnce();
        Sample.found(log);
        log.append(new Command.SetVip("web", at(1)), new Command.SetVip("web", at(2)));
        AgentControlPlane plane = planeThatSees(Optional.of(viewAtLevel(5)));

        assertThat(conflict(() -> plane.putVip("web", at(3), false, revision(1)))
                        .reason())
                .isEqualTo(ProblemReason.PRECONDITION_FAILED);
        assertThat(conflict(() -> plane.deleteVip("web", new DeleteClaim.Unowned(), revision(1)))
                        .reason())
                .isEqualTo(ProblemReason.PRECONDITION_FAILED);
        assertThat(log.applied().state().vip("web").orElseThrow().definition()).isEqualTo(at(2));

        plane.putVip("web", at(3), false, revision(2));
        assertThat(log.applied().state().vip("web").orElseThrow().definition()).isEqualTo(at(3));
    }

    @Test
    void anUpgradeIsFinishedOnlyWhenAllMembersSupportTheNewLevel() throws Exception {
        log.commitAtOnce();
        Sample.found(log);
        AgentControlPlane plane = planeThatSees(Optional.empty());
        plane.finishUpgrade();
        level = new FeatureLevelStatus(5, 5, List.of(), null);
        assertThat(conflict(plane::finishUpgrade)).hasMessageContaining("The leader runs an older release");
        level = new FeatureLevelStatus(
                5, 6, List.of(new LaggingMember("n2", "SILENT"), new LaggingMember("n3", "OLDER")), null);
        assertThat(conflict(plane::finishUpgrade))
                .hasMessageContainingAll("n2 does not answer", "n3 runs an older release");
        assertThat(log.takeProposed()).isEmpty();

        level = new FeatureLevelStatus(5, 6, List.of(), 86_400_000L);
        plane.finishUpgrade();

        assertThat(log.takeOnlyProposal()).containsExactly(new Command.RaiseLevel(FeatureLevel.NEWEST));
    }

    private static VipDefinition at(int host) {
        return VipDefinition.of(VipAddress.parse("192.0.2." + (100 + host) + "/24"));
    }

    private static Optional<ExpectVip> revision(long revision) {
        return Optional.of(ExpectVip.at("web", revision));
    }

    private static View viewAtLevel(int level) {
        return new View(
                List.of(status("web", at(1))),
                List.of(MEMBER),
                RebalanceStatus.OFF,
                new FeatureLevelStatus(level, 6, List.of(), null),
                0);
    }

    @Test
    void aRefusalAfterTheCheckIsExplainedInWords() {
        assertThat(AgentControlPlane.notApplied(RefusalCause.ADDRESS_IN_USE)).contains("is still releasing it");
        assertThat(AgentControlPlane.notApplied(RefusalCause.OWNED))
                .isEqualTo("the request was not applied: the cluster changed at the same time. Try again");
    }

    @Test
    void anInstructionThatIsRefusedIsTheClientsFaultOrAConflict() throws Exception {
        AgentControlPlane plane = planeThatSees(Optional.empty());
        Instruction found = new Instruction.Found(List.of(Sample.address(Sample.A)));
        plane.instruct(found);
        refusal = Optional.of(new Denial.AlreadyMember(new UUID(1, 2)));
        assertThat(conflict(() -> plane.instruct(found)).reason()).isEqualTo(ProblemReason.ALREADY_MEMBER);
        refusal = Optional.of(new Denial.NotAmongFounders(Sample.address(Sample.B)));
        assertThatExceptionOfType(InvalidRequestException.class)
                .isThrownBy(() -> plane.instruct(found))
                .satisfies(e -> assertThat(e.field()).isEqualTo("initialPeers"));
    }

    private static ConflictException conflict(ThrowableAssert.ThrowingCallable call) {
        return catchThrowableOfType(ConflictException.class, call);
    }

    private static VipStatus status(String name, VipDefinition definition) {
        return new VipStatus(
                name,
                1,
                List.of(),
                DefinitionWriter.write(definition),
                VipState.UNASSIGNED,
                null,
                false,
                List.of(),
                null,
                List.of(),
                null,
                0);
    }

    @Test
    void aLeaderThatNeverAnsweredGivesNoView() {
        assertThat(new LeaderViews(1, log, bench.loop, Waiter.BLOCKING).fromLeader())
                .isEmpty();
    }

    /** A former voter that returns replaces its Raft peer some seconds after it is ready. */
    @Test
    void aQuestionWaitsForARaftPeerThatIsReplaced() {
        log.answer(Json.bytes(new View(List.of(), List.of(MEMBER), RebalanceStatus.OFF, null, 0)));
        log.starting();

        assertThat(new LeaderViews(1, log, bench.loop, Waiter.BLOCKING)
                        .fromLeader()
                        .map(View::members))
                .contains(List.of(MEMBER));
    }

    @Test
    void aChangeWaitsForARaftPeerThatIsReplaced() throws Exception {
        log.commitAtOnce();
        Sample.found(log);
        log.starting();

        planeThatSees(Optional.of(new View(List.of(), List.of(), RebalanceStatus.OFF, null, 0)))
                .putVip("web", VipDefinition.of(VipAddress.parse("192.0.2.9/24")), false, Optional.empty());

        assertThat(log.applied().state().vip("web")).isPresent();
    }

    @Test
    void everyTimingThatAVipCanAskForIsAProfile() {
        assertThat(NamedTiming.values())
                .extracting(Enum::name)
                .containsExactlyElementsOf(
                        Stream.of(FailoverProfile.values()).map(Enum::name).toList());
    }

    private AgentControlPlane planeThatSees(Optional<View> view) {
        return new AgentControlPlane(log, FailoverProfile.BALANCED.timing(), Waiter.BLOCKING) {
            @Override
            public List<String> outages(VipChangeSet changes) {
                throw new UnsupportedOperationException();
            }

            @Override
            public boolean expedite(String vip, String check) {
                return false;
            }

            @Override
            public SubnetList subnets() {
                return new SubnetList(Map.of());
            }

            @Override
            public HolderProbe holds(String name) {
                throw new AssertionError("nobody asks for it here");
            }

            @Override
            public NodeStatus status() {
                throw new AssertionError("nobody asks for it here");
            }

            @Override
            public RecoveryPlane recovery() {
                throw new AssertionError("nobody asks for it here");
            }

            @Override
            public ClusterStanding standing() {
                throw new AssertionError("nobody asks for it here");
            }

            private View view() throws ClusterUnavailableException {
                return view.orElseThrow(() -> new ClusterUnavailableException("not told yet"));
            }

            @Override
            View freshView() throws ClusterUnavailableException {
                return view();
            }

            @Override
            public VipList vips() {
                throw new AssertionError("no change needs the status of all VIPs, which is expensive");
            }

            @Override
            FeatureLevelStatus featureLevel() throws ClusterUnavailableException {
                return level;
            }

            @Override
            public List<MemberStatus> members() throws ClusterUnavailableException {
                return view().members();
            }

            @Override
            public Optional<VipStatus> vip(String name) throws ClusterUnavailableException {
                return view().vips().stream()
                        .filter(vip -> vip.name().equals(name))
                        .findFirst();
            }

            @Override
            public EventLog events() throws ClusterUnavailableException {
                throw new ClusterUnavailableException("no copy of the log");
            }

            @Override
            Optional<Denial> follow(Instruction instruction) {
                return refusal;
            }

            @Override
            List<String> strangeSubnets(String vip, List<VipAddress> addresses) {
                return List.of(vip + " is far from here");
            }

            @Override
            public Readiness ready() {
                return Readiness.yes();
            }

            @Override
            public boolean live() {
                return true;
            }

            @Override
            public HealthReport health() {
                return new HealthReport(List.of());
            }
        };
    }
}
