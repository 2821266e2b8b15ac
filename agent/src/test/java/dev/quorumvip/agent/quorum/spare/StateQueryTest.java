package dev.quorumvip.agent.quorum.spare;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.D;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leader has 1,000 VIPs, and a spare has copied its state. */
class StateQueryTest {
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final StateQuery leader = new StateQuery();
    private Applied copy = StateCopy.EMPTY;
    private int wholeBytes;

    @BeforeEach
    void copy() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(A, 1)));
        log.append(new Command.AddMember(D, "d", address(D)));
        IntStream.range(0, 1_000).forEach(n -> log.append(new Command.SetVip("v" + n, vip(n))));
        wholeBytes = ask(leader, 0);
    }

    @Test
    void sendsOnlyWhatHasChanged() {
        log.append(new Command.Assign("v1", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        log.append(new Command.DeleteVip("v2"));
        log.append(new Command.RenameVip("v3", "web", vip(2)));
        log.append(new Command.DrainMember(B, true));
        log.append(new Command.StartRemoval(D));
        log.append(new Command.DropMember(D));

        assertThat(ask(leader, Duration.ofHours(1).toNanos())).isLessThan(wholeBytes / 100);
        assertThat(copy.state().member(D)).isEmpty();
    }

    @Test
    void aNewLeaderSendsTheWholeState() {
        log.append(new Command.DeleteVip("v2"));

        assertThat(ask(new StateQuery(), 0)).isGreaterThan(wholeBytes / 2);
    }

    @Test
    void forgetsAStateThatWasSupersededLongAgo() {
        Applied old = copy;
        log.append(new Command.DeleteVip("v2"));
        ask(leader, 0);
        copy = old;

        assertThat(ask(leader, Duration.ofMinutes(1).toNanos())).isGreaterThan(wholeBytes / 2);
    }

    /** Returns the size of the answer. */
    private int ask(StateQuery asked, long now) {
        byte[] answer =
                asked.answer(StateQuery.question(copy), log.applied(), now).orElseThrow();
        copy = StateQuery.read(copy, answer);
        assertThat(copy).isEqualTo(log.applied());
        return answer.length;
    }

    private static VipDefinition vip(int n) {
        return VipDefinition.of(VipAddress.parse("10.1." + n / 250 + "." + (1 + n % 250) + "/16"));
    }
}
