package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The voters answer A within its lease, but too late to bind an address. */
class LateAnswersTest {
    private static final VipDefinition WEB = VipDefinition.of(VipAddress.parse("192.0.2.100/24"));
    private static final Duration ROUND_TRIP = Duration.ofMillis(200);

    /** From the first of these rounds to the last is less than a second. */
    private static final int TOLERATED = 5;

    private final MemberBench bench = new MemberBench();

    @BeforeEach
    void hasALease() {
        bench.log.append(new Command.SetVip("web", WEB));
        bench.log.lead(false, B);
        bench.start();
        bench.confirm();
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void givesBackAVipThatItCannotBind() {
        answerLate(1);
        assign();

        answerLate(TOLERATED - 1);
        assertThat(web().holder()).contains(A);

        answerLate(2);
        assertThat(bench.addresses.ours()).isEmpty();
        assertThat(web().holder()).isEmpty();
        assertThat(web().unassignedBecause()).contains(TransitionReason.BIND_FAILED);
    }

    @Test
    void keepsAVipThatItHasBound() {
        assign();
        bench.confirmedFor(Duration.ofMillis(500)); // while the segment is asked first

        answerLate(TOLERATED + 2);

        assertThat(bench.cluster().holder().keeper().held().size()).isOne();
        assertThat(web().holder()).contains(A);
    }

    @Test
    void keepsAPausedVip() {
        answerLate(1);
        assign();
        bench.log.append(new Command.SetVip("web", WEB.paused(true)));
        bench.moved();

        answerLate(TOLERATED + 2);

        assertThat(web().holder()).contains(A);
    }

    @Test
    void asksForNoVipsUntilARoundIsAnsweredInTime() {
        answerLate(TOLERATED);
        assertThat(renew().eligible()).isTrue();

        answerLate(1);
        assertThat(renew().eligible()).isFalse();

        bench.confirm();
        assertThat(renew().eligible()).isTrue();
    }

    private void assign() {
        bench.log.append(new Command.Assign("web", session(A, 1), TransitionReason.FIRST_ASSIGNMENT, 0));
        bench.moved();
    }

    private void answerLate(int rounds) {
        for (int i = 0; i < rounds; i++) {
            Message.Renew renew = renew();
            bench.loop.advance(ROUND_TRIP);
            bench.acknowledge(renew, B);
        }
    }

    private Message.Renew renew() {
        bench.loop.run(bench.cluster().session()::renew);
        return bench.outbox.take(Message.Renew.class).getLast();
    }

    private Vip web() {
        return bench.log.state().vip("web").orElseThrow();
    }
}
