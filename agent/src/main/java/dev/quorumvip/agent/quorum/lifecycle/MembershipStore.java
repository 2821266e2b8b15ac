package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.quorum.founding.FoundingStore;

/** Persists a node's membership records. {@code then} runs on the agent's loop once a record is on disk. */
public interface MembershipStore extends FoundingStore {
    /** Records which cluster this node belongs to, and its members' last known addresses. */
    void membership(Membership membership, Runnable then);
}
