package dev.quorumvip.agent.quorum.session;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.session;
import static dev.quorumvip.agent.testkit.Sample.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.ConflictPolicy;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionViewsTest {
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final SessionViews views = new SessionViews();
    private final Set<GrantNumber> learned = new HashSet<>();

    @Test
    void isEmptyWithoutAnyVoterSet() {
        assertThat(views.about(B, log.applied(), Optional.of(A), Optional.empty()))
                .isEmpty();
    }

    @Test
    void usesTheVotersItHeardOfWhileItsReplicaIsEmpty() {
        assertThat(views.about(B, log.applied(), Optional.of(A), Optional.of(voters(4, A, B))))
                .contains(new Knowledge(B, 0, Optional.of(A), voters(4, A, B), MemberState.UNKNOWN, 0, List.of()));
    }

    @Test
    void containsTheMembersSessionAndAssignments() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(B, 6)), new Command.OpenSession(session(C, 1)));
        set("web", 10);
        set("db", 11);
        set("mail", 12);
        assign("web", B, 6);
        assign("db", C, 1);
        assign("mail", B, 6);
        log.append(new Command.Revoke("mail", new GrantNumber(3), TransitionReason.VIP_CHANGED));

        Knowledge known = about(B);

        assertThat(known.appliedIndex()).isEqualTo(log.applied().index());
        assertThat(known.member()).isEqualTo(MemberState.MEMBER);
        assertThat(known.openEpoch()).isEqualTo(6);
        assertThat(known.voters()).isEqualTo(voters(3, A, B, C));
        assertThat(known.assignments())
                .containsExactly(sample("mail", 3, "192.0.2.12/24", true), sample("web", 1, "192.0.2.10/24", false));
    }

    @Test
    void containsTheAssignedAddressAfterAChangeOfTheDefinition() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(B, 1)));
        set("web", 10);
        assign("web", B, 1);
        set("web", 77);
        assertThat(about(B).assignments()).containsExactly(sample("web", 1, "192.0.2.10/24", true));
    }

    @Test
    void containsNoSessionIfNoneIsOpen() {
        Sample.found(log);
        assertThat(about(B).openEpoch()).isZero();
        assertThat(about(B).assignments()).isEmpty();
    }

    @Test
    void distinguishesUnknownNodesFromRemovedOnes() {
        Sample.found(log);
        assertThat(about(D).member()).isEqualTo(MemberState.UNKNOWN);
        log.append(new Command.AddMember(D, "d", Sample.address(D)));
        assertThat(about(D).member()).isEqualTo(MemberState.MEMBER);
        log.append(new Command.StartRemoval(D));
        assertThat(about(D).member()).as("leaving").isEqualTo(MemberState.MEMBER);
        log.append(new Command.DropMember(D));
        assertThat(about(D).member()).isEqualTo(MemberState.REMOVED);
    }

    @Test
    void sendsManyAssignmentsInPagesAndRarelyAfterSomeRepeats() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(B, 1)));
        for (int i = 0; i < 100; i++) {
            set("vip" + i, i);
            assign("vip" + i, B, 1);
        }
        List<List<AssignedVip>> told = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            told.add(part(B).assignments());
        }
        int pages =
                (int) told.stream().filter(page -> !page.isEmpty()).distinct().count();
        assertThat(pages).isGreaterThan(1);
        for (List<List<AssignedVip>> span :
                List.of(told.subList(0, pages), told.subList(2 * pages, 3 * pages), told.subList(300, 400))) {
            assertThat(span.stream().flatMap(List::stream).map(AssignedVip::vip).distinct())
                    .as("all of them")
                    .hasSize(100);
        }
        assertThat(told.subList(300, 400).stream().filter(page -> !page.isEmpty()))
                .as("one of eight")
                .hasSizeBetween(12, 13);

        log.append(new Command.Revoke("vip7", new GrantNumber(8), TransitionReason.VIP_CHANGED));
        for (int i = 0; i < 3; i++) {
            assertThat(part(B).assignments())
                    .as("only what has changed")
                    .containsExactly(sample("vip7", 8, "192.0.2.7/24", true));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void repeatsOnlyWhatTheOpenSessionMayNotKnow(long openEpoch) {
        Sample.found(log);
        log.append(new Command.OpenSession(session(B, openEpoch)));
        for (int i = 1; i <= 10; i++) {
            set("vip" + i, i);
            assign("vip" + i, B, openEpoch);
            learned.add(new GrantNumber(i));
        }
        learned.remove(new GrantNumber(3));
        log.append(new Command.Revoke("vip7", new GrantNumber(7), TransitionReason.VIP_CHANGED));
        List<String> repeated =
                IntStream.range(0, 19).mapToObj(i -> part(B).assignments()).toList().subList(11, 19).stream()
                        .flatMap(List::stream)
                        .map(AssignedVip::vip)
                        .toList();
        if (openEpoch == 1) {
            assertThat(repeated).containsExactly("vip3", "vip7");
        } else {
            assertThat(repeated).as("the report is of an earlier session").hasSize(10);
        }
    }

    @Test
    void sendsEachAssignmentSoonThoughNewOnesKeepComing() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(B, 1)));
        for (int i = 0; i < 100; i++) {
            set("old" + i, i);
            assign("old" + i, B, 1);
        }
        List<AssignedVip> told = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            set("new" + i, 100 + i);
            assign("new" + i, B, 1);
            told.addAll(part(B).assignments());
        }
        assertThat(told).containsExactlyInAnyOrderElementsOf(about(B).assignments());
    }

    @Test
    void sendsFewAssignmentsWithEachMessage() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(B, 1)));
        set("web", 10);
        assign("web", B, 1);
        for (int i = 0; i < 20; i++) {
            assertThat(part(B)).isEqualTo(about(B));
        }
    }

    private Knowledge part(NodeId node) {
        return views.partAbout(session(node, 1), learned::contains, log.applied(), Optional.of(A), Optional.empty())
                .orElseThrow();
    }

    private Knowledge about(NodeId node) {
        return views.about(node, log.applied(), Optional.of(A), Optional.empty())
                .orElseThrow();
    }

    private void set(String name, int host) {
        log.append(new Command.SetVip(name, VipDefinition.of(VipAddress.parse("192.0.2." + host + "/24"))));
    }

    private void assign(String name, NodeId to, long epoch) {
        log.append(new Command.Assign(name, session(to, epoch), TransitionReason.FIRST_ASSIGNMENT, 0));
    }

    /** One that nobody has had yet, with the default of everything. */
    private static AssignedVip sample(String vip, long grant, String address, boolean revoked) {
        return new AssignedVip(
                vip,
                new GrantNumber(grant),
                List.of(VipAddress.parse(address)),
                InterfaceChoice.of(""),
                revoked,
                Optional.of(ConflictPolicy.REFUSE));
    }
}
