package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Command;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which voters A asks for which promises. */
class RenewalsTest {
    private static final Duration INTERVAL = MemberBench.TIMING.renewInterval();

    private final MemberBench bench = new MemberBench();

    @BeforeEach
    void hasALease() {
        bench.log.lead(false, B);
        bench.start();
        bench.confirm();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void asksTheLeaderAloneInACalmCluster() {
        leaderRenewsInACalmCluster();
        assertThat(bench.outbox.takeAddressees(Message.Renew.class)).containsExactly(address(B));
    }

    private void leaderRenewsInACalmCluster() {
        bench.acknowledge(after(1), B, C);
        bench.loop.advance(INTERVAL);
        bench.outbox.take();
        bench.hear(B);
    }

    @Test
    void asksForNoPromiseAfterItsLeaseHasExpiredUnanswered() {
        assertThat(after(5).promise()).isPositive();
        Message.Renew probe = after(1);
        assertThat(probe.promise()).isZero();
        assertThat(probe.eligible()).isFalse();
    }

    @Test
    void asksForAPromiseAfterItsOwnPause() {
        bench.loop.run(() -> bench.loop.clock.advance(INTERVAL.multipliedBy(20)));
        assertThat(after(1).promise()).isPositive();
    }

    @Test
    void renewsAtOnceWhenAProbeIsAnswered() {
        bench.acknowledge(after(6), B);
        assertThat(bench.cluster().holder().mayHold()).isFalse();
        Message.Renew renew = bench.outbox.take(Message.Renew.class).getLast();
        assertThat(renew.promise()).isPositive();
        assertThat(renew.eligible()).isTrue();
        bench.acknowledge(renew, B);
        assertThat(bench.cluster().holder().mayHold()).isTrue();
    }

    @Test
    void itsNextSessionBeginsWithProbes() {
        bench.moved();
        after(6);
        bench.log.append(new Command.ExpireSession(
                session(A, 1), bench.log.state().voters().orElseThrow().version()));
        bench.moved();
        bench.loop.advance(INTERVAL.multipliedBy(2));
        assertThat(bench.outbox.take(Message.Renew.class)).isNotEmpty().allSatisfy(probe -> {
            assertThat(probe.session()).isEqualTo(session(A, 2));
            assertThat(probe.promise()).isZero();
        });
    }

    @Test
    void asLeaderItStepsDownWhenNobodyAnswers() {
        bench.log.raftGroup(A, B, C);
        bench.log.lead(true, A);
        bench.moved();
        bench.confirmedFor(INTERVAL.multipliedBy(20));
        after(10);
        assertThat(bench.log.stepsDown()).isZero();
        after(1);
        assertThat(bench.log.stepsDown()).isOne();
    }

    @Test
    void pacesRaftsHeartbeatsWhetherOrNotVotersAnswer() {
        int before = bench.log.paced();
        bench.acknowledge(after(1), B, C);
        assertThat(bench.log.paced()).isEqualTo(before + 1);
        after(11);
        assertThat(bench.log.paced()).isEqualTo(before + 2);
    }

    /** The last renewal after so many intervals without an answer. */
    private Message.Renew after(int intervals) {
        for (int i = 0; i < intervals; i++) {
            bench.loop.advance(INTERVAL);
        }
        return bench.outbox.take(Message.Renew.class).getLast();
    }
}
