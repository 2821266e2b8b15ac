package dev.quorumvip.agent.simulation;

/** The rules of a recovery, each switched off at a seam of {@link RecoveryMachine}. */
enum RecoverySabotage {
    NONE,
    /** A survivor sees neither answers nor its own quorum. */
    MAJORITY_IS_NOT_SEEN,
    /** Members whose datagrams cannot be read count as lost, as in 0.4.0. */
    OTHER_SECRET_IS_IGNORED,
    TCP_IS_IGNORED,
    FOUNDER_DOES_NOT_WAIT,
    ADDRESS_IS_NOT_PROBED,
    NOTICES_ARE_LOST,
    NOTICE_IS_NOT_PERSISTED,
    RETIRED_NODE_VOTES,
    /** A founder does not hear of another recovery. */
    BOTH_RECOVERIES_STAY,
    /** As in 0.3.0. */
    GRANTS_RESTART,
    /** A founder continues after the last grant that it has seen. */
    LAG_IS_IGNORED
}
