package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.serving.HeldVip;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Is told what {@link AddressKeeper} has done. */
public interface HolderListener {
    /** The bound VIPs have changed. {@code held} contains all of them, and is recorded for the next start. */
    void boundChanged(Collection<HeldVip> held);

    /** The VIP was bound. It is not announced yet. */
    default void bound(AssignedVip vip) {}

    /** Logs that these VIPs were bound. */
    default void logBound(List<HeldVip> vips) {
        HolderLog.bound(vips, Map.of());
    }

    /** A listener that delays {@link #logBound} must catch up now. */
    default void beforeRemovalIsLogged() {}

    /** The first announcement of a newly bound VIP was sent. */
    default void announced(AssignedVip vip) {}

    /** The kernel refused to add or to extend an address. The consequences are reported by other calls. */
    default void refusedByKernel(IOException why) {}

    /** The VIPs that are kept without a lease have changed. {@code kept} contains all of them. */
    default void keptChanged(Collection<HeldVip> kept) {}

    /** This node cannot hold a VIP that it was assigned. It is on no interface, and the grant should be given back. */
    void cannotHold(AssignedVip vip, TransitionReason reason);

    /** Addresses that were added to a held VIP could not be bound. Its other addresses are still served. */
    default void cannotAdd(AssignedVip vip, List<InetAddress> ips) {}

    /** An address could not be removed. Only the end of its lifetime can now prevent that two nodes have it. */
    void unbindFailed(HeldVip held, Exception cause);

    /**
     * The kernel fence has failed and cannot be set up again. The voters' promises are too short for an agent without
     * it.
     */
    void fenceFailed(Exception cause);
}
