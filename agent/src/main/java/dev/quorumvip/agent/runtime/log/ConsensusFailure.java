package dev.quorumvip.agent.runtime.log;

/** The Raft peer of this node cannot continue. The message says why and what to do. */
public final class ConsensusFailure extends Exception {
    private static final long serialVersionUID = 1L;

    public ConsensusFailure(String message, Throwable cause) {
        super(message, cause);
    }

    public ConsensusFailure(String message) {
        super(message);
    }
}
