package dev.quorumvip.agent.serving.holder;

import dev.quorumvip.agent.model.MonotonicClock;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.finding.MachineDiagnostic.WrongReturnPath;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.AddressOnLink;
import dev.quorumvip.agent.serving.address.AddressTable;
import dev.quorumvip.agent.serving.address.DefaultInterface;
import dev.quorumvip.agent.serving.address.Link;
import dev.quorumvip.agent.serving.address.LinkTable;
import dev.quorumvip.agent.serving.address.LiveLink;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.address.RouteTable;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the addresses on this node's interfaces with its lease.
 *
 * <ul>
 *   <li>When the lease becomes valid and assignments are known, it opens the VIPs' gates in the kernel, binds the VIPs and
 *       announces them.
 *   <li>After each confirmed renewal round, it keeps the gates open until the new deadline and extends the lifetimes that are
 *       due.
 *   <li>After the deadline, a revocation or the loss of the interface, it closes the gates and removes the addresses. After the
 *       deadline, {@link QuorumLossRetention} may let some stay.
 *   <li>After a change of a held VIP, it removes and adds individual addresses, and leaves the others alone.
 *   <li>If another program removes the address of a held VIP, it rebinds the address.
 * </ul>
 *
 * <p>A round that changes nothing takes the same time regardless of how many VIPs are held, except for the lifetimes that are
 * due.
 */
