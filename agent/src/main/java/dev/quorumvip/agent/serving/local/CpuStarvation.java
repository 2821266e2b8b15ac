package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.FindingBoard;
import java.time.Duration;

/** Distinguishes a lease that expired from CPU starvation from one that the voters did not confirm. Must be used on the loop. */
final class CpuStarvation {

    /** Long enough for a user to see it after an alert. */
    static final Duration REPORTED_FOR = Duration.ofMinutes(2);

    private static final String KEY = "cpu";

    private final MonotonicClock clock;
    private final FindingBoard findings;
    private final long limit;
    private long waitedBefore;
    private long starvedAt;
    private long waitedAtReport;
    private boolean reported;

    CpuStarvation(MonotonicClock clock, Duration lease, FindingBoard findings) {
        this.clock = clock;
        this.findings = findings;
        // A round needs the loop twice, and the thread that receives datagrams once.
        this.limit = lease.toNanos() / 3;
    }

    /** A round was confirmed. */
    void confirmed() {
        waitedBefore = clock.cpuWaitNanos();
    }

    /**
     * Clears an old finding, unless the loop has spent a third of the time since waiting for a CPU. Call even without a lease.
     */
    void tick() {
        if (reported && clock.nanos() - starvedAt >= REPORTED_FOR.toNanos()) {
            if (clock.cpuWaitNanos() - waitedAtReport >= REPORTED_FOR.toNanos() / 3) {
                report();
            } else {
                clear();
            }
        }
    }

    /** Handles an expired lease. Returns whether the loop has waited for a CPU for much of the time since the last round. */
    boolean expired() {
        if (clock.cpuWaitNanos() - waitedBefore < limit) {
            clear();
            return false;
        }
        report();
        return true;
    }

    private void report() {
        reported = true;
        starvedAt = clock.nanos();
        waitedAtReport = clock.cpuWaitNanos();
        findings.raise(KEY, MachineDiagnostic.Plain.CPU_STARVED);
    }

    private void clear() {
        reported = false;
        findings.clear(KEY);
    }
}
