package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Locale;

/** The kind of event. The type gap means that this node does not have some earlier events. */
public enum EventType {
    /** A virtual IP was set, or set anew. */
    @JsonProperty("vip-defined")
    VIP_DEFINED,
    /** A virtual IP is gone: its holder, if it had one, has let go of it. */
    @JsonProperty("vip-deleted")
    VIP_DELETED,
    /** A virtual IP was assigned to a node. */
    @JsonProperty("transition")
    TRANSITION,
    /** A virtual IP has no holder any more, and none yet. */
    @JsonProperty("released")
    RELEASED,
    /** How long a transition took is known now. */
    @JsonProperty("vip-timing")
    VIP_TIMING,
    /** The voters ended a node's session: it was silent for as long as its lease. */
    @JsonProperty("session-expired")
    SESSION_EXPIRED,
    /** A machine other than the holder uses an address of a virtual IP. */
    @JsonProperty("address-conflict")
    ADDRESS_CONFLICT,
    /** An {@link #ADDRESS_CONFLICT} has ended. */
    @JsonProperty("address-conflict-over")
    ADDRESS_CONFLICT_OVER,
    /** A virtual IP should move, but stays on its holder, for example because no other node is healthy. */
    @JsonProperty("vip-stays")
    VIP_STAYS,
    /** Ends a {@link #VIP_STAYS}: the virtual IP no longer has a reason to leave its holder. */
    @JsonProperty("vip-stay-over")
    VIP_STAY_OVER,
    /** A node became a member. */
    @JsonProperty("member-joined")
    MEMBER_JOINED,
    /** A member began to leave. */
    @JsonProperty("member-leaving")
    MEMBER_LEAVING,
    /** A member was drained. Its virtual IPs move to other members, and no new ones are assigned to it. */
    @JsonProperty("member-drained")
    MEMBER_DRAINED,
    /** A member may be given VIPs again. */
    @JsonProperty("member-undrained")
    MEMBER_UNDRAINED,
    /** A member is gone for good. */
    @JsonProperty("member-removed")
    MEMBER_REMOVED,
    /** The set of voters has changed. */
    @JsonProperty("voters-changed")
    VOTERS_CHANGED,
    /** Events before this one are missing here: the node kept them no longer, or never had them. */
    @JsonProperty("gap")
    GAP,
    /** Stands for an event type of a newer agent that this client does not know. Agents never send this value. */
    @JsonEnumDefaultValue
    UNRECOGNISED;

    /** The word on the wire, such as {@code vip-defined}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
