package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Founder;

/** An action that {@link FoundingMachine} asks for. Actions have to be taken in the given order. */
public sealed interface FoundingEffect {
    record Send(ClusterAddress to, Message.Founding message) implements FoundingEffect {}

    /**
     * Write {@code record} to disk, replacing the one before. Then report it with {@link FoundingEvent.Persisted}.
     * Until then, the machine delays answers that depend on it. Do not report a failed write: it is safe if the machine
     * never answers.
     *
     * @param token a number that grows with each record
     */
    record Persist(long token, FoundingRecord record) implements FoundingEffect {}

    /** This node is the founder: found the cluster with this id now. Requested only once. */
    record Found(Founder founder) implements FoundingEffect {}

    /** Another node is the founder: join it at its address. Requested only once. */
    record JoinFounder(Founder founder) implements FoundingEffect {}

    /**
     * The chosen founder had this node's address, but then lost its data directory. Nobody can found the cluster until
     * the data directories of all listed peers are emptied. Reported only once.
     */
    record FounderLost(Founder founder) implements FoundingEffect {}
}
