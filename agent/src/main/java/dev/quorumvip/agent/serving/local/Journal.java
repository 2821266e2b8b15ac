package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.quorum.lease.LeaseVoter.PromiseStore;
import dev.quorumvip.agent.quorum.lifecycle.MembershipStore;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.quorum.session.SessionClient.EpochSource;
import dev.quorumvip.agent.serving.HeldVip;
import java.util.Collection;

/**
 * The records that the agent keeps on disk. They are written in the order in which they were requested, on a separate
 * thread, because a disk may be slow; {@code then} runs on the agent's loop once the record is on disk. If a write
 * fails, the agent ends.
 */
public interface Journal extends PromiseStore, EpochSource, MembershipStore, DiskRehearsal.Disk {
    /** Records which virtual IPs are on this node's interfaces. */
    void bound(Collection<HeldVip> held);
}
