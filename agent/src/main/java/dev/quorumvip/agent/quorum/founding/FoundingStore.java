package dev.quorumvip.agent.quorum.founding;

/**
 * Writes to disk what a node must not forget while it gets into a cluster. {@code then} runs on the agent's loop once
 * the record is on disk.
 */
public interface FoundingStore {
    /** What this node promised and accepted while a cluster was being founded. */
    void founding(FoundingRecord record, Runnable then);

    /** The instruction by which this node gets into a cluster. */
    void instruction(Instruction instruction, Runnable then);
}
