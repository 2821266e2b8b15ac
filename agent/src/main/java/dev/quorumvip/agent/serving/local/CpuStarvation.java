package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import dev.quorumvip.agent.runtime.FindingBoard;
import java.time.Duration;

/** Tells a lease that expired because the agent got no CPU from one that the voters did not confirm. For the loop's thread. */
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

    /** Withdraws an old finding, unless the loop has waited for a third of the time since. Call it also without a lease. */
    void tick() {
        if (reported && clock.nanos() - starvedAt >= REPORTED_FOR.toNanos()) {
            if (clock.cpuWaitNanos() - waitedAtReport >= REPORTED_FOR.toNanos() / 3) {
                report();
            } else {
                clear();
            }
        }
    }

    /** The lease has expired. Returns whether the loop has waited for a CPU for much of the time since the last round. */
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
