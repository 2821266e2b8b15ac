package dev.quorumvip.agent.model.check;

/** How a run of a check ended. A timeout is a failure, too. */
public enum ProbeOutcome {
    PASSED,
    FAILED,
    TIMED_OUT
}
