package dev.quorumvip.agent.app.member;

import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.CLUSTER;
import static dev.quorumvip.agent.testkit.Sample.PROMISE;
import static dev.quorumvip.agent.testkit.Sample.address;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.quorum.lease.ClockRate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader asks for a close when this voter's promise to a dead node has almost run out. */
class CloseWhenDueTest {
    private static final Duration PROMISED = Duration.ofNanos(ClockRate.stretch(PROMISE.toNanos()));

    private final MemberBench bench = new MemberBench();

    @BeforeEach
    void cIsPromisedSomething() {
        bench.start();
        bench.hear(C);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void anAnswerThatIsYesInAMomentWaitsForThat() {
        bench.loop.advance(PROMISED.minusMillis(5));
        assertThat(asked()).isEmpty();
        bench.loop.advance(Duration.ofMillis(5));
        assertThat(bench.outbox.take(Message.CloseReply.class))
                .extracting(Message.CloseReply::verdict)
                .containsExactly(CloseVerdict.CLOSED);
    }

    @Test
    void anAnswerThatIsNoForLongerIsGivenAtOnce() {
        bench.loop.advance(PROMISED.minusMillis(50));
        assertThat(asked()).extracting(Message.CloseReply::verdict).containsExactly(CloseVerdict.STILL_PROMISED);
    }

    @Test
    void aRenewalMeanwhileIsRefused() {
        bench.loop.advance(PROMISED.minusMillis(5));
        assertThat(asked()).isEmpty();
        bench.hear(C);
        assertThat(bench.outbox.take(Message.Refusal.class))
                .extracting(Message.Refusal::reason)
                .containsExactly(RefusalReason.SESSION_CLOSED);
    }

    private List<Message.CloseReply> asked() {
        Message.Close question = new Message.Close(
                CLUSTER, session(C, 1), bench.log.state().voters().orElseThrow().version(), false);
        bench.loop.run(() -> bench.cluster().received(B, address(B), question));
        return bench.outbox.take(Message.CloseReply.class);
    }
}
