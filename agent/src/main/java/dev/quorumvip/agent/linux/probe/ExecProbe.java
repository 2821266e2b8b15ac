package dev.quorumvip.agent.linux.probe;

import dev.quorumvip.agent.linux.process.Program;
import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.check.Credentials;
import dev.quorumvip.agent.model.check.ExecCheck;
import dev.quorumvip.agent.model.check.HealthCheck.ProbeOutcome;
import dev.quorumvip.agent.placement.health.Probe;
import dev.quorumvip.agent.placement.health.ProbeResult;
import dev.quorumvip.agent.serving.ProgramRunner;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Runs a program. The check passes if the exit status is 0. */
record ExecProbe(ExecCheck check, MonotonicClock clock) implements Probe {
    @Override
    public ProbeResult run() throws InterruptedException {
        Duration timeout = check.timing().timeout();
        Deadline deadline = new Deadline(clock, timeout);
        ProgramRunner.Ended ended;
        try {
            ended = new Program(check.command(), Map.of(), timeout).run(clock);
        } catch (IOException e) {
            return ProbeResult.failed(String.valueOf(e.getMessage()), deadline.passed());
        }
        String reason = Credentials.hiddenInOutput(ended.reason(), check.command());
        if (ended.status().isEmpty()) {
            return new ProbeResult(ProbeOutcome.TIMED_OUT, reason, deadline.passed());
        }
        return ended.status().getAsInt() == 0
                ? ProbeResult.passed("exit status 0", deadline.passed())
                : ProbeResult.failed(reason, deadline.passed());
    }
}
