package dev.quorumvip.agent.model.finding;

import java.util.List;

/**
 * Why a member cannot commit changes. Determines both the advice in the status and the answer to a recovery request.
 *
 * @param answering the names of the voters that answer, sorted
 * @param silent the names of the voters that do not answer, sorted; for {@link Kind#STALLED}, of all such members; for {@link Kind#OTHER_SECRET} and {@link Kind#TCP_ONLY}, of those that are known to run
 */
public record Outage(Kind kind, List<String> answering, List<String> silent) {
    public enum Kind {
        /** A member has a quorum, though this node may not. */
        QUORUM_ELSEWHERE,
        /**
         * A majority of the voters answers. It has not had time to elect a leader, or a firewall prevents that, or it does not
         * need this node.
         */
        ELECTING,
        NO_MAJORITY,
        /**
         * A majority of the voters answers but elects no leader, because the Raft group differs from the membership that they
         * know.
         */
        STALLED,
        /** Members run with another cluster secret. They may have a quorum, and could not be told of a recovery. */
        OTHER_SECRET,
        /** Voters accept TCP connections, but no datagram of theirs can be read. They too may have a quorum. */
        TCP_ONLY,
        /** This machine no longer has its cluster address, so no member can answer it. */
        ADDRESS_LOST
    }

    public boolean allowsRecovery() {
        return kind == Kind.NO_MAJORITY || kind == Kind.STALLED;
    }

    /** Whether the status should explain the outage. Voters that appear to be electing may in fact need a silent voter. */
    public boolean isExplained() {
        return allowsRecovery() || hidesCluster() || (kind == Kind.ELECTING && !silent.isEmpty());
    }

    /** Whether a known fault keeps this node from hearing members that may well be working. */
    public boolean hidesCluster() {
        return kind == Kind.OTHER_SECRET || kind == Kind.TCP_ONLY || kind == Kind.ADDRESS_LOST;
    }
}
