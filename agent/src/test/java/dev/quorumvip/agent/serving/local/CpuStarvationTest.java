package dev.quorumvip.agent.serving.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.FindingBoard;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CpuStarvationTest {
    private static final Duration LEASE = Duration.ofMillis(500);

    private long now;
    private long waited;
    private final FindingBoard findings = new FindingBoard();
    private final CpuStarvation starvation = new CpuStarvation(
            new MonotonicClock() {
                @Override
                public long nanos() {
                    return now;
                }

                @Override
                public long cpuWaitNanos() {
                    return waited;
                }
            },
            LEASE,
            findings);

    @Test
    void reportsAnExpiryAfterALongWaitWhileTheWaitingLasts() {
        waited += LEASE.toNanos() / 2;
        assertThat(starvation.expired()).isTrue();
        now += CpuStarvation.REPORTED_FOR.toNanos();
        waited += CpuStarvation.REPORTED_FOR.toNanos() / 2;
        starvation.tick();
        assertThat(findings.all()).containsExactly(MachineDiagnostic.Plain.CPU_STARVED);
        now += CpuStarvation.REPORTED_FOR.toNanos();
        starvation.tick();
        assertThat(findings.all()).isEmpty();
    }

    @Test
    void doesNotBlameWaitsBeforeTheLastConfirmedRound() {
        waited += LEASE.toNanos();
        assertThat(starvation.expired()).isTrue();
        starvation.confirmed();
        waited += LEASE.toNanos() / 10;
        assertThat(starvation.expired()).isFalse();
        assertThat(findings.all()).isEmpty();
    }
}