public final class AddressKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(AddressKeeper.class);

    /**
     * How long to wait for more events before the addresses are listed. Listing a few hundred takes about a millisecond, and many
     * removals arrive together.
     */
    static final Duration LOOK_AGAIN = Duration.ofMillis(50);

    private final AddressTable addresses;
    private final LinkTable links;
    private final Advertiser advertiser;
    private final MonotonicClock clock;
    private final Gates gates;
    private final InterfaceChooser interfaces;
    private final InterfaceTracker places;
    private final HolderListener listener;
    private final BindingTable holdings = new BindingTable();
    private final Binder binder;
    private final QuorumLossRetention keeping;
    private final AddressOrder ownFirst;
    private final RouteKeeper routes;
    private final StrayAddresses strays;
    private List<AssignedVip> inLine = List.of();
    private long lookedAt;
    private boolean lookSoon;
    private boolean metricsDue;

    public AddressKeeper(
            AddressTable addresses,
            LinkTable links,
            RouteTable routes,
            Advertiser advertiser,
            MonotonicClock clock,
            InstantSource wallClock,
            KernelFence fence,
            FencePlan plan,
            DefaultInterface nodeDefault,
            HolderRules rules,
            HolderListener listener) {
        this.addresses = addresses;
        this.links = links;
        this.advertiser = advertiser;
        this.clock = clock;
        this.gates = new Gates(fence);
        this.listener = listener;
        this.binder =
                new Binder(addresses, advertiser, clock, gates, plan, holdings, new UnfinishedCalls(), rules, listener);
        this.interfaces = new InterfaceChooser(links, addresses, nodeDefault);
        this.places = new InterfaceTracker(interfaces, holdings, binder, clock, wallClock, listener);
        this.keeping = new QuorumLossRetention(clock, plan, holdings, binder, rules, listener);
        this.ownFirst = new AddressOrder(addresses, clock, plan, holdings, binder);
        this.routes = new RouteKeeper(routes, addresses, links, clock, rules);
        this.strays = new StrayAddresses(addresses, links, interfaces, holdings);
        this.lookedAt = clock.nanos() - LOOK_AGAIN.toNanos();
    }

    /** The VIPs on the interfaces now, in the order of grants. The list object stays the same until they change. */
    public List<HeldVip> held() {
        return holdings.list();
    }

    /** The VIP that is held under this grant. */
    public Optional<HeldVip> held(GrantNumber grant) {
        return Optional.ofNullable(holdings.of(grant)).map(Binding::what);
    }

    /** Whether this is the address of a held VIP, on the right interface. */
    public boolean holds(AddressOnLink address) {
        return holdings.at(address) != null;
    }

    /** Whether the node's default interface exists, is up and has a carrier. */
    public boolean interfaceUsable() {
        return interfaces.defaultUsable();
    }

    /**
     * The interfaces on which these VIPs could be bound now, one for each address in order. VIPs without a usable interface are
     * omitted.
     */
    public Map<GrantNumber, List<LiveLink>> interfacesFor(Collection<AssignedVip> vips) {
        return places.of(vips);
    }

    /** The interfaces on which a VIP could be bound now, one for each address; empty if there is no usable interface. */
    public List<Link> interfacesFor(VipDefinition vip) {
        return interfaces.chosenFor(vip.interfaceChoice(), vip.addresses());
    }

    /** The same for many VIPs, by name. The kernel is asked only once. */
    public Map<String, List<Link>> interfacesFor(Map<String, VipDefinition> vips) {
        return interfaces.chosenFor(vips);
    }

    /** The interfaces that currently have VIPs, and those on which VIPs with these definitions could be bound. */
    public List<Link> interfacesOf(Collection<VipDefinition> vips) {
        List<Link> all = interfaces.all(vips);
        holdings.list().forEach(held -> all.addAll(held.links()));
        return all;
    }

    public SeparateSubnets separateSubnets() {
        return interfaces.separate();
    }

    /** Sets the addresses that need a subnet of their own according to the log. */
    public void requireSubnets(Set<InetAddress> ips) {
        if (interfaces.separate().recorded(ips)) {
            places.lookAgain();
        }
    }

    /** Addresses of VIPs that are on this machine without being held under its lease. */
    public StrayAddresses strays() {
        return strays;
    }

    /** The names of VIPs without a usable interface on this node. Excludes held VIPs whose interface choice is unchanged. */
    public Set<String> withoutInterface(Map<String, VipDefinition> vips) {
        Set<String> names = interfaces.nowhere(vips);
        for (HeldVip held : holdings.list()) {
            VipDefinition now = vips.get(held.vip().vip());
            if (now != null && now.interfaceChoice().equals(held.vip().interfaceChoice())) {
                names.remove(held.vip().vip());
            }
        }
        return names;
    }

    /**
     * Binds what may be bound, and removes everything else.
     *
     * @param wanted assignments to the lease's session that are neither revoked nor released. Pass the same list object while
     *     they do not change, which saves time, and never modify it
     * @param lease null while no session is open
     * @return true if a wanted VIP could not be bound yet because the newest confirmed round is too old, or the fence is not
     *     armed. The caller should then renew immediately
     */
    public boolean keep(List<AssignedVip> wanted, @Nullable SessionLease lease) {
        boolean tooOld = keepAddresses(wanted, lease);
        keepSurroundings(lease);
        return tooOld;
    }

    /** Updates routes and the order of addresses. Call after the announcements, because it may take some time. */
    private void keepSurroundings(@Nullable SessionLease lease) {
        if (lease != null && lease.validAt(clock.nanos())) {
            ownFirst.keep(lease);
        }
        routes.keep(holdings.list());
    }

    private boolean keepAddresses(List<AssignedVip> wanted, @Nullable SessionLease lease) {
        if (lease == null) {
            letGoAll("the lease has expired");
            return false;
        }
        if (!lease.validAt(clock.nanos())) {
            keeping.withoutLease(wanted, lease);
            return false;
        }
        if (!isInLineWith(wanted)) {
            binder.letGo(holdings.notAmong(wanted), "no longer assigned");
            for (AssignedVip vip : changed(wanted)) {
                Binding binding = holdings.of(vip.grant());
                if (binding != null) {
                    places.narrow(binding, vip);
                }
            }
        }
        if (!keeping.underLease(lease)) {
            return true;
        }
        keepGatesOpen(lease);
        boolean tooOld = lookSoon && !putBackMissing(Set.of(), lease);
        tooOld |= !places.settle(lease);
        if (!isInLineWith(wanted)) {
            tooOld |= !places.bind(missing(wanted), lease);
            for (AssignedVip vip : changed(wanted)) {
                Binding binding = holdings.of(vip.grant());
                tooOld |= binding != null && !places.widen(binding, vip, lease);
            }
            // All VIPs that are held here are wanted, so the two sets are equal if their sizes are.
            inLine = holdings.size() == wanted.size() && changed(wanted).isEmpty() ? wanted : List.of();
        }
        if (metricsDue) {
            metricsDue = !binder.updateMetrics(lease);
            tooOld |= metricsDue;
        }
        if (!binder.extendLifetimes(lease) && !lease.validAt(clock.nanos())) {
            keeping.withoutLease(wanted, lease);
        }
        return tooOld;
    }

    /** Extends the lifetimes that are due while the lease is valid but no round is confirmed. */
    public void outlast(SessionLease lease) {
        if (binder.mayTouch(lease)) {
            var unused = binder.extendLifetimes(lease);
        } else if (lease.validAt(clock.nanos())) {
            binder.extendStaying();
        }
    }

    /** Keeps open gates open until the lease's deadline. May be called while another method is blocked in a kernel call. */
    public void extendGates(SessionLease lease) {
        try {
            // If the gates have closed, the next call of keep() detects that and rebinds the VIPs.
            var unused = gates.extend(lease);
        } catch (IOException e) {
            listener.fenceFailed(e);
        }
    }

    /**
     * Ensures that a method that is blocked in a kernel call will not serve this grant. Requires a kernel fence.
     *
     * @return false if the grant may already be served, and so must not be released
     */
    public boolean abandon(GrantNumber grant) {
        return binder.abandon(grant);
    }

    /** Call when the task that was blocked in a kernel call has finished. */
    public void forgetAbandoned() {
        binder.unfinished().forgetAbandoned();
    }

    /** Removes these VIPs from this node. */
    public void letGo(Collection<GrantNumber> grants, String why) {
        binder.letGo(grants.stream().map(holdings::of).filter(Objects::nonNull).toList(), why);
    }

    /** Removes all VIPs from this node. */
    public void letGoAll(String why) {
        binder.letGo(holdings.all(), why);
        routes.keep(holdings.list());
    }

    /** Handles a change of an interface or address. */
    public void observe(NetworkEvent event, @Nullable SessionLease lease) {
        switch (event) {
            case NetworkEvent.AddressRemoved(int index, var ip, int prefixLength) ->
                removed(new AddressOnLink(index, ip, prefixLength), lease);
            case NetworkEvent.AddressAdded added -> places.lookAgain();
            case NetworkEvent.LinkChanged(Link link) -> changed(link, lease);
            case NetworkEvent.LinkRemoved removed -> places.removed(removed.index(), lease);
            case NetworkEvent.Resync resync -> resync(lease);
        }
        ownFirst.addressesChanged();
        routes.lookAgain();
        keepSurroundings(lease);
    }

    /** The VIPs whose replies take the wrong return path. */
    public List<WrongReturnPath> answersAstray() {
        return routes.astray();
    }

    /** The VIPs that are held without a lease, because their definition allows it and no majority of the voters answers. */
    public List<HeldVip> kept() {
        return QuorumLossRetention.held(holdings.kept());
    }

    /** Whether any VIP is held without a lease, and may be announced. */
    public boolean keeps() {
        return keeping.active();
    }

    /** Announces all VIPs that are held under the lease again, for example after a partition. */
    public void announceAgain() {
        holdings.notKept().stream().map(Binding::what).forEach(advertiser::advertiseAgain);
    }

    /** Handles changed definitions, which may affect the announcement schedules. */
    public void rulesChanged() {
        advertiser.reschedule();
        metricsDue = true;
        routes.rulesChanged();
    }

    private boolean isInLineWith(List<AssignedVip> wanted) {
        return holdings.size() == wanted.size() && wanted.equals(inLine);
    }

    /** The assignments that have changed since they were bound. */
    private List<AssignedVip> changed(List<AssignedVip> wanted) {
        return wanted.stream()
                .filter(vip -> held(vip.grant()).filter(held -> !held.isAs(vip)).isPresent())
                .toList();
    }

    private List<AssignedVip> missing(List<AssignedVip> wanted) {
        return wanted.stream().filter(vip -> holdings.of(vip.grant()) == null).toList();
    }

    /**
     * Extends the lease in the kernel. If the kernel has closed the gates, the VIPs were not served for some time, so they are
     * bound and announced again. VIPs that are kept without a quorum remain bound.
     */
    private void keepGatesOpen(SessionLease lease) {
        if (holdings.isEmpty()) {
            gates.rest();
            return;
        }
        try {
            // Before the extension, so that the failure of one address family does not end the other's lease.
            var unused = binder.letGoUnfenceable();
            boolean extended = gates.extend(lease);
            unused = binder.letGoUnfenceable();
            if (!extended) {
                binder.letGoUnlessStaying(holdings.all(), "the kernel fence had closed");
                routes.keep(holdings.list());
                if (!holdings.isEmpty()) {
                    binder.bringUnderLease(holdings.all(), lease);
                }
            }
        } catch (IOException e) {
            listener.fenceFailed(e);
        }
    }

    /**
     * Reacts to a changed interface. Without a valid lease nothing is announced: the process may have been suspended,
     * and another node may have the VIPs.
     */
    private void changed(Link link, @Nullable SessionLease lease) {
        List<Binding> there = places.changed(link, lease);
        if (there.isEmpty()) {
            return;
        }
        LOG.atInfo()
                .addKeyValue("vip", Binder.names(there))
                .addKeyValue("interface", link.name())
                .addKeyValue("mac", link.mac())
                .log("the interface has changed: announcing the VIPs on the interface again");
        if (keeps() || (lease != null && lease.validAt(clock.nanos()))) {
            there.stream().map(Binding::what).forEach(advertiser::advertiseAgain);
        }
        listener.boundChanged(holdings.list());
    }

    private void resync(@Nullable SessionLease lease) {
        try {
            links.list().forEach(link -> changed(link, lease));
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("cannot list the interfaces to catch up on lost kernel notifications");
        }
        places.lookAgain();
        var unused = places.settle(lease);
        putBackMissing(Set.of(), lease);
    }

    private void removed(AddressOnLink address, @Nullable SessionLease lease) {
        if (!holds(address)) {
            places.lookAgain();
            return;
        }
        if (clock.nanos() - lookedAt < LOOK_AGAIN.toNanos()) {
            lookSoon = true;
        } else {
            putBackMissing(Set.of(address), lease);
        }
    }

    /**
     * Rebinds addresses that another program has removed. An event may refer to an earlier removal that was already repaired, so
     * this checks the current state of the interfaces.
     *
     * @param believed the addresses to treat as removed if the kernel cannot be queried
     * @return false if some addresses could not be bound because the newest confirmed round is too old
     */
    private boolean putBackMissing(Set<AddressOnLink> believed, @Nullable SessionLease lease) {
        lookSoon = false;
        lookedAt = clock.nanos();
        Set<AddressOnLink> there = present(believed);
        List<Binding> missing = holdings.all().stream()
                .filter(h -> !there.containsAll(h.addresses()))
                .toList();
        if (missing.isEmpty()) {
            return true;
        }
        binder.letGo(missing, "another program removed the address");
        if (lease == null || !lease.validAt(clock.nanos())) {
            return true;
        }
        List<AssignedVip> vips = missing.stream().map(h -> h.what().vip()).toList();
        LOG.atWarn()
                .addKeyValue("vip", vips.stream().map(AssignedVip::vip).collect(Collectors.joining(" ")))
                .log("another program removed addresses: adding them again");
        return places.bind(vips, lease);
    }

    private Set<AddressOnLink> present(Set<AddressOnLink> believedGone) {
        Set<AddressOnLink> there = new HashSet<>();
        try {
            Set<AddressOnLink> held = Set.copyOf(Binding.addresses(holdings.all()));
            addresses.list(address -> held.contains(address.place())).forEach(address -> there.add(address.place()));
        } catch (IOException e) {
            LOG.atWarn()
                    .setCause(e)
                    .log("cannot check that the VIPs are still bound: relying on the kernel's notifications instead");
            there.addAll(Binding.addresses(holdings.all()));
            there.removeAll(believedGone);
        }
        return there;
    }
}
