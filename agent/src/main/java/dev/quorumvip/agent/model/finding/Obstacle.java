package dev.quorumvip.agent.model.finding;

import java.util.List;

/** Why a member cannot hold a VIP now. */
public sealed interface Obstacle {
    /** From {@link #UNCHECKED} on, the names are those that a VIP's status has. */
    enum Plain implements Obstacle {
        SILENT,
        DRAINED,
        NOT_SELECTED,
        /** It reports that it can hold no VIP at all. */
        INELIGIBLE,
        UNCHECKED,
        UNHEALTHY,
        OTHER_TIMING,
        NO_INTERFACE,
        CUT_OFF,
        BIND_FAILED,
        NO_BGP_SESSION,
        NO_PROVIDER,
        PROVIDER_FAILING,
        SUBNET_ELSEWHERE,
        ADVERTISE_FAILED
    }

    /** It is not among the VIP's {@code nodes}. */
    record NotListed(List<String> nodes) implements Obstacle {}

    /** A reason of a newer agent. */
    record Unrecognised(String reason) implements Obstacle {}
}
