package dev.quorumvip.api;

import java.util.stream.Stream;

/** A reason against a member as the holder of a virtual IP. The most fundamental ones come first. */
public enum Obstacle {
    NOT_LIVE(Effect.EXCLUDES, "does not answer"),
    LEAVING(Effect.EXCLUDES, "is being removed"),
    DRAINED(Effect.EXCLUDES, "is drained"),
    NOT_LISTED(Effect.EXCLUDES, "is not in the virtual IP's list of nodes"),
    NOT_SELECTED(Effect.EXCLUDES, "does not match the nodeSelector"),
    NOT_READY(
            Effect.EXCLUDES,
            "cannot take virtual IPs (possible causes: witness role, shutdown, slow network, no usable interface)"),
    /** Also if the member has not answered the question. */
    OLDER_RELEASE(Effect.EXCLUDES, "has not reported a release that is new enough for the cluster"),
    UNREPORTED(Effect.DELAYS, "has not reported on the virtual IP yet"),
    UNCHECKED(Effect.DELAYS, "has no health check result yet"),
    UNHEALTHY(Effect.EXCLUDES, "fails a health check"),
    UNITS_UNUSABLE(Effect.EXCLUDES, "cannot control the virtual IP's units"),
    UNIT_FAILED(Effect.EXCLUDES, "has a failed unit of the virtual IP"),
    /** Another member lists units for it. */
    UNITS_NOT_LISTED(Effect.LAST_RESORT, "lists no units for the virtual IP"),
    OTHER_TIMING(Effect.EXCLUDES, "runs with a different failover profile"),
    NO_INTERFACE(Effect.EXCLUDES, "has no usable interface for the virtual IP (missing, down or without carrier)"),
    NO_BGP_SESSION(Effect.EXCLUDES, "has no established BGP session"),
    NO_PROVIDER(Effect.EXCLUDES, "has no provider configured"),
    PROVIDER_FAILING(Effect.LAST_RESORT, "has a failing provider program, or the provider's API is down"),
    SUBNET_ELSEWHERE(
            Effect.EXCLUDES, "lacks another virtual IP of the same /64, which the provider attaches as a whole"),
    FENCE_FAILING(Effect.EXCLUDES, "cannot control its kernel fence for the address"),
    CANNOT_BIND(Effect.EXCLUDES, "cannot bind the address"),
    CANNOT_ANNOUNCE(Effect.LAST_RESORT, "cannot send announcements"),
    /** It answered other members only for its own address, as behind port security. */
    UNANSWERED(Effect.LAST_RESORT, "did not answer for the virtual IP as its holder"),
    /** Another member got answers on the segment, and this one did not. */
    CUT_OFF(Effect.LAST_RESORT, "cannot reach any other machine on the network segment"),
    BIND_FAILED(Effect.EXCLUDES, "could not bind the address"),
    ADVERTISE_FAILED(Effect.EXCLUDES, "could not advertise the address"),
    NO_ROLE(Effect.EXCLUDES, "does not have the role"),
    ROLE_CONFLICT(Effect.EXCLUDES, "has the role, but so does another node"),
    ROLE_DISPUTED(Effect.EXCLUDES, "has the role, but another node had it too and has not confirmed losing it"),
    ROLE_MAY_RETURN(
            Effect.DELAYS, "has the role, but another node had it too until moments ago, and may only be restarting"),
    ROLE_UNCONFIRMED(Effect.DELAYS, "must wait for the result of the role check on another node"),
    BACKING_OFF(Effect.DELAYS, "must wait after a failed attempt to hold the virtual IP"),
    /** No member gets answers on the segment now, so it is not known whose link is at fault. */
    ISOLATED(Effect.NONE, "has lost contact with all other machines on the network segment"),
    /** No member is known to have got answers on the segment, as in a private VLAN. */
    REACH_UNKNOWN(Effect.NONE, "has had no answer from another machine on the network segment"),
    /** Stands for a reason of a newer agent. */
    OTHER(Effect.EXCLUDES, "cannot hold the virtual IP for a reason that this release does not know");

    /** What an obstacle means for the placement. */
    private enum Effect {
        /** The member does not get the virtual IP. */
        EXCLUDES,
        /** The same, but this ends by itself. */
        DELAYS,
        /** The member gets the virtual IP only if there is no better one. */
        LAST_RESORT,

        NONE
    }

    private final Effect effect;
    private final String text;

    Obstacle(Effect effect, String text) {
        this.effect = effect;
        this.text = text;
    }

    /** The obstacle of this name; {@link #OTHER} if there is none. */
    public static Obstacle named(String name) {
        return Stream.of(values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElse(OTHER);
    }

    /** Whether the member may get the virtual IP like any other, although clients may not reach it there. */
    public boolean isOnlyDoubt() {
        return effect == Effect.NONE;
    }

    /** Whether it prevents or discourages placement on the member, and does not resolve by itself. */
    public boolean needsAction() {
        return effect == Effect.EXCLUDES || effect == Effect.LAST_RESORT;
    }

    /** Whether the member does not get the virtual IP now, even if no other member can hold it. */
    public boolean excludes() {
        return effect == Effect.EXCLUDES || effect == Effect.DELAYS;
    }

    /** The predicate of a sentence about that many members, such as {@code is drained} or {@code are drained}. */
    public String predicate(int members) {
        String[] verbAndRest = text.split(" ", 2);
        String plural = switch (verbAndRest[0]) {
            case "is" -> "are";
            case "has" -> "have";
            case "does" -> "do";
            default -> verbAndRest[0].replaceFirst("s$", "");
        };
        return members == 1 ? text : plural + " " + verbAndRest[1];
    }

    /** Whether the virtual IP's definition excludes the member. */
    public boolean isIntended() {
        return this == NOT_LISTED || this == NOT_SELECTED;
    }

    /** Whether the member reports this itself, for one virtual IP. {@link VipStatus#unable} has only these. */
    public boolean isInability() {
        return compareTo(UNCHECKED) >= 0 && compareTo(NO_ROLE) <= 0;
    }
}
