package dev.quorumvip.agent.placement;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** B was assigned a VIP. */
class ClaimRecorderTest {
    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final Set<GrantNumber> bound = new HashSet<>();
    private final ClaimRecorder recorder = new ClaimRecorder(
            bench.loop,
            log,
            vip -> bound.contains(vip.assignment().orElseThrow().grant()));
    private GrantNumber grant;

    @BeforeEach
    void assign() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(A, 1)));
        log.append(new Command.OpenSession(session(B, 1)));
        log.append(new Command.SetVip("web", VipDefinition.of(VipAddress.parse("192.0.2.100/24"))));
        log.append(new Command.Assign("web", session(B, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        grant = log.state().vip("web").flatMap(Vip::assignment).orElseThrow().grant();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void hasTheLogKnowWhatIsBound() {
        look();
        assertThat(log.takeProposed()).as("nothing is bound yet").isEmpty();
        bound.add(grant);
        look();
        assertThat(log.takeOnlyProposal()).containsExactly(new Command.RecordClaim("web", grant));
        look();
        assertThat(log.takeProposed()).as("one at a time").isEmpty();
        log.commit();
        look();
        look();
        assertThat(log.takeProposed()).as("it is known").isEmpty();
    }

    @Test
    void triesAgainWhatDidNotCommit() {
        bound.add(grant);
        look();
        log.takeOnlyProposal();
        bench.run(log::fail);
        look();
        assertThat(log.takeOnlyProposal()).hasSize(1);
    }

    @Test
    void recordsTheClaimBeforeAnAssignmentEnds() {
        assertThat(recorder.before(log.state(), ending -> true)).as("not bound").isEmpty();
        bound.add(grant);
        assertThat(recorder.before(log.state(), ending -> ending.session().equals(session(A, 1))))
                .as("of somebody else")
                .isEmpty();
        assertThat(recorder.before(log.state(), ending -> ending.session().equals(session(B, 1))))
                .containsExactly(new Command.RecordClaim("web", grant));
    }

    private void look() {
        bench.run(() -> recorder.look(log.state()));
    }
}
