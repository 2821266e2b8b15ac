package dev.quorumvip.agent.model.finding;

/** The result of a node's latest rehearsals of a durable write. */
public enum DiskState {
    OK,
    /** Several writes in a row were slow. A failover works, and takes longer. */
    SLOW,
    FULL,
    READ_ONLY,
    /** The write failed for another reason. */
    FAILING,
    /** The write has not finished in time. */
    HUNG;

    public boolean isWritable() {
        return this == OK || this == SLOW;
    }
}
