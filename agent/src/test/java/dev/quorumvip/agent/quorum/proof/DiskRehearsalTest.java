package dev.quorumvip.agent.quorum.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.finding.DiskState;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal.Result;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.FindingBoard;
import dev.quorumvip.agent.testkit.NoLogging;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(NoLogging.class)
class DiskRehearsalTest {
    private static final Duration FAST = Duration.ofMillis(3);
    private static final Duration SLOW = Duration.ofMillis(200);

    private final AtomicLong now = new AtomicLong();
    private final AgentLoop loop = new AgentLoop("never started", now::get, failure -> {
        throw new AssertionError(failure);
    });
    private final FindingBoard findings = new FindingBoard();
    private final List<Consumer<Result>> unfinished = new ArrayList<>();
    private final DiskRehearsal rehearsal = new DiskRehearsal(loop, this::write, findings);
    private Optional<Result> result = Optional.of(new Result.Written(FAST));
    private int writes;

    @ParameterizedTest
    @ValueSource(ints = {3, 200, 1_000})
    void writesThreeTimesAMinuteHoweverSlowTheDiskIs(int millis) {
        result = Optional.of(new Result.Written(Duration.ofMillis(millis)));
        rehearsal.start();
        pass(Duration.ofMinutes(1));
        writes = 0;
        pass(Duration.ofMinutes(10));
        assertThat(writes).isEqualTo(30);
    }

    @Test
    void onlySeveralSlowWritesInARowAreAFinding() {
        result = Optional.of(new Result.Written(SLOW));
        rehearsal.start();
        pass(DiskRehearsal.RECHECK);
        assertThat(writes).isEqualTo(2);
        assertThat(findings.all()).isEmpty();

        pass(DiskRehearsal.RECHECK);
        assertThat(findings.all()).containsExactly(new MachineDiagnostic.DiskTrouble(DiskState.SLOW, ""));
        result = Optional.of(new Result.Written(FAST));
        pass(DiskRehearsal.INTERVAL);
        assertThat(findings.all()).isEmpty();
    }

    @Test
    void aHungDiskShowsInTimeAndGetsNoFurtherWrites() {
        rehearsal.start();
        result = Optional.empty();
        pass(Duration.ofSeconds(26));
        assertThat(rehearsal.state()).contains(DiskState.HUNG);
        assertThat(rehearsal.provenAt()).contains(0L);

        pass(Duration.ofMinutes(5));
        assertThat(unfinished).hasSize(1);
        unfinished.getFirst().accept(new Result.Written(Duration.ofMinutes(5)));
        assertThat(rehearsal.state()).contains(DiskState.OK);
    }

    @Test
    void aFullDiskIsNoticedSoonAfterItWasCleared() {
        result = Optional.of(new Result.Failed(DiskState.FULL, "No space left on device"));
        rehearsal.start();
        pass(Duration.ofSeconds(7));
        assertThat(findings.all())
                .containsExactly(new MachineDiagnostic.DiskTrouble(DiskState.FULL, "No space left on device"));
        assertThat(rehearsal.provenAt()).isEmpty();

        result = Optional.of(new Result.Written(FAST));
        pass(DiskRehearsal.RECHECK);
        assertThat(findings.all()).isEmpty();
    }

    @Test
    void aDiskOnItsReserveIsReportedAndStillCounts() {
        result = Optional.of(new Result.Written(FAST, true));
        rehearsal.start();
        pass(Duration.ofSeconds(7));
        assertThat(findings.all()).containsExactly(new MachineDiagnostic.DiskReserveInUse());
        assertThat(rehearsal.state()).contains(DiskState.OK);

        result = Optional.of(new Result.Written(FAST));
        pass(DiskRehearsal.INTERVAL);
        assertThat(findings.all()).isEmpty();
    }

    private void write(Consumer<Result> then) {
        writes++;
        result.ifPresentOrElse(then, () -> unfinished.add(then));
    }

    private void pass(Duration span) {
        for (long left = span.toMillis(); left > 0; left -= 100) {
            now.addAndGet(Duration.ofMillis(100).toNanos());
            loop.turnQueued();
        }
    }
}
