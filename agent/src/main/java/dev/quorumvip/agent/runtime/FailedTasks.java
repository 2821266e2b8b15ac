package dev.quorumvip.agent.runtime;

import dev.quorumvip.agent.model.finding.MachineDiagnostic;
import java.time.Duration;

/** Shows the latest {@linkplain Threads failed task} in status, until no task has failed for {@link #SHOWN_FOR}. */
public final class FailedTasks {
    /** Much longer than the interval of any periodic task, so that a lasting failure is shown without gaps. */
    static final Duration SHOWN_FOR = Duration.ofMinutes(10);

    private static final String KEY = "failed-task";

    private final FindingBoard findings;
    private final AgentLoop.Signal failed;

    public FailedTasks(AgentLoop loop, FindingBoard findings) {
        this.findings = findings;
        Alarm expiry = new Alarm(loop, () -> findings.clear(KEY));
        this.failed = loop.signal(() -> expiry.after(SHOWN_FOR));
    }

    /** Thread-safe. The exception's message stays in the log, because it may contain anything. */
    public void report(String thread, Throwable cause) {
        findings.raise(
                KEY, new MachineDiagnostic.TaskFailed(thread, cause.getClass().getSimpleName()));
        failed.raise();
    }
}
