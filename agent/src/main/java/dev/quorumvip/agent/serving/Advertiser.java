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
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Attracts the traffic of held VIPs to this machine. Safety does not depend on it: a stale or late advertisement may lose
 * packets, but never makes a second machine answer. All methods are called on the agent's loop.
 */
public interface Advertiser {
    /** Receives an advertiser's notifications. Must be called on the agent's loop. */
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

    /** Why this machine cannot advertise such a VIP now. Such a VIP is not assigned to this node. */
    default Optional<InabilityReason> inability(VipDefinition vip) {
        return Optional.empty();
    }

    /** The same for a definition that is not in the log. */
    default void tryOut(VipDefinition vip, Consumer<Optional<InabilityReason>> then) {
        then.accept(inability(vip));
    }

    /** Which of the assigned VIPs this machine could advertise now. Only these are bound. */
    default List<AssignedVip> advertisable(List<AssignedVip> assigned) {
        return assigned;
    }

    /**
     * Starts advertising a VIP that has just been bound, or has changed under its grant.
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
     * Prepares to withdraw these VIPs for a planned move. The advertiser may keep their traffic from being refused until the
     * successor attracts it.
     *
     * @param then runs on the loop within a second, once this and all earlier handovers no longer need the agent
     */
    default void handOver(Collection<GrantNumber> grants, Runnable then) {
        then.run();
    }

    void withdraw(HeldVip held);

    /** Runs {@code then} on the loop once the withdrawal has finished, within a bounded time. The release waits for that. */
    default void afterWithdrawal(GrantNumber grant, Runnable then) {
        then.run();
    }

    /** Called when the schedules may have changed. */
    default void reschedule() {}

    /**
     * Does the work that is due.
     *
     * @return the clock reading at which to call this again, empty if nothing is advertised
     */
    default OptionalLong tick() {
        return OptionalLong.empty();
    }

    /** Called when an interface or an address has changed. */
    default void observe(NetworkEvent event) {}

    /** Called when this node's replica has applied new entries. */
    default void observe(ClusterState state) {}

    /**
     * Called when definitions have changed.
     *
     * @param own the definitions of the VIPs that this node may hold
     */
    default void defined(Collection<VipDefinition> own, Map<String, VipDefinition> all) {}

    /** Sets the VIPs that this node holds. */
    default void holds(Collection<HeldVip> held) {}
}
