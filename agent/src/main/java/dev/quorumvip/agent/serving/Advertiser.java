package dev.quorumvip.agent.serving;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Attracts the traffic of held VIPs to this machine. Safety does not depend on it: a stale or late advertisement may lose
 * packets, but never makes a second machine answer. All methods are called on the agent's loop.
 */
public interface Advertiser {
    /** Receives what an advertiser finds out by itself. Call it on the agent's loop. */
    interface Listener {
        /** The result of {@link Advertiser#confirmed} or {@link Advertiser#inability} has changed. */
        void changed();

        /** Advertising keeps failing. The VIP is removed from this node and released, unless it is paused. */
        void failed(AssignedVip vip);

        /** Whether this node's lease is valid now. */
        boolean mayHold();
    }

    /** Creates an advertiser when the node becomes a member of a cluster. */
    @FunctionalInterface
    interface Factory {
        /** @param layer2 announces addresses by ARP and neighbour discovery */
        Advertiser create(Listener listener, Advertiser layer2);
    }

    /** Why this machine cannot advertise such a VIP now. It is not assigned to this node then. */
    default Optional<InabilityReason> inability(VipDefinition vip) {
        return Optional.empty();
    }

    /** Which of the assigned VIPs this machine could advertise now. Only these are bound. */
    default List<AssignedVip> advertisable(List<AssignedVip> assigned) {
        return assigned;
    }

    /**
     * Starts to advertise a VIP that has just been bound, or has changed under its grant.
     *
     * @param schedule the current schedule; the definition may change while the VIP is held
     * @param advertised runs once, when the first advertisement has been sent
     */
    void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable advertised);

    /** Repeats the advertisement, because another machine may have attracted the traffic in the meantime. */
    void advertiseAgain(HeldVip held);

    /** Whether the advertisement has taken effect. Until then the VIP is not reported as held. */
    default boolean confirmed(HeldVip held) {
        return true;
    }

    /**
     * These VIPs are about to be withdrawn for a planned move. The advertiser may keep their traffic from being refused until the
     * successor attracts it.
     *
     * @param then runs on the loop when this and all earlier handovers need the agent no longer, within a second
     */
    default void handOver(Collection<GrantNumber> grants, Runnable then) {
        then.run();
    }

    void withdraw(HeldVip held);

    /** Runs {@code then} on the loop once the withdrawal has ended, within a limited time. The release waits for that. */
    default void afterWithdrawal(GrantNumber grant, Runnable then) {
        then.run();
    }

    /** The schedules may have changed. */
    default void reschedule() {}

    /**
     * Does the work that is due.
     *
     * @return the clock reading at which to call this again, empty if nothing is advertised
     */
    default OptionalLong tick() {
        return OptionalLong.empty();
    }

    /** An interface or an address has changed. */
    default void observe(NetworkEvent event) {}

    /** This node's replica has applied new entries. */
    default void observe(ClusterState state) {}

    /**
     * Definitions have changed.
     *
     * @param own those of the VIPs that this node may hold
     */
    default void defined(Collection<VipDefinition> own, Map<String, VipDefinition> all) {}

    /** From now on, this node holds exactly these VIPs. */
    default void holds(Collection<HeldVip> held) {}
}
