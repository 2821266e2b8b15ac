package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.CommaList;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.api.IpText;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds and removes many VIPs at a time, with few netlink messages for all addresses.
 * Either all addresses of a VIP are bound, or none; only those that are added to a held VIP are bound one by one.
 *
 * <p>The clock is read before and directly after each call that adds or extends addresses. If the deadline has passed
 * in between, because the process was suspended, they are removed again (docs/internals/PROTOCOL.md, "With the address lifetime
 * alone"). VIPs with {@code onQuorumLoss: keep} that are already bound are left to {@link QuorumLossRetention}.
 */
record Binder(
        AddressTable addresses,
        Advertiser advertiser,
        MonotonicClock clock,
        Gates gates,
        FencePlan plan,
        BindingTable holdings,
        UnfinishedCalls unfinished,
        HolderRules rules,
        HolderListener listener) {
    private static final Logger LOG = LoggerFactory.getLogger(Binder.class);

    /** This many VIPs are bound, in a millisecond or two, before the clock is read again and they are announced. */
    private static final int TOGETHER = 50;

    private static final String HELD_UP =
            "this process was paused, or waited for the kernel, while it bound or refreshed the address";
    private static final String NO_GATES =
            "either another program removed the kernel fence, or this process was paused while it updated the fence";

    /** Whether the fence is armed, and the newest confirmed renewal round is recent enough to bind new addresses. */
    boolean mayBind(SessionLease lease) {
        return gates.armed() && isNewerThan(plan.bindWindow(), lease);
    }

    /** Whether the newest confirmed renewal round is recent enough to set the kernel's timers. */
    boolean mayTouch(SessionLease lease) {
        return isNewerThan(plan.setWindow(), lease);
    }

    private boolean isNewerThan(Duration window, SessionLease lease) {
        long now = clock.nanos();
        return lease.validAt(now) && lease.sinceConfirmedSend(now) < window.toNanos();
    }

    /**
     * Opens the VIPs' gates, binds them and announces them. VIPs that the kernel refuses are given back.
     *
     * @return false if some could not be bound because the newest confirmed round is too old, or is by now
     */
    boolean bind(List<HeldVip> vips, SessionLease lease) {
        if (!mayBind(lease)) {
            return false;
        }
        List<Binding> all = fenceable(vips).stream()
                .filter(vip -> !unfinished.isAbandoned(vip.vip().grant()))
                .map(vip -> new Binding(vip, isRouted(vip)))
                .toList();
        if (all.isEmpty()) {
            return true;
        }
        all.forEach(holdings::add);
        if (!openGates(all, lease)) {
            letGo(all.stream().filter(holdings::has).toList(), NO_GATES);
            return false;
        }
        List<Binding> guarded = all.stream().filter(holdings::has).toList();
        unfinished.adding(guarded);
        boolean inTime = true;
        for (int from = 0; from < guarded.size() && inTime; from += TOGETHER) {
            int to = Math.min(guarded.size(), from + TOGETHER);
            List<Binding> some = guarded.subList(from, to);
            inTime = put(some, lease);
            some.stream().filter(holdings::has).map(Binding::what).forEach(this::tellAll);
            if (!inTime) {
                letGo(guarded.subList(to, guarded.size()), HELD_UP);
            }
        }
        List<Binding> bound = guarded.stream().filter(holdings::has).toList();
        if (!bound.isEmpty()) {
            listener.logBound(bound.stream().map(Binding::what).toList());
            listener.boundChanged(holdings.list());
        }
        return inTime;
    }

    /**
     * Omits the VIPs whose address family has no working gates. They are released once the failure has lasted for a lease: by then
     * their gates have closed, and a fence that another program damaged is usually restored.
     */
    private List<HeldVip> fenceable(List<HeldVip> vips) {
        if (!gates.anyFailure()) {
            return vips;
        }
        List<HeldVip> fenceable = new ArrayList<>();
        for (HeldVip vip : vips) {
            Optional<KernelFence.Failure> failure = gates.failure(vip);
            if (failure.isEmpty()) {
                fenceable.add(vip);
            } else if (clock.nanos() - failure.get().sinceNanos()
                    >= plan.promise().toNanos()) {
                listener.cannotHold(vip.vip(), TransitionReason.BIND_FAILED);
            }
        }
        return fenceable;
    }

    /** Removes the VIPs whose address family has no working gates, and returns whether there were any. */
    boolean letGoUnfenceable() {
        if (!gates.anyFailure()) {
            return false;
        }
        List<Binding> failed = holdings.those(held -> gates.failure(held).isPresent());
        letGo(failed, "the kernel fence does not work for the VIP's address family");
        return !failed.isEmpty();
    }

    /**
     * Changes a held VIP to {@code next}, which has no new address, and removes those that it lacks. The others are not
     * touched.
     */
    void narrow(Binding before, HeldVip next) {
        Binding after = new Binding(next, before.routed());
        holdings.replace(before, after);
        remove(before, without(before, after));
        changed(after);
    }

    /**
     * Binds the addresses that {@code next} has in addition to a held VIP. If one of them fails, the VIP stays as it was.
     *
     * @return false if the newest confirmed round is too old, or is by now
     */
    boolean widen(Binding before, HeldVip next, SessionLease lease) {
        if (!mayBind(lease) || !gates.haveBegun(lease)) {
            return false;
        }
        Binding after = new Binding(next, before.routed());
        List<AddressOnLink> added = without(after, before);
        if (gates.failure(next).isPresent()) {
            listener.cannotAdd(next.vip(), ips(added));
            return true;
        }
        Map<AddressOnLink, IOException> refused = new HashMap<>();
        try {
            if (!gates.open(ips(added), lease)) {
                remove(before, added);
                letGoUnlessStaying(holdings.all(), NO_GATES);
                return false;
            }
            refused.putAll(addresses.bindAll(added, plan.lifetime(), Binding.metrics(List.of(after))));
        } catch (IOException e) {
            added.forEach(address -> refused.put(address, e));
        }
        boolean inTime = mayTouch(lease);
        if (inTime && refused.isEmpty()) {
            holdings.replace(before, after);
            changed(after);
            return true;
        }
        remove(before, added);
        refused.forEach((address, why) -> {
            listener.refusedByKernel(why);
            LOG.atError()
                    .addKeyValue("vip", next.vip().vip())
                    .addKeyValue("address", IpText.of(address.ip()))
                    .addKeyValue("reason", why.getMessage())
                    .log("cannot bind a new address of the VIP: this node still serves the VIP's other addresses");
        });
        if (!refused.isEmpty()) {
            listener.cannotAdd(next.vip(), ips(refused.keySet()));
        }
        return inTime;
    }

    /**
     * Binds the addresses of VIPs again that have become routed, or are no longer. FRR does not notice a changed metric. Their
     * gates stay open, and their connections survive.
     *
     * @return false if the newest confirmed round is too old, or is by now
     */
    boolean updateMetrics(SessionLease lease) {
        for (Binding before : holdings.all()) {
            if (isRouted(before.what()) != before.routed()) {
                if (!mayBind(lease)) {
                    return false;
                }
                Binding after = new Binding(before.what(), !before.routed());
                holdings.replace(before, after);
                if (!put(List.of(after), lease)) {
                    return false;
                }
                advertiser.advertiseAgain(after.what());
            }
        }
        return true;
    }

    private boolean isRouted(HeldVip held) {
        return rules.of(held.vip()).advertise() == Advertise.ROUTE;
    }

    private void changed(Binding now) {
        tellAll(now.what());
        HolderLog.log(List.of(now.what()), "VIP changed in place", Map.of());
        listener.boundChanged(holdings.list());
    }

    /** Closes the gates of single addresses that are not among the holdings, and removes them. */
    private void remove(Binding of, List<AddressOnLink> some) {
        if (some.isEmpty()) {
            return;
        }
        shutGates(ips(some), List.of(of));
        takeOff(some).values().stream()
                .findAny()
                .ifPresentOrElse(
                        stays -> listener.unbindFailed(of.what(), stays), () -> removeGates(ips(some), List.of(of)));
    }

    private static List<AddressOnLink> without(Binding one, Binding other) {
        return one.addresses().stream()
                .filter(address -> !other.addresses().contains(address))
                .toList();
    }

    private static List<InetAddress> ips(Collection<AddressOnLink> some) {
        return some.stream().map(AddressOnLink::ip).toList();
    }

    private void tellAll(HeldVip held) {
        listener.bound(held.vip());
        advertiser.advertise(held, () -> rules.of(held.vip()).announcement(), () -> listener.announced(held.vip()));
    }

    /** @return false if it was too late and no gate is open. VIPs whose gates cannot be opened are given back */
    private boolean openGates(List<Binding> all, SessionLease lease) {
        try {
            boolean open = gates.open(Binding.ips(gates.haveBegun(lease) ? all : withAllLeased(all)), lease);
            if (!open) {
                letGoUnlessStaying(holdings.all(), NO_GATES);
            }
            return open;
        } catch (IOException e) {
            if (letGoUnfenceable()) {
                List<Binding> others = all.stream().filter(holdings::has).toList();
                return others.isEmpty() || openGates(others, lease);
            }
            LOG.atError().addKeyValue("vip", names(all)).setCause(e).log("cannot unblock the VIP in the kernel fence");
            giveBack(all, "the kernel fence could not be set to allow the VIP's traffic");
            return true;
        }
    }

    /** A new lease in the kernel also has to open the gates of the VIPs that stayed bound when the last one ended. */
    private List<Binding> withAllLeased(List<Binding> some) {
        return Stream.concat(some.stream(), holdings.notKept().stream())
                .distinct()
                .toList();
    }

    /**
     * Extends the address lifetimes that are due, if the newest confirmed renewal round is recent enough.
     *
     * @return false if the time for that passed meanwhile
     */
    boolean extendLifetimes(SessionLease lease) {
        List<LifetimeBatch> due = holdings.due(clock.nanos(), plan.extendEvery(), plan.lifetime());
        if (due.isEmpty() || !mayTouch(lease)) {
            return true;
        }
        Map<AddressOnLink, IOException> refused = extend(due);
        if (!mayTouch(lease)) {
            letGoUnlessStaying(LifetimeBatch.members(due), HELD_UP);
            return false;
        }
        giveBackRefused(refused, false);
        return true;
    }

    /** Extends the lifetimes of VIPs that stay without a quorum. They need no recent round, because they allow two holders. */
    void extendStaying() {
        List<Binding> staying = holdings.all().stream()
                .filter(h -> rules.staysWithoutQuorum(h.what()))
                .toList();
        if (!staying.isEmpty()) {
            giveBackRefused(addresses.extendAll(Binding.addresses(staying), plan.lifetime()), false);
        }
    }

    private Map<AddressOnLink, IOException> extend(List<LifetimeBatch> due) {
        long now = clock.nanos();
        Map<AddressOnLink, IOException> refused = new HashMap<>();
        for (LifetimeBatch batch : due) {
            refused.putAll(batch.extend(addresses, plan.lifetime(), now));
        }
        return refused;
    }

    /**
     * Removes the gates of VIPs that are kept after the end of the lease, because gates close with the lease. A VIP
     * whose gate cannot be removed cannot be kept.
     */
    void keepWithoutLease(List<Binding> some) {
        gates.rest();
        try {
            gates.remove(Binding.ips(some));
        } catch (IOException e) {
            LOG.atError()
                    .addKeyValue("vip", names(some))
                    .setCause(e)
                    .log("cannot apply 'onQuorumLoss: keep', because the kernel fence could not be turned off for "
                            + "the VIP");
            letGo(some, "the quorum is lost, and the agent failed to apply 'onQuorumLoss: keep'");
            return;
        }
        some.forEach(h -> holdings.kept(h, true));
        prolongKept(holdings.batchesOf(some));
    }

    /**
     * Extends the lifetimes of VIPs that are held without a lease, and so without a deadline. Those that the kernel
     * refuses are released. VIPs that need a lease are removed first, because their batch would extend them too.
     */
    void prolongKept(List<LifetimeBatch> batches) {
        letGo(holdings.notKept(), HELD_UP);
        long before = clock.nanos();
        Map<AddressOnLink, IOException> refused = extend(batches);
        if (clock.nanos() - before >= plan.lifetime().toNanos()) {
            letGo(LifetimeBatch.members(batches), HELD_UP);
        } else {
            giveBackRefused(refused, false);
        }
    }

    /**
     * Opens the gates of VIPs that are bound already, and announces them again.
     *
     * @return false if it was too late. Then their gates are closed
     */
    boolean bringUnderLease(List<Binding> some, SessionLease lease) {
        if (!openGates(some, lease)) {
            return false;
        }
        for (Binding holding : some) {
            if (holdings.has(holding)) {
                holdings.kept(holding, false);
                advertiser.advertiseAgain(holding.what());
            }
        }
        return true;
    }

    /** Binds addresses. False if the time for that passed meanwhile. */
    private boolean put(List<Binding> some, SessionLease lease) {
        Map<AddressOnLink, IOException> refused =
                addresses.bindAll(Binding.addresses(some), plan.lifetime(), Binding.metrics(some));
        if (!mayTouch(lease) || some.stream().map(Binding::grant).anyMatch(unfinished::isAbandoned)) {
            letGo(some, HELD_UP);
            return false;
        }
        unfinished.finished(some);
        giveBackRefused(refused, true);
        return true;
    }

    /** See {@link AddressKeeper#abandon}. */
    boolean abandon(GrantNumber grant) {
        Binding binding = holdings.of(grant);
        if (binding == null ? unfinished.isRemoving(grant) : !shutWhileAdding(binding)) {
            return false;
        }
        unfinished.abandon(grant);
        return true;
    }

    private boolean shutWhileAdding(Binding binding) {
        List<InetAddress> ips = binding.what().ips();
        // The gate of a link-local address may be another VIP's too.
        if (!unfinished.isAdding(binding.grant()) || ips.stream().anyMatch(InetAddress::isLinkLocalAddress)) {
            return false;
        }
        try {
            gates.shut(ips);
            return true;
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("vip", names(List.of(binding)))
                    .setCause(e)
                    .log("cannot block the VIP in the kernel fence");
            return false;
        }
    }

    /** Releases the VIPs whose addresses the kernel refused to add or to extend. */
    private void giveBackRefused(Map<AddressOnLink, IOException> refused, boolean anew) {
        if (refused.isEmpty()) {
            return;
        }
        List<Binding> failed = new ArrayList<>();
        for (Binding holding : holdings.all()) {
            IOException why = firstOf(holding, refused);
            if (why != null) {
                failed.add(holding);
                listener.refusedByKernel(why);
                LOG.atError()
                        .addKeyValue("vip", holding.what().vip().vip())
                        .addKeyValue("interface", holding.what().interfaces())
                        .addKeyValue("reason", why.getMessage())
                        .log(anew ? "cannot bind the address" : "cannot extend the address's lifetime");
            }
        }
        giveBack(failed, anew ? "the address could not be bound" : "the address's lifetime could not be extended");
    }

    private static @Nullable IOException firstOf(Binding holding, Map<AddressOnLink, IOException> refused) {
        for (AddressOnLink address : holding.addresses()) {
            IOException why = refused.get(address);
            if (why != null) {
                return why;
            }
        }
        return null;
    }

    private void giveBack(List<Binding> some, String why) {
        letGo(some, why);
        some.forEach(h -> listener.cannotHold(h.what().vip(), TransitionReason.BIND_FAILED));
    }

    /**
     * Removes VIPs because this process was late, but not those that stay without a quorum. If the lease expired before
     * they were bound again, there would be nothing to keep.
     */
    void letGoUnlessStaying(List<Binding> some, String why) {
        letGo(some.stream().filter(h -> !rules.staysWithoutQuorum(h.what())).toList(), why);
    }

    /** Closes the gates of these VIPs and removes their addresses, with every prefix. */
    void letGo(List<Binding> some, String why) {
        if (some.isEmpty()) {
            return;
        }
        unfinished.removing(some);
        some.forEach(h -> {
            advertiser.withdraw(h.what());
            holdings.remove(h);
        });
        shutGates(Binding.ips(some), some);
        Map<AddressOnLink, IOException> left = takeOff(Binding.addresses(some));
        unfinished.finished(some);
        List<Binding> off = new ArrayList<>();
        for (Binding holding : some) {
            IOException stays = firstOf(holding, left);
            if (stays == null) {
                off.add(holding);
            } else {
                listener.unbindFailed(holding.what(), stays);
            }
        }
        logRemoval(off, why);
        if (!off.isEmpty()) {
            removeGates(Binding.ips(off), off);
        }
        listener.boundChanged(holdings.list());
    }

    private void shutGates(List<InetAddress> ips, List<Binding> of) {
        try {
            gates.shut(holdings.unused(ips));
        } catch (IOException e) {
            // The gates close by themselves with the lease. The addresses are removed now.
            LOG.atWarn()
                    .addKeyValue("vip", names(of))
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot block the VIP in the kernel fence: removing its addresses anyway");
        }
    }

    /**
     * Removes addresses, including copies that another program has added: otherwise this node would continue to answer.
     *
     * @return those that may still be there, with the reason
     */
    private Map<AddressOnLink, IOException> takeOff(List<AddressOnLink> held) {
        List<AddressOnLink> there = held;
        try {
            there = addresses.underEveryPrefix(held);
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list addresses: removing only the addresses that this agent added");
        }
        Map<AddressOnLink, IOException> left = new HashMap<>();
        addresses.unbindAll(there).forEach((address, why) -> left.put(address.asSingle(), why));
        List<AddressOnLink> others = there.stream()
                .filter(address -> !address.equals(address.asSingle()))
                .toList();
        if (!others.isEmpty()) {
            LOG.atWarn()
                    .addKeyValue("address", CommaList.of(others))
                    .log("another program had added the VIP to this interface too: removed the duplicate address");
        }
        return left;
    }

    private void removeGates(List<InetAddress> ips, List<Binding> off) {
        try {
            gates.remove(holdings.unused(ips));
        } catch (IOException e) {
            // A closed gate for an address that does not exist does no harm, and is used again when the VIP returns.
            LOG.atWarn()
                    .addKeyValue("vip", names(off))
                    .addKeyValue("reason", e.getMessage())
                    .log("cannot remove the kernel fence");
        }
    }

    private void logRemoval(List<Binding> some, String why) {
        listener.beforeRemovalIsLogged();
        HolderLog.log(some.stream().map(Binding::what).toList(), "VIP removed", Map.of("reason", why));
    }

    static String names(Collection<Binding> some) {
        return some.stream().map(h -> h.what().vip().vip()).collect(Collectors.joining(" "));
    }
}
