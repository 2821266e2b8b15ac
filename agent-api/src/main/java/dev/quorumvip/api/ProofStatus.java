package dev.quorumvip.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The results of a member's rehearsals. Each member regularly does what a failover will ask of it. It writes to its disk, opens a
 * gate of its kernel fence, and measures its round trips to the voters.
 *
 * @param passes Whether the latest write and the latest gates worked.
 * @param lastPassedMillisAgo The time since the write and the gates had all passed. Null if they never have.
 * @param disk OK, SLOW, FULL, READ_ONLY, FAILING or HUNG. Later releases may add values.
 * @param syncMillis How long one sync took in the last write that succeeded.
 * @param roundTripMillis The round trip to the most distant voter. Null for a witness, and for the only voter.
 * @param distantVoters The voters whose votes arrive too late for a failover to this member.
 * @param leaseNeededMillis A lease duration with which those votes would arrive in time. Null if there are no such voters.
 */
public record ProofStatus(
        boolean passes,
        @Nullable Long lastPassedMillisAgo,
        String disk,
        long syncMillis,
        @Nullable Long roundTripMillis,
        List<String> distantVoters,
        @Nullable Long leaseNeededMillis) {
    public ProofStatus {
        distantVoters = List.copyOf(distantVoters);
    }

    /** Whether the latest write succeeded. */
    public boolean canWrite() {
        return disk.equals("OK") || disk.equals("SLOW");
    }
}
