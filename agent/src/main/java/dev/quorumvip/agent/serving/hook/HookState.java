package dev.quorumvip.agent.serving.hook;

/** The state of a virtual IP on this machine, with keepalived's names, which existing scripts know. */
public enum HookState {
    /** This machine has it on an interface. */
    MASTER,
    /** This machine does not have it. */
    BACKUP,
    /** This machine does not have it and cannot have it, because a health check fails or the interface is missing. */
    FAULT,
    /** This machine does not have it, and the agent is stopping. */
    STOP
}
