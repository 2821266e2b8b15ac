package dev.quorumvip.agent.runtime;

import java.nio.file.Path;

/** The agent could not start or cannot continue. The message says why and what to do. */
public final class AgentStartException extends Exception {
    /**
     * The exit status of an agent that must not run as the node of its data directory. A restart would not help, so
     * packaging/quorumvip.service tells systemd not to restart after this status (EX_CONFIG of sysexits.h).
     */
    public static final int NOT_THIS_NODE = 78;

    private final int exitStatus;

    public AgentStartException(String message, Throwable cause) {
        super(message, cause);
        this.exitStatus = FaultHandler.EXIT_STATUS;
    }

    public AgentStartException(String message) {
        this(message, FaultHandler.EXIT_STATUS);
    }

    private AgentStartException(String message, int exitStatus) {
        super(message);
        this.exitStatus = exitStatus;
    }

    /** The agent must never run as the node of this data directory. */
    public static AgentStartException notThisNode(String why, Path dataDir) {
        return new AgentStartException(
                why + ". Run 'quorumvip reset --data-dir " + dataDir
                        + "', then start the agent with --join to add it as a new member",
                NOT_THIS_NODE);
    }

    /** The exit status of the process. */
    public int exitStatus() {
        return exitStatus;
    }
}
