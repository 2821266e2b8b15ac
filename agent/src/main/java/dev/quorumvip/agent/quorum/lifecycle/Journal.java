package dev.quorumvip.agent.quorum.lifecycle;

import dev.quorumvip.agent.model.cluster.BoundRecord;
import dev.quorumvip.agent.quorum.lease.LeaseVoter.PromiseStore;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.quorum.session.SessionClient.EpochSource;
import java.util.function.Supplier;

/**
 * The records that the agent keeps on disk. They are written in the order in which they were requested, on a separate
 * thread, because a disk may be slow; {@code then} runs on the agent's loop once the record is on disk. If a write
 * fails, the agent ends.
 */
public interface Journal extends PromiseStore, EpochSource, MembershipStore, DiskRehearsal.Disk {
    /** Records which addresses are on this node's interfaces. The record is built on the journal's thread. */
    void bound(Supplier<BoundRecord> addresses);
}
