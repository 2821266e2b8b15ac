package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;

/**
 * The state of a virtual IP. UNKNOWN if the answering node cannot confirm the current state. A virtual IP is ASSIGNED after
 * the assignment is committed, HELD after the holder has bound it, RELEASING while the holder removes it, and UNASSIGNED
 * after the release or the expiry of the session.
 */
public enum VipState {
    /** The holder's address is on its interface and its lease is valid. */
    HELD,
    /** Nobody may hold it, by a confirmed log. */
    UNASSIGNED,
    /** Promised to a node that is not yet known to have bound it. */
    ASSIGNED,
    /** Its holder is releasing it for a planned move or a removal. */
    RELEASING,
    /** Nothing confirms where it is; what was true earlier is not repeated. */
    @JsonEnumDefaultValue
    UNKNOWN;

    /** Whether a node can be named as the holder in this state. */
    public boolean namesHolder() {
        return this == HELD || this == ASSIGNED || this == RELEASING;
    }
}
