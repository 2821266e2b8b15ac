package dev.quorumvip.agent.serving;

import dev.quorumvip.agent.model.definition.AnnouncementSchedule;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Attracts the traffic of held VIPs to this machine. Safety does not depend on it: a stale or late advertisement may lose
 * packets, but never makes a second machine answer. All methods are called on the agent's loop.
 */
public interface Advertiser {
    /** Which of the assigned VIPs this machine could advertise now. Only these are bound. */
    List<AssignedVip> advertisable(List<AssignedVip> assigned);

    /**
     * Starts to advertise a VIP that has just been bound.
     *
     * @param schedule the current schedule; the definition may change while the VIP is held
     * @param advertised runs once, when the first advertisement has been sent
     */
    void advertise(HeldVip held, Supplier<AnnouncementSchedule> schedule, Runnable advertised);

    /** Repeats the advertisement, because another machine may have attracted the traffic in the meantime. */
    void advertiseAgain(HeldVip held);

    void withdraw(HeldVip held);

    /** The schedules may have changed. */
    void reschedule();

    /**
     * Does the work that is due.
     *
     * @return the clock reading at which to call this again, empty if nothing is advertised
     */
    OptionalLong tick();

    /** An interface or an address has changed. */
    void observe(NetworkEvent event);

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
