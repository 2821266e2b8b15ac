package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.ClockSlew;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.InabilityReason;
import dev.quorumvip.agent.model.protocol.Message.SegmentReach;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.nodes.HolderReports;
import dev.quorumvip.agent.quorum.session.DowntimeReport;
import dev.quorumvip.agent.quorum.session.HoldingPages;
import dev.quorumvip.agent.quorum.session.LateRounds;
import dev.quorumvip.agent.quorum.session.ReleaseProposer;
import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.quorum.session.TakeoverReport;
import dev.quorumvip.agent.quorum.spare.StateCopy;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.Advertisers;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.KernelRefusal;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.fence.FencePlan;
import dev.quorumvip.agent.serving.fence.KernelFence;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import dev.quorumvip.agent.serving.holder.HolderListener;
import dev.quorumvip.agent.serving.layer2.Layer2Advertiser;
import dev.quorumvip.agent.serving.layer2.conflict.SegmentMonitor;
import dev.quorumvip.agent.serving.unit.VipUnits;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The holder role of this member. Binds and advertises the VIPs assigned to its session while the lease is valid, and releases
 * those that it cannot or may not hold.
 */
public final class LocalHolder implements StandInHolder, HolderListener, SegmentMonitor.Owner, Advertiser.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LocalHolder.class);

    private static final Duration SHORTEST_WAIT = Duration.ofMillis(1);

    /** Events within this delay are batched, because binding many VIPs causes a burst of them. */
    private static final Duration LOOK_WITHIN = Duration.ofMillis(50);

    /** How long a stopping node keeps serving after it has announced its stop. */
    private static final Duration ANNOUNCES_STOP = Duration.ofMillis(25);

    private static final String STOPPING = "this agent is stopping";

    private final HolderParts parts;
    private final SessionClient session;
    private final HolderReports messenger;
    private final RunningMember.Owner owner;
    private final AddressKeeper keeper;
    private final ReleaseProposer releases;
    private final EligibilityReporter abilities;
    private final Advertiser advertiser;
    private final SegmentMonitor segment;
    private final StateCopy states;
    private final PortLimits ports;
    private final ReadyVips ready;
    private final TakeoverReport takeovers;
    private final DowntimeReport downtimes;
    private final AmendmentConfirmer amendments;
    private final SubnetRecorder subnets;
    private final TrialExchange trials;
    private final HeldGauges heldGauges;
    private final ClientConnections connections;
    private final BindingLog bindings;
    private final LateRounds lateRounds;
    private final LeaseLog leaseLog;
    private final FenceOutage fenceOutage;
    private final Rehearsal rehearsal;
    private final VipUnits units;
    private final Alarm deadline;
    private final Alarm announcements;
    private final Alarm interfaces;
    private final Alarm retry;
    private final HoldingPages holdings = new HoldingPages();
    private ClusterState learned = ClusterState.unfounded();
    private Map<String, VipDefinition> ownVips = Map.of();
    private Optional<KnownVips> knownVips = Optional.empty();

    /** Completes when all releases that wait for a withdrawal have been proposed. */
    private CompletableFuture<Void> withdrawals = CompletableFuture.completedFuture(null);

    private boolean stopping;
    private boolean givesBackAll;
    private boolean usable;

    public LocalHolder(
            HolderParts parts,
            SessionClient session,
            HolderReports messenger,
            StateCopy states,
            RunningMember.Owner owner) {
        this.parts = parts;
        this.session = session;
        this.messenger = messenger;
        this.owner = owner;
        this.states = states;
        this.ports = new PortLimits(parts, this::portsChanged);
        this.ready = new ReadyVips(ports);
        this.units = new VipUnits(parts, session, this::unitsChanged);
        this.advertiser = new Advertisers(
                new Layer2Advertiser(parts.announcer(), this::segment), parts.advertisers(), ready::of, this);
        this.keeper = new AddressKeeper(
                parts.addresses(),
                parts.links(),
                parts.routes(),
                advertiser,
                parts.clock(),
                parts.wallClock(),
                parts.fence().gates(),
                parts.fence().plan(),
                parts.nodeDefault(),
                ready,
                this);
        this.segment = new SegmentMonitor(
                parts.self(), parts.loop(), parts.addresses(), parts.links(), parts.announcer(), keeper, this);
        this.bindings = new BindingLog(parts, () -> states.newest().state());
        this.heldGauges = new HeldGauges(parts.metrics());
        this.connections =
                new ClientConnections(parts, session, grant -> advertised(grant).filter(any -> mayHold()));
        this.releases = new ReleaseProposer(parts.loop(), parts.consensus(), messenger::tellOfReleases);
        this.takeovers = new TakeoverReport(parts.loop(), parts.consensus(), messenger::tellTimings);
        this.amendments = new AmendmentConfirmer(parts.loop(), parts.consensus(), keeper::held);
        this.subnets = new SubnetRecorder(parts.loop(), parts.consensus(), keeper);
        this.trials = new TrialExchange(
                parts.loop(),
                parts.outbox(),
                parts.address(),
                new DefinitionTrial(parts, keeper, advertiser, () -> learned)::run);
        this.lateRounds = new LateRounds(parts.fence().plan().bindWindow());
        this.leaseLog = new LeaseLog(parts, session);
        this.fenceOutage = new FenceOutage(parts);
        this.deadline = new Alarm(parts.loop(), this::watchDeadline);
        // Uses a signal, because a timer that is always due again would starve renewals.
        this.announcements = new Alarm(parts.loop(), parts.loop().signal(this::announce)::raise);
        this.interfaces = new Alarm(parts.loop(), this::interfacesChanged);
        this.retry = new Alarm(parts.loop(), this::bringInLine);
        this.abilities = new EligibilityReporter(
                parts.loop(),
                parts.timing(),
                parts.checks(),
                keeper::withoutInterface,
                messenger::tellAbilities,
                parts.nodeDefault().isNone());
        this.rehearsal = new Rehearsal(parts, keeper, session::lease, abilities::cannotTake);
        this.downtimes = new DowntimeReport(parts.loop(), abilities::failingSince, messenger::tellDowntimes);
    }

    public void start() {
        usable = keeper.interfaceUsable();
        rehearsal.soon();
        units.start();
    }

    public VipUnits units() {
        return units;
    }

    public AddressKeeper keeper() {
        return keeper;
    }

    public TrialExchange trials() {
        return trials;
    }

    /** See {@link TrialExchange#ask}. */
    public void tryOn(
            ClusterAddress member,
            String vip,
            VipDefinition next,
            CompletableFuture<Optional<Message.Objection>> answer) {
        states.newest().state().clusterId().ifPresent(cluster -> trials.ask(cluster, member, vip, next, answer));
    }

    public BindingLog bindings() {
        return bindings;
    }

    public SegmentMonitor segment() {
        return segment;
    }

    /** The VIP that is bound under this grant, once its advertisement has taken effect. */
    public Optional<HeldVip> advertised(GrantNumber grant) {
        return keeper.held(grant).filter(advertiser::confirmed);
    }

    /** The VIP of this name, if this node holds it under a valid lease or keeps it without a quorum. */
    public Optional<HeldVip> served(String name) {
        return (mayHold() ? keeper.held() : keeper.kept())
                .stream()
                        .filter(held -> held.vip().vip().equals(name))
                        .findFirst()
                        .flatMap(held -> advertised(held.vip().grant()));
    }

    /** The newest state that this node has learned. */
    public ClusterState learnedState() {
        return learned;
    }

    /** The definitions of all VIPs; empty until this node has learned them. */
    public Optional<KnownVips> knownVips() {
        return knownVips;
    }

    public ClientConnections connections() {
        return connections;
    }

    public boolean interfaceUsable() {
        return usable;
    }

    /** When this node last passed all steps of a takeover, by the loop's clock. Empty before the first time, and on a witness. */
    public OptionalLong lastRehearsal() {
        return rehearsal.lastPassed();
    }

    /** Whether the rehearsal shows that this node cannot fence or bind some VIP that it may hold. */
    public boolean rehearsalFails() {
        return rehearsal.fails();
    }

    /** This node's state, for a renewal. */
    public SessionClient.NodeReport report(long round) {
        segment.watchReach(parts.address().ip());
        return report(round, false);
    }

    @Override
    public SessionClient.NodeReport reportAfter(Duration waited, long round) {
        return report(round, stalled(waited));
    }

    private SessionClient.NodeReport report(long round, boolean stalled) {
        return new SessionClient.NodeReport(
                usable
                        && knownVips.isPresent()
                        && !stopping
                        && !lateRounds.lasting()
                        && !stalled
                        && !rehearsal.servesNone()
                        && parts.fence().gates().isArmed(),
                owner.raftIncarnation(),
                holdings.next(round, parts.loop().now()));
    }

    /** Whether a kernel call has been blocked for so long that new VIPs should go to other nodes. */
    private boolean stalled(Duration waited) {
        return waited.compareTo(parts.fence().plan().bindWindow()) >= 0;
    }

    @Override
    public void listAgain() {
        holdings.listAgain();
        messenger.reporter().repeat();
    }

    public void observe(List<Changed> changes) {
        heldGauges.observe(changes);
    }

    /** This node's replica has applied new entries. Only a voter watches who holds the VIPs, because a copy may be outdated. */
    public void observe(ClusterState state) {
        advertiser.observe(state);
    }

    public void updateHooks() {
        parts.hooks().look(abilities::isHeld, vip -> !usable || abilities.isUnable(vip));
    }

    /** Handles a change of a VIP's health on this node. */
    public void healthChanged(VipChange change) {
        LOG.atInfo()
                .addKeyValue("vip", change.vip())
                .addKeyValue("from", change.before())
                .addKeyValue("to", change.after())
                .addKeyValue("reason", change.reason())
                .log("this node's health for the VIP changed");
        abilities.healthChanged(change);
        parts.metrics().healths(abilities.passing());
    }

    /** Handles a change of an interface or address. */
    public void observe(NetworkEvent event) {
        if (event instanceof NetworkEvent.AddressAdded(BoundAddress address) && keeper.holds(address.place())) {
            return; // a lifetime extension, on a kernel that does not report the address's owner
        }
        advertiser.observe(event);
        keeper.observe(event, session.lease());
        abilities.interfacesChanged();
        announce();
        switch (event) {
            case NetworkEvent.AddressAdded added -> interfaces.within(LOOK_WITHIN);
            case NetworkEvent.AddressRemoved removed -> interfaces.within(LOOK_WITHIN);
            default -> interfacesChanged();
        }
    }

    private void interfacesChanged() {
        segment.interfacesChanged();
        boolean now = keeper.interfaceUsable();
        if (now != usable) {
            usable = now;
            LOG.atWarn()
                    .addKeyValue("interface", parts.nodeDefault())
                    .log(
                            now
                                    ? "the interface can be used again"
                                    : "the interface cannot be used: this node cannot hold VIPs");
            session.renew();
            rehearsal.soon();
        }
    }

    /** Removes all VIPs from this node and releases them. Completes when the releases are committed. */
    public CompletableFuture<Void> stop() {
        stopping = true;
        session.stop();
        SessionLease lease = session.lease();
        // This renewal reports that the node is stopping, so it gets no new VIPs. It keeps serving clients for now.
        session.renew();
        CompletableFuture<Void> announced = new CompletableFuture<>();
        parts.loop().after(keeper.held().isEmpty() ? Duration.ZERO : ANNOUNCES_STOP, () -> announced.complete(null));
        return announced.thenCompose(done -> stopUnits()).thenCompose(done -> giveBackAll(lease));
    }

    /** VIPs without units do not wait. */
    private CompletableFuture<Void> stopUnits() {
        givesBackAll = true;
        CompletableFuture<Void> stopped = units.stop();
        if (!stopped.isDone()) {
            bringInLine();
        }
        return stopped;
    }

    private CompletableFuture<Void> giveBackAll(@Nullable SessionLease lease) {
        CompletableFuture<Void> handedOver = new CompletableFuture<>();
        advertiser.handOver(
                keeper.held().stream().map(held -> held.vip().grant()).toList(), () -> handedOver.complete(null));
        keeper.letGoAll(STOPPING);
        if (lease != null) {
            session.book().all().forEach(vip -> giveBack(vip, TransitionReason.NODE_STOPPING));
        }
        parts.hooks().stop();
        return CompletableFuture.allOf(handedOver, withdrawals.thenCompose(proposed -> releases.allDone()));
    }

    public void sessionChanged() {
        keeper.letGoAll("the session has ended");
        segment.clear();
        releases.forgetAll();

        segment.sessionOpened();
        takeovers.clear();
    }

    @Override
    public void bringInLine() {
        List<AssignedVip> revoked = units.withoutRunningUnits(session.book().revoked());
        if (!revoked.isEmpty()) {
            downtimes.revoked(revoked);
            handOver(revoked, "revoked", TransitionReason.VIP_CHANGED);
        }
        handOver(units.withoutRunningUnits(units.renamed()), "renamed", TransitionReason.VIP_CHANGED);
        if (givesBackAll) {
            handOver(units.withoutRunningUnits(session.book().all()), STOPPING, TransitionReason.NODE_STOPPING);
        }
        List<AssignedVip> wanted = session.wanted();
        takeovers.learned(wanted);
        boolean roundTooOld = keeper.keep(bindable(), session.lease());
        if (knownVips.isEmpty() || ready.lacksDefinition() || units.waits()) {
            states.needed();
        }
        for (AssignedVip vip : ready.hopeless(parts.loop().now())) {
            if (!ready.isPaused(vip)) {
                cannotHold(vip, TransitionReason.BIND_FAILED);
            }
        }
        amendments.confirm(session.wanted());
        if (fenceOutage.staysUnarmed() || lateRounds.lasting()) {
            giveBackUnbound(wanted);
        } else if (roundTooOld && fenceOutage.wasUnarmed()) {
            retry.within(KernelFence.REARM_POLL);
        } else if (roundTooOld) {
            session.renewUnlessJustDone();
        }
        observeLease();
        announce();
    }

    private void handOver(List<AssignedVip> vips, String why, TransitionReason reason) {
        if (!vips.isEmpty()) {
            List<GrantNumber> grants = vips.stream().map(AssignedVip::grant).toList();
            advertiser.handOver(grants, () -> {});
            keeper.letGo(grants, why);
            vips.forEach(vip -> giveBack(vip, reason));
        }
    }

    private void unitsChanged() {
        abilities.cannotRunUnits(units.inabilities());
        bringInLine();
    }

    private List<AssignedVip> bindable() {
        return advertiser.advertisable(readyVips());
    }

    private List<AssignedVip> readyVips() {
        return ready.among(units.bindable(), keeper.held(), parts.loop().now());
    }

    @Override
    public void keepServing(Duration waited) {
        retry.within(Duration.ZERO);
        SessionLease lease = session.lease();
        if (lease == null) {
            return;
        }
        keeper.extendGates(lease);
        if (stalled(waited) && parts.fence().gap().isEmpty()) {
            for (AssignedVip vip : session.wanted()) {
                if (!ready.isPaused(vip) && keeper.abandon(vip.grant())) {
                    logCannotHold(vip, TransitionReason.BIND_FAILED);
                    parts.loop().deliver(rehearsal::soon);
                    giveBack(vip, TransitionReason.BIND_FAILED);
                    parts.loop().deliver(keeper::forgetAbandoned);
                }
            }
        }
    }

    /** Releases the VIPs that are not bound. A paused VIP is kept, because it would not be reassigned. */
    private void giveBackUnbound(List<AssignedVip> wanted) {
        for (AssignedVip vip : wanted) {
            if (keeper.held(vip.grant()).isEmpty() && !ready.isPaused(vip)) {
                giveBack(vip, TransitionReason.BIND_FAILED);
            }
        }
    }

    @Override
    public void confirmed(Duration roundTrip, Duration marginLeft) {
        lateRounds.confirmed(roundTrip, parts.loop().now());
        units.extend();
        if (followsLog()) {
            parts.fence().gates().coverageIsCurrent();
        }
        leaseLog.confirmed(roundTrip, marginLeft, stopping);
    }

    @Override
    public void boundChanged(Collection<HeldVip> held) {
        ready.outdate();
        ports.holds(held);
        holdings.hold(confirmed(held));
        parts.journal().bound(() -> HeldVip.record(held));
        connections.holds(held);
        advertiser.holds(held);
        units.holds(held);
        if (abilities.holds(held.stream().map(each -> each.vip().vip()).collect(Collectors.toUnmodifiableSet()))) {
            parts.metrics().healths(abilities.passing());
        }
        translate(held);
        countHeld();
    }

    private void translate(Collection<HeldVip> held) {
        knownVips.ifPresent(known -> parts.sourceNat().translate(EgressRules.of(known, held, ready)));
    }

    private List<Holding> confirmed(Collection<HeldVip> held) {
        return held.stream()
                .filter(advertiser::confirmed)
                .flatMap(each -> each.holdings().stream())
                .toList();
    }

    @Override
    public void changed() {
        holdings.hold(confirmed(keeper.held()));
        reportAdvertising();
    }

    private void reportAdvertising() {
        abilities.cannotAdvertise(inabilities(advertiser::inability));
    }

    private Map<String, InabilityReason> inabilities(Function<VipDefinition, Optional<InabilityReason>> cause) {
        Map<String, InabilityReason> unable = new HashMap<>();
        ownVips.forEach((name, vip) -> cause.apply(vip).ifPresent(why -> unable.put(name, why)));
        return unable;
    }

    /** Defers the work to a separate task, because the advertiser may call this while the VIP is being bound. */
    @Override
    public void failed(AssignedVip vip) {
        parts.loop().after(Duration.ZERO, () -> {
            if (keeper.held(vip.grant()).isPresent() && !ready.isPaused(vip)) {
                keeper.letGo(List.of(vip.grant()), "the VIP could not be advertised");
                cannotHold(vip, TransitionReason.ADVERTISE_FAILED);
            }
        });
    }

    @Override
    public void logBound(List<HeldVip> vips) {
        bindings.bound(vips, session.wanted());
    }

    @Override
    public void beforeRemovalIsLogged() {
        bindings.flush();
    }

    @Override
    public void keptChanged(Collection<HeldVip> kept) {
        countHeld();
    }

    @Override
    public void bound(AssignedVip vip) {
        parts.hooks().bound(vip);
        // The recorded outage must include the time that a provider takes.
        if (ready.of(vip).advertise() != Advertise.PROVIDER) {
            takeovers.bound(vip);
        }
    }

    @Override
    public void announced(AssignedVip vip) {
        takeovers.bound(vip);
        takeovers.announced(vip);
        connections.advertised(vip.grant());
        parts.hooks().isHere(vip.vip());
    }

    @Override
    public void refusedByKernel(IOException why) {
        if (why instanceof KernelRefusal refusal) {
            parts.metrics().netlinkError(refusal.errno());
        }
    }

    @Override
    public void cannotHold(AssignedVip vip, TransitionReason reason) {
        logCannotHold(vip, reason);
        if (reason == TransitionReason.BIND_FAILED) {
            rehearsal.soon();
        }
        giveBack(vip, reason);
    }

    private static void logCannotHold(AssignedVip vip, TransitionReason reason) {
        LOG.atWarn()
                .addKeyValue("vip", vip.vip())
                .addKeyValue("grant", vip.grant())
                .addKeyValue("reason", reason)
                .log("this node cannot hold the VIP: releasing it");
    }

    @Override
    public void cannotAdd(AssignedVip vip, List<InetAddress> ips) {
        segment.notBound(vip.grant(), ips);
    }

    @Override
    public void unbindFailed(HeldVip held, Exception cause) {
        owner.fault("cannot remove " + held.addresses() + " from " + held.interfaces(), cause);
    }

    @Override
    public void fenceFailed(Exception cause) {
        owner.fault("the kernel fence cannot be extended", cause);
    }

    /** Learns the definitions and the members from the newest state. This is the only way for both, on voters and spares. */
    public void learn() {
        ClusterState before = learned;
        ClusterState state = states.newest().state();
        if (!state.founded()) {
            return;
        }
        learned = state;
        subnets.learn(state);
        units.learn(state);
        abilities.cannotRunUnits(units.inabilities());
        if (state.members() != before.members()) {
            segment.membersAre(state.members().values());
        }
        if (state.vips() != before.vips()
                || state.members() != before.members()
                || !state.voters().equals(before.voters())
                || !state.level().equals(before.level())) {
            segment.learnClaims(state);
        }
        if (KnownVips.differ(before, state, parts.self())) {
            defined(KnownVips.of(state, parts.self()), state.lastDefinition());
        }
        abilities.disputed(name -> state.vip(name)
                .filter(vip -> vip.claimantList().contains(parts.self()))
                .isPresent());
        bindings.tick();
    }

    private void defined(KnownVips known, long upTo) {
        knownVips = Optional.of(known);
        ownVips = known.own();
        if (!parts.nodeDefault().isNone()) {
            ports.defined(known.all().values(), keeper.held());
        }
        boolean waited = ready.lacksDefinition();
        ready.defined(known.all());
        readyVips();
        parts.hooks().defined(known.all());
        advertiser.defined(List.copyOf(ownVips.values()), known.all());
        reportAdvertising();
        abilities.cannotFilter(inabilities(ports::inability));
        abilities.learn(known.selecting(), upTo);
        rehearsal.defined(ownVips);
        parts.metrics().healths(abilities.passing());
        keeper.rulesChanged();
        parts.fence().gates().cover(FenceCoverage.of(known.all()));
        connections.defined(known.all());
        translate(keeper.held());
        if (waited) {
            bringInLine();
        }
        announce();
    }

    /** Binds the VIPs that waited for their filter, and removes those whose filter has failed. */
    private void portsChanged() {
        keeper.letGo(
                keeper.held().stream()
                        .filter(held -> ports.hasFailed(held.ips()))
                        .map(held -> held.vip().grant())
                        .toList(),
                "the port filter could not be written");
        ready.outdate();
        abilities.cannotFilter(inabilities(ports::inability));
        bringInLine();
    }

    private void giveBack(AssignedVip vip, TransitionReason reason) {
        SessionLease lease = session.lease();
        if (lease != null && session.release(vip.grant())) {
            CompletableFuture<Void> proposed = new CompletableFuture<>();
            withdrawals = CompletableFuture.allOf(withdrawals, proposed);
            units.afterStop(
                    vip.grant(),
                    () -> advertiser.afterWithdrawal(vip.grant(), () -> {
                        SessionLease now = session.lease();
                        if (now != null && now.session().equals(lease.session())) {
                            releases.release(vip, lease.session(), reason);
                        }
                        proposed.complete(null);
                    }));
        }
    }

    @Override
    public void describe() {
        session.describe();
    }

    @Override
    public void refuse(AssignedVip vip) {
        giveBack(vip, TransitionReason.ADDRESS_CONFLICT);
    }

    @Override
    public void block(Set<InetAddress> ips) {
        parts.fence().gates().block(ips);
    }

    @Override
    public void noticed(ConflictKind kind) {
        parts.metrics().conflict(kind.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Sends the announcements that are due, but only with a valid lease: a process that was suspended may have lost its
     * VIPs.
     */
    @Override
    public void announce() {
        if (mayHold() || keeper.keeps()) {
            OptionalLong due = advertiser.tick();
            due.ifPresent(at ->
                    announcements.within(Duration.ofNanos(at - parts.loop().now())));
        }
    }

    @Override
    public boolean mayHold() {
        SessionLease lease = session.lease();
        return lease != null && lease.validAt(parts.loop().now());
    }

    @Override
    public boolean followsLog() {
        return !session.catchesUp() && !session.lagsAt(parts.loop().now());
    }

    /** Removes the VIPs when the lease expires. This timer is the fastest layer of the fence. */
    public void watchDeadline() {
        SessionLease lease = session.lease();
        FencePlan plan = parts.fence().plan();
        boolean longLease = plan.mayEndBefore(parts.timing().leaseDuration());
        if (longLease && lease != null) {
            keeper.outlast(lease);
        }
        long now = parts.loop().now();
        long remaining = lease == null ? 0 : lease.remainingAt(now);
        if (remaining == 0) {
            keeper.keep(bindable(), lease);
            observeLease();
            announce();
        }
        // A timer may fire late, so wake up once before the deadline and then wait for the remainder.
        Duration next = remaining == 0
                ? parts.timing().renewInterval()
                : Duration.ofNanos(Math.max(SHORTEST_WAIT.toNanos(), ClockSlew.within(remaining)));
        deadline.after(next);
        if (longLease) {
            deadline.within(plan.extendKeptEvery());
        }
    }

    public void observeLease() {
        leaseLog.observe(mayHold(), stopping);
        units.reconcile();
    }

    private void countHeld() {
        List<HeldVip> kept = keeper.kept();
        parts.metrics().keeps(kept.stream().map(h -> h.vip().vip()).toList());
        heldGauges.holding(
                kept.isEmpty()
                        ? keeper.held()
                        : keeper.held().stream().filter(h -> !kept.contains(h)).toList());
    }

    @Override
    public void tellLeader(String vip, Optional<Claimant> claimant) {
        messenger.tellLeader(vip, claimant);
    }

    @Override
    public void tellAnswer(Message.Sighted sighted) {
        messenger.tellAnswer(sighted);
    }

    @Override
    public void tellSegments(List<SegmentReach> segments) {
        messenger.tellSegments(segments);
    }

    @Override
    public void tellVoters(List<Stray> strays) {
        messenger.tellVoters(strays);
    }
}
