package dev.quorumvip.agent.serving.local;

import dev.quorumvip.api.Severity;
import dev.quorumvip.api.Finding;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.runtime.FindingBoard;
import java.time.Duration;

/** Tells a lease that expired because the agent got no CPU from one that the voters did not confirm. For the loop's thread. */
public final class CpuStarvation {
    /** The code of the finding. */
public static final String CODE = "CPU_STARVED";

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
        findings.raise(KEY, finding());
    }

    private void clear() {
        reported = false;
        findings.clear(KEY);
    }

    /** A lease has expired lately because the agent waited for a CPU. */
    public static Finding finding() {
        return Finding.of(
                Severity.WARNING,
                CODE,
                "this node's agent gets too little CPU time: its lease expired while it waited for a CPU",
                "raise the agent's CPU request or weight, and remove any CPU limit. Or set 'rt-priority', or use a slower failover profile");
    }


}
