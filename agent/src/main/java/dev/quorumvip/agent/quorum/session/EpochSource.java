package dev.quorumvip.agent.quorum.session;

import java.util.function.LongConsumer;

/** Numbers this node's sessions, also across restarts. */
@FunctionalInterface
public interface EpochSource {
    /**
     * Reserves the next session epoch, which is larger than all earlier ones of this data directory. Runs {@code then}
     * on the agent's loop once the epoch is on disk.
     */
    void nextSessionEpoch(LongConsumer then);
}
