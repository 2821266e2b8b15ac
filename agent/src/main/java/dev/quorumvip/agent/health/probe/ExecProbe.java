package dev.quorumvip.agent.health.probe;

import dev.quorumvip.agent.clock.MonotonicClock;
import dev.quorumvip.agent.health.ExecCheck;
import dev.quorumvip.agent.health.Probe;
import dev.quorumvip.agent.health.ProbeOutcome;
import dev.quorumvip.agent.health.ProbeResult;
import dev.quorumvip.agent.netlink.ProcessTree;
import dev.quorumvip.agent.program.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Runs a program. The check passes if the exit status is 0. */
record ExecProbe(ExecCheck check, MonotonicClock clock) implements Probe {
    @Override
    public ProbeResult run() throws InterruptedException {
        Duration timeout = check.timing().timeout();
        Deadline deadline = new Deadline(clock, timeout);
        Program.Ended ended;
        try {
            ended = new Program(check.command(), Map.of(), timeout, ProcessTree::kill).run(clock);
        } catch (IOException e) {
            return ProbeResult.failed(String.valueOf(e.getMessage()), deadline.passed());
        }
        if (ended.status().isEmpty()) {
            return new ProbeResult(ProbeOutcome.TIMED_OUT, ended.reason(), deadline.passed());
        }
        return ended.status().getAsInt() == 0
                ? ProbeResult.passed("exit status 0", deadline.passed())
                : ProbeResult.failed(ended.reason(), deadline.passed());
    }
}
