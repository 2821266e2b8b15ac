package dev.quorumvip.agent.serving.layer2.conflict;

import java.net.InetAddress;

/** An action that {@link HoldWatch} asks for. Actions have to be taken in the given order. */
public sealed interface HoldEffect {
    /** Send a burst of announcements now: a former holder has told the neighbours an outdated hardware address. */
    record AnnounceAnew(InetAddress address) implements HoldEffect {}

    /** Send a single announcement now: the defence against another machine that RFC 5227 §2.4 (c) allows. */
    record Defend(InetAddress address) implements HoldEffect {}

    /** Report to users that a conflict has begun. */
    record ConflictBegan(AddressConflict conflict) implements HoldEffect {}

    /**
     * Report to users that the conflict continues. This comes at most once in each {@link HoldWatch#DEFEND_INTERVAL}.
     */
    record ConflictGoesOn(AddressConflict conflict) implements HoldEffect {}

    /**
     * Report to users that the conflict is over: no claim was heard for {@link HoldWatch#OVER_AFTER}, or this node
     * no longer holds the address.
     */
    record ConflictOver(AddressConflict conflict) implements HoldEffect {}
}
