package dev.quorumvip.agent.storage;

/**
 * What this node has promised and accepted while the initial peers agree on a founder. It is written before the node
 * answers.
 *
 * @param text the text of a {@link dev.quorumvip.agent.quorum.founding.FoundingRecord}; empty if nothing was promised
 */
public record FoundingPromise(String text) {
    /** The record of a new data directory. */
    public static final FoundingPromise NONE = new FoundingPromise("");
}
