package dev.quorumvip.agent.model.finding;

import java.util.List;

/**
 * Why a member gets no change committed. The advice of the status and the answer to a request to recover both follow from it.
 *
 * @param answering the names of the voters that answer, sorted
 * @param silent the names of the voters that do not answer, sorted; if it is {@link Kind#STALLED}, of all such members
 */
public record Outage(Kind kind, List<String> answering, List<String> silent) {
    public enum Kind {
        /** A member has a quorum, though this node may not. */
        QUORUM_ELSEWHERE,
        /**
         * A majority of the voters answers. It has not had the time to elect a leader, or a firewall prevents that, or
         * it does not need this node.
         */
        ELECTING,
        NO_MAJORITY,
        /** A majority of the voters answers and elects no leader, because the Raft group has other members than they know. */
        STALLED
    }

    public boolean allowsRecovery() {
        return kind == Kind.NO_MAJORITY || kind == Kind.STALLED;
    }

    /** Whether the status should explain it. Voters that seem to be electing may know that they need a silent one. */
    public boolean isExplained() {
        return allowsRecovery() || (kind == Kind.ELECTING && !silent.isEmpty());
    }
}
