package dev.quorumvip.agent.model.state;

/** Why the state machine refused a command. */
public enum RefusalCause {
    ALREADY_FOUNDED,
    NOT_FOUNDED,
    UNKNOWN_MEMBER,
    /** The node was removed from the cluster earlier and cannot return with the same id. */
    MEMBER_REMOVED,
    MEMBER_LEAVING,
    MEMBER_NOT_LEAVING,
    /** The node is drained and gets no VIPs. */
    MEMBER_DRAINED,
    /** The node lacks a label that the VIP asks for. */
    NOT_SELECTED,
    /** Another member has that name. */
    NAME_TAKEN,
    /** The id is known under another address. */
    ADDRESS_CHANGED,
    STILL_VOTER,
    STILL_HOLDER,
    /** The removal would leave the cluster without a member. */
    LAST_MEMBER,
    /** The epoch is not newer than one this node opened before. */
    STALE_EPOCH,
    SESSION_NOT_OPEN,
    /** Counted under a voter set that is not the current one. */
    STALE_VOTER_SET,
    /** It was planned in an epoch that is not the current one, or opens one that is not newer. */
    STALE_RECONFIGURATION,
    /** The previous change of voters has not settled yet. */
    NOT_SETTLED,
    /** It does not add or remove exactly one voter. */
    NOT_ONE_CHANGE,
    UNKNOWN_VIP,
    VIP_DELETED,
    /** Another VIP has that address, or its holder has not released it yet. */
    ADDRESS_IN_USE,
    /** The VIP has an owner, and the command does not come from it. */
    OWNED,
    /** The command has an older generation of the VIP's owner than the last change. */
    STALE_OWNER,
    /** A change was made from a copy that is outdated. */
    NOT_AS_EXPECTED,
    ALREADY_ASSIGNED,
    /** The VIP is not assigned under that grant. */
    NOT_ASSIGNED,
    /** The change would grow the state beyond the limit that it names. */
    STATE_FULL,
    /** It needs a higher feature level than the cluster has. */
    LEVEL_TOO_LOW
}
