package dev.quorumvip.elect.hold;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.definition.InterfaceChoice;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import dev.quorumvip.agent.serving.holder.HolderListener;
import dev.quorumvip.agent.serving.holder.HolderRules;
import dev.quorumvip.agent.serving.layer2.announcement.Announcer;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the VIP on this node while it leads.
 *
 * <ul>
 *   <li>{@link #lead} binds and announces the address until the lease ends, and {@link #extend} extends the lease.
 *   <li>When the lease ends, the kernel stops serving the address and later removes it, even if this process is suspended.
 *   <li>{@link #resign} removes the address before it returns.
 *   <li>If another program adds the VIP to this machine, it is removed again.
 * </ul>
 *
 * <p>Not safe for use by several threads.
 */
public final class VipHold {
    /** The fence with its explanation, for messages. */
    public static final String FENCE = "the kernel fence (nftables rules that block an expired VIP)";

    private static final Logger LOG = LoggerFactory.getLogger(VipHold.class);

    /** The VIP's name in logs. */
    private static final String NAME = "elected";

    /** How often lifetimes and interfaces are checked if nothing else happens. */
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private static final NodeId CONSUL = new NodeId(1);
    private static final ClusterAddress NOWHERE = ClusterAddress.parse("127.0.0.1:1");

    private final AddressTable addresses;
    private final AddressKeeper keeper;
    private final KernelFence fence;
    private final Announcer announcer;
    private final MonotonicClock clock;
    private final HoldTiming timing;
    private final VipAddress vip;
    private final InterfaceChoice.Named place;
    private final Listener listener;
    private long epoch;
    private @Nullable SessionLease lease;
    private List<AssignedVip> wanted = List.of();
    private boolean able = true;
    private LongConsumer timer = nanos -> {};
    private long nextTick;

    /** Whether the addresses could not be listed, so that the VIP may be there unnoticed. */
    private boolean unseen;

    public interface Listener {
        /** The VIP was added to the interface or removed from it. */
        void bound(boolean bound);

        /** Whether this node could bind the VIP has changed. At first it could. {@code why} is empty if it can. */
        void able(boolean able, String why);

        /** This node cannot hold the VIP, though it leads. */
        void cannotHold(String why);

        /** The VIP may stay on this machine for too long. The process must end, so that the kernel removes it. */
        void fault(String what, Exception cause);
    }

    public VipHold(
            AddressTable addresses,
            LinkTable links,
            RouteTable routes,
            Announcer announcer,
            MonotonicClock clock,
            InstantSource wallClock,
            KernelFence fence,
            HoldTiming timing,
            VipAddress vip,
            String interfaceName,
            Listener listener) {
        this.addresses = addresses;
        this.fence = fence;
        this.announcer = announcer;
        this.clock = clock;
        this.timing = timing;
        this.vip = vip;
        this.place = new InterfaceChoice.Named(interfaceName);
        this.listener = listener;
        this.keeper = new AddressKeeper(
                addresses,
                links,
                routes,
                announcer,
                clock,
                wallClock,
                fence,
                timing.plan(),
                DefaultInterface.named(interfaceName),
                HolderRules.DEFAULTS,
                new KeeperListener());
    }

    /** This node leads, because of a proof that was requested at {@code provenAt}. */
    public void lead(long provenAt) {
        epoch++;
        TreeMap<NodeId, ClusterAddress> voters = new TreeMap<>();
        voters.put(CONSUL, NOWHERE);
        lease = new SessionLease(
                new SessionId(CONSUL, epoch),
                new VoterSet(VoterSetVersion.FIRST, voters),
                timing.lease().leaseDuration().toNanos());
        wanted = List.of(new AssignedVip(NAME, new GrantNumber(epoch), List.of(vip), place, false, Optional.empty()));
        extend(provenAt);
    }

    /** There is a later proof, requested at {@code provenAt}. */
    public void extend(long provenAt) {
        SessionLease now = lease;
        if (now != null) {
            now.acknowledged(CONSUL, now.beginRound(provenAt), VoterSetVersion.FIRST);
            keep();
            tickSoonerIfDue();
        }
    }

    /** This node stops leading. When this returns, the address is removed. */
    public void resign(String why) {
        lease = null;
        wanted = List.of();
        keeper.letGoAll(why);
    }

    /** An interface or an address has changed. */
    public void observe(NetworkEvent event) {
        switch (event) {
            case NetworkEvent.LinkRemoved(int index, String name) -> announcer.forget(index);
            case NetworkEvent.AddressAdded(BoundAddress address) -> added(address);
            case NetworkEvent.Resync resync -> removeOthers();
            default -> {}
        }
        keeper.observe(event, lease);
        checkAble();
        tickSoonerIfDue();
    }

    /** @param timer moves the next {@link #tick} forward, to so many nanoseconds from now */
    public void useTimer(LongConsumer timer) {
        this.timer = timer;
    }

    /** A burst of announcements may have begun since the last tick chose the time of the next. */
    private void tickSoonerIfDue() {
        announcer.tick().ifPresent(due -> {
            if (due - nextTick < 0) {
                nextTick = due;
                timer.accept(Math.max(0, due - clock.nanos()));
            }
        });
    }

    private void checkAble() {
        boolean is = keeper.interfaceUsable();
        if (is != able) {
            able = is;
            listener.able(is, is ? "" : "the interface " + place.name() + " cannot be used");
        }
    }

    /** Changes by this process cause events too, and some of them come late. */
    private void added(BoundAddress address) {
        if (address.ip().equals(vip.ip()) && !held().contains(address.place())) {
            removeOthers();
        }
    }

    private void removeOthers() {
        List<AddressOnLink> others = others();
        try {
            List<AddressOnLink> removed = remove(addresses, others);
            if (!removed.isEmpty()) {
                LOG.atWarn()
                        .addKeyValue("address", CommaList.of(removed))
                        .log("another program had added the VIP to this machine. The VIP was "
                                + "removed. Check whether vip-manager is still running");
            }
        } catch (IOException e) {
            listener.fault(
                    "another program added the VIP " + IpText.of(vip.ip()) + " to this machine, and the elector "
                            + "failed to remove it. Check whether vip-manager is still running",
                    e);
        }
    }

    /** Empty if the addresses cannot be listed. That is no reason to stop leading, because usually there are none. */
    private List<AddressOnLink> others() {
        try {
            List<AddressOnLink> others = find(addresses, vip, held());
            unseen = false;
            return others;
        } catch (IOException e) {
            if (!unseen) {
                unseen = true;
                LOG.atWarn()
                        .setCause(e)
                        .log("cannot list the addresses of this machine to look for the VIP: trying again");
            }
            return List.of();
        }
    }

    private Set<AddressOnLink> held() {
        return keeper.held().stream().flatMap(held -> held.addresses().stream()).collect(Collectors.toSet());
    }

    /** Sends due announcements and checks the address. Returns the time until the next call, in nanoseconds. */
    public long tick() {
        checkAble();
        if (unseen) {
            removeOthers();
        }
        keep();
        OptionalLong next = announcer.tick();
        long longest = (lease == null || fence.isArmed() ? CHECK_INTERVAL : KernelFence.REARM_POLL).toNanos();
        long wait = next.isEmpty() ? longest : Math.clamp(next.getAsLong() - clock.nanos(), 0, longest);
        nextTick = clock.nanos() + wait;
        return wait;
    }

    private void keep() {
        if (lease != null) {
            // If the proof is too old to bind the VIP, the next one comes within a fifth of a lease.
            var unused = keeper.keep(wanted, lease);
        }
    }

    private final class KeeperListener implements HolderListener {
        @Override
        public void boundChanged(Collection<HeldVip> held) {
            listener.bound(!held.isEmpty());
        }

        @Override
        public void cannotHold(AssignedVip vip, TransitionReason reason) {
            listener.cannotHold(reason.name().toLowerCase(Locale.ROOT).replace('_', ' '));
        }

        @Override
        public void unbindFailed(HeldVip held, Exception cause) {
            listener.fault("cannot remove the VIP", cause);
        }

        @Override
        public void fenceFailed(Exception cause) {
            listener.fault(FENCE + " has failed and cannot be restored", cause);
        }
    }

    /**
     * Removes the VIP from this machine, whatever its prefix. An earlier run may have left it, or vip-manager, which leaves it
     * when it is stopped. Other addresses are not changed, because they may be an agent's.
     *
     * @return what was removed
     */
    public static List<AddressOnLink> clearLeftover(AddressTable addresses, VipAddress vip) throws IOException {
        return remove(addresses, find(addresses, vip, Set.of()));
    }

    private static List<AddressOnLink> find(AddressTable addresses, VipAddress vip, Set<AddressOnLink> except)
            throws IOException {
        return addresses.list(address -> address.ip().equals(vip.ip())).stream()
                .map(BoundAddress::place)
                .filter(there -> !except.contains(there))
                .toList();
    }

    /** Returns those that were still there. */
    private static List<AddressOnLink> remove(AddressTable addresses, List<AddressOnLink> all) throws IOException {
        List<AddressOnLink> removed = new ArrayList<>();
        for (AddressOnLink there : all) {
            if (addresses.unbind(there.interfaceIndex(), there.ip(), there.prefixLength())) {
                removed.add(there);
            }
        }
        return List.copyOf(removed);
    }
}
