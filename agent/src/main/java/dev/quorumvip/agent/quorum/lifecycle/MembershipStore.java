package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.quorum.founding.FoundingStore;

/** The records of a node's way into its cluster. {@code then} runs on the agent's loop once a record is on disk. */
public interface MembershipStore extends FoundingStore {
    /** Records which cluster this node belongs to, and its members' last known addresses. */
    void membership(Membership membership, Runnable then);
}
