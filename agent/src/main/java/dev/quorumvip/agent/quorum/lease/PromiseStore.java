package dev.quorumvip.agent.quorum.lease;

/** Writes a voter's promises to disk. Records reach it in the order they were given. */
@FunctionalInterface
public interface PromiseStore {
    /** Runs {@code then} on the agent's loop once the record is on disk. A write that fails ends the agent. */
    void promised(PromisedRecord record, Runnable then);
}
