package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LiveLink;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps each VIP on its interface. A VIP is bound on the interface that its definition chooses. If that becomes another
 * one, the VIP moves there; if there is none any more, it is given back.
 */
final class InterfaceTracker {
    private static final String REDEFINED = "the VIP's definition has changed";

    private final InterfaceChooser chooser;
    private final BindingTable holdings;
    private final Binder binder;
    private final MonotonicClock clock;
    private final InstantSource wallClock;
    private final HolderListener listener;
    private final Map<Integer, LiveLink> inUse = new HashMap<>();
    /** Whether some VIP may have to move to another interface. */
    private boolean due;

    InterfaceTracker(
            InterfaceChooser chooser,
            BindingTable holdings,
            Binder binder,
            MonotonicClock clock,
            InstantSource wallClock,
            HolderListener listener) {
        this.chooser = chooser;
        this.holdings = holdings;
        this.binder = binder;
        this.clock = clock;
        this.wallClock = wallClock;
        this.listener = listener;
    }

    /**
     * The interfaces on which these VIPs could be bound now, one for each address in order. VIPs that could be bound
     * nowhere are missing.
     */
    Map<GrantNumber, List<LiveLink>> of(Collection<AssignedVip> vips) {
        Map<GrantNumber, List<LiveLink>> places = new HashMap<>();
        chooser.choose(vips, holdings)
                .forEach((grant, links) ->
                        places.put(grant, links.stream().map(this::live).toList()));
        return places;
    }

    /**
     * Binds each VIP on its interface. Returns false if some could not be bound because the newest confirmed renewal
     * round is too old.
     */
    boolean bind(List<AssignedVip> vips, SessionLease lease) {
        if (vips.isEmpty()) {
            return true;
        }
        if (!binder.mayBind(lease)) {
            return false;
        }
        Map<GrantNumber, List<LiveLink>> places = of(vips);
        List<HeldVip> held = new ArrayList<>();
        Set<AddressOnLink> taken = new HashSet<>();
        for (AssignedVip vip : vips) {
            List<LiveLink> place = places.get(vip.grant());
            if (place == null) {
                listener.cannotHold(vip, TransitionReason.INTERFACE_LOST);
                continue;
            }
            HeldVip next = new HeldVip(vip, vip.ips(), place, clock.nanos(), wallClock.millis());
            if (isOccupied(next) || !next.addresses().stream().allMatch(taken::add)) {
                listener.cannotHold(vip, TransitionReason.BIND_FAILED);
            } else {
                held.add(next);
            }
        }
        return held.isEmpty() || binder.bind(held, lease);
    }

    /** Two VIPs with one link-local address name different interfaces, but both may be ports of the same bridge. */
    private boolean isOccupied(HeldVip vip) {
        return vip.addresses().stream()
                .map(holdings::at)
                .anyMatch(other -> other != null
                        && !other.what().vip().grant().equals(vip.vip().grant()));
    }

    /**
     * Removes from a held VIP what its changed assignment does not have, and takes over the rest of the change. If no address
     * can stay on its interface, the VIP is removed, and has to be bound again.
     */
    void narrow(Binding before, AssignedVip next) {
        HeldVip was = before.what();
        if (next.ips().stream().noneMatch(was.ips()::contains)) {
            binder.letGo(List.of(before), REDEFINED);
            return;
        }
        AssignedVip staying = next.only(was.ips()::contains);
        if (was.isAs(staying)) {
            return;
        }
        List<LiveLink> here = staying.ips().stream()
                .map(ip -> was.places().get(was.ips().indexOf(ip)))
                .toList();
        if (!staying.interfaceChoice().equals(was.vip().interfaceChoice())) {
            List<LiveLink> there = of(List.of(staying)).get(staying.grant());
            if (!here.equals(there)) {
                binder.letGo(List.of(before), REDEFINED);
                if (there == null) {
                    listener.cannotHold(next, TransitionReason.VIP_CHANGED);
                }
                return;
            }
        }
        binder.narrow(before, was.as(staying, here));
    }

    /**
     * Binds the addresses that a held VIP lacks of its changed assignment.
     *
     * @return false if the newest confirmed round is too old
     */
    boolean widen(Binding before, AssignedVip next, SessionLease lease) {
        HeldVip was = before.what();
        List<LiveLink> places = of(List.of(next)).get(next.grant());
        HeldVip wider = places == null ? null : was.as(next, places);
        if (wider == null || isOccupied(wider) || !wider.addresses().containsAll(before.addresses())) {
            listener.cannotAdd(
                    next,
                    next.ips().stream().filter(ip -> !was.ips().contains(ip)).toList());
            return true;
        }
        return binder.widen(before, wider, lease);
    }

    /**
     * The kernel has reported a change of an interface.
     *
     * @return the VIPs on it that have to be announced again because of the change
     */
    List<Binding> changed(Link now, @Nullable SessionLease lease) {
        LiveLink live = inUse.get(now.index());
        if (live == null) {
            due = true;
            return List.of();
        }
        if (live.now().equals(now)) {
            return List.of();
        }
        live.is(now);
        List<Binding> there = holdings.those(held -> held.places().contains(live));
        follow(lease);
        return there.stream().filter(holdings::has).toList();
    }

    /** An interface was removed, together with the VIPs on it. */
    void removed(int index, @Nullable SessionLease lease) {
        LiveLink gone = inUse.remove(index);
        if (gone != null) {
            gone.is(new Link(index, gone.now().name(), gone.now().mac(), false, false));
            follow(lease);
        }
    }

    /** Something has changed that the choice of interfaces depends on. */
    void lookAgain() {
        due = true;
    }

    /**
     * Moves VIPs to other interfaces if changes since the last call require it.
     *
     * @return false if some could not be moved because the newest confirmed round is too old
     */
    boolean settle(@Nullable SessionLease lease) {
        return !due || follow(lease);
    }

    /** Moves VIPs that belong on another interface, and gives back those that belong on none. */
    private boolean follow(@Nullable SessionLease lease) {
        Map<GrantNumber, List<Link>> now = chooser.chooseAgain(holdings.list());
        List<Binding> lost = holdings.those(held -> !now.containsKey(held.vip().grant()));
        binder.letGo(lost, "the interface was lost");
        lost.forEach(h -> listener.cannotHold(h.what().vip(), TransitionReason.INTERFACE_LOST));
        List<Binding> elsewhere = holdings.those(held -> {
            List<Link> places = now.get(held.vip().grant());
            return places != null
                    && !places.stream()
                            .map(Link::index)
                            .toList()
                            .equals(held.places().stream()
                                    .map(place -> place.now().index())
                                    .toList());
        });
        due = !elsewhere.isEmpty() && (lease == null || !binder.mayBind(lease));
        if (elsewhere.isEmpty() || due || lease == null) {
            return !due;
        }
        binder.letGo(elsewhere, "the VIP now belongs on another interface");
        return bind(elsewhere.stream().map(h -> h.what().vip()).toList(), lease);
    }

    /** Returns the interface as an object that follows the kernel's events. */
    private LiveLink live(Link link) {
        return inUse.computeIfAbsent(link.index(), index -> new LiveLink(link));
    }
}
