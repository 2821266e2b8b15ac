package dev.quorumvip.agent.model.check;

/** The type of a check. */
public enum CheckKind {
    HTTP,
    TCP,
    EXEC
}
