package dev.quorumvip.agent.app.warmup;

import static dev.quorumvip.agent.app.warmup.LogWarmUp.LOOK_AGAIN;
import static dev.quorumvip.agent.app.warmup.LogWarmUp.PACE;
import static dev.quorumvip.agent.app.warmup.LogWarmUp.ROUNDS;
import static dev.quorumvip.agent.app.warmup.LogWarmUp.SETTLING;
import static dev.quorumvip.agent.testkit.Sample.A;
import static dev.quorumvip.agent.testkit.Sample.B;
import static dev.quorumvip.agent.testkit.Sample.C;
import static dev.quorumvip.agent.testkit.Sample.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.testkit.LoopBench;
import dev.quorumvip.agent.testkit.Sample;
import dev.quorumvip.agent.testkit.ScriptedConsensus;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On A, where A, B and C are members, and only A has a session yet. */
class LogWarmUpTest {
    private static final Duration LONG_ENOUGH = LOOK_AGAIN.plus(SETTLING).plus(PACE.multipliedBy(ROUNDS + 10));

    private final LoopBench bench = new LoopBench();
    private final ScriptedConsensus log = new ScriptedConsensus();
    private final AtomicInteger rounds = new AtomicInteger();

    @BeforeEach
    void begin() {
        Sample.found(log);
        log.append(new Command.OpenSession(session(A, 1)));
        log.lead(true, A);
        bench.run(new LogWarmUp(bench.loop, log, rounds::incrementAndGet)::begin);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void thereIsNoneForANodeAlone() {
        bench.advance(LONG_ENOUGH);
        assertThat(rounds).hasValue(0);
    }

    @Test
    void thereIsOneForEachNodeThatComes() {
        log.append(new Command.OpenSession(session(B, 1)));
        bench.advance(LONG_ENOUGH);
        assertThat(rounds).hasValue(ROUNDS);
        log.append(new Command.OpenSession(session(C, 1)));
        bench.advance(LONG_ENOUGH);
        assertThat(rounds).hasValue(2 * ROUNDS);
    }

    @Test
    void aNodeThatWasStartedAgainHasComeAnew() {
        log.append(new Command.OpenSession(session(B, 1)));
        bench.advance(LONG_ENOUGH);
        log.append(new Command.OpenSession(session(B, 2)));
        bench.advance(LONG_ENOUGH);
        assertThat(rounds).hasValue(2 * ROUNDS);
    }

    @Test
    void whoDoesNotLeadHasNoneAndANewLeaderItsOwn() {
        log.lead(false, B);
        log.append(new Command.OpenSession(session(B, 1)));
        bench.advance(LONG_ENOUGH);
        assertThat(rounds).hasValue(0);
        log.lead(true, A);
        bench.advance(LONG_ENOUGH);
        assertThat(rounds).hasValue(ROUNDS);
    }
}
