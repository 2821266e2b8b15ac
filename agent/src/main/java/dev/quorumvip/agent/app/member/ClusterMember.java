package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.linux.netlink.NetlinkException;
import dev.quorumvip.agent.model.ClockSlew;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.protocol.Message.GivenBack;
import dev.quorumvip.agent.model.protocol.Message.Inability;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.protocol.Message.Stray;
import dev.quorumvip.agent.model.protocol.Message.Timing;
import dev.quorumvip.agent.model.protocol.MessagePages;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import dev.quorumvip.agent.placement.FailureMemory;
import dev.quorumvip.agent.placement.LeaderController;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter.Defined;
import dev.quorumvip.agent.placement.eligibility.PeerEligibility;
import dev.quorumvip.agent.placement.health.CheckScheduler.VipChange;
import dev.quorumvip.agent.quorum.founding.JoinHandler;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.membership.PeerView;
import dev.quorumvip.agent.quorum.session.AnswerGaps;
import dev.quorumvip.agent.quorum.session.HoldingPages;
import dev.quorumvip.agent.quorum.session.LateRounds;
import dev.quorumvip.agent.quorum.session.ReleaseProposer;
import dev.quorumvip.agent.quorum.session.RenewalPace;
import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.quorum.session.TakeoverReport;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.serving.Advertiser;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.address.BoundAddress;
import dev.quorumvip.agent.serving.address.NetworkEvent;
import dev.quorumvip.agent.serving.holder.AddressKeeper;
import dev.quorumvip.agent.serving.holder.HolderListener;
import dev.quorumvip.agent.serving.layer2.Layer2Advertiser;
import dev.quorumvip.agent.serving.layer2.conflict.SegmentMonitor;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.LaggingMember;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent as a member of a cluster: ties session, voter, leader and holder together, and passes each datagram to the
 * class it concerns.
 */
public final class ClusterMember implements SessionClient.Events, HolderListener, SegmentMonitor.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    /**
     * After this many unanswered renewals, the consensus connects to a voter anew as soon as it answers again. The old
     * TCP connection has lost packets by then, and would wait longer before each new attempt (RFC 6298, section 5.5).
     */
    private static final int RECONNECT_AFTER = 3;

    /**
     * After this many unanswered renewals, VIPs are announced again. With the profiles' intervals that is twice the
     * lease, so another node may have held them in the meantime.
     */
    private static final int ANNOUNCE_AFTER = 10;

    /** Agents of the first release expect each renewal. */
    private static final FeatureLevel MAJORITY_RENEWALS = new FeatureLevel(2);

    private static final Duration SHORTEST_WAIT = Duration.ofMillis(1);

    private static final Duration COUNT_LEVEL = Duration.ofSeconds(1);

    /** Binding many VIPs causes many events. Those within this time are handled together. */
    private static final Duration LOOK_WITHIN = Duration.ofMillis(50);

    /** How long a node that stops goes on serving after it has said so. */
    private static final Duration ANNOUNCES_STOP = Duration.ofMillis(25);

    /** Events that the agent has to act on. */
    public interface Owner {
        long raftIncarnation();

        void voterSetLearned(VoterSet voters);

        /** The cluster has removed this node for good. */
        void removed();

        /**
         * The node that the cluster knows by this id is another one. The agent has to end, and must not be started
         * again.
         */
        void notThisNode(String why);

        /** An internal error. The agent has to remove all addresses and to end. */
        void fault(String what, Throwable cause);
    }

    private final NodeId self;
    private final UUID clusterId;
    private final AgentParts parts;
    private final Owner owner;
    private final AddressKeeper keeper;
    private final SessionClient session;
    private final LeaderController leader;
    private final ReleaseProposer releases;
    private final JoinHandler joins;
    private final EligibilityReporter abilities;
    private final Advertiser advertiser;
    private final SegmentMonitor segment;
    private final DefinitionsFeed definitions;
    private final DefinitionRules rules = new DefinitionRules();
    private final PeerEligibility peerAbilities = new PeerEligibility();
    private final TakeoverReport takeovers;
    private final HeldGauges heldGauges;
    private final RenewalPace renewals;
    private final LateRounds lateRounds;
    private final Alarm deadline;
    private final Alarm heartbeats;
    private final Alarm announcements;
    private final Alarm interfaces;
    private final PeerView peers = new PeerView();
    /**
     * Voters that have asked for the feature level. Agents of the first release never ask, and cannot read all newer
     * messages.
     */
    private final Set<NodeId> laterVoters = new HashSet<>();

    private final AnswerGaps answerGaps = new AnswerGaps();
    private final HoldingPages holdings = new HoldingPages();
    private ClusterState lastSeen = ClusterState.unfounded();
    private boolean stopping;
    private boolean givesBackAll;
    private boolean usable;
    private boolean leaseWasValid;
    private FeatureLevel levelKnown = FeatureLevel.FIRST;

    public ClusterMember(UUID clusterId, VoterSet voters, AgentParts parts, Owner owner) {
        this.self = parts.self();
        this.clusterId = clusterId;
        this.parts = parts;
        this.owner = owner;
        this.advertiser = new Layer2Advertiser(parts.announcer(), this::segment);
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
                rules,
                this);
        this.segment = new SegmentMonitor(
                self, parts.loop(), parts.addresses(), parts.links(), parts.announcer(), keeper, this);
        this.heldGauges = new HeldGauges(parts.metrics());
        this.releases = new ReleaseProposer(parts.loop(), parts.consensus(), this::tellOfReleases);
        this.takeovers = new TakeoverReport(parts.loop(), parts.consensus(), this::tellLeader);
        this.session = new SessionClient(
                self,
                clusterId,
                voters,
                parts.loop(),
                parts.outbox(),
                parts.consensus(),
                parts.journal(),
                parts.leaseVoter(),
                parts.timing().leaseDuration(),
                parts.fence().plan().promise(),
                this);
        this.renewals = new RenewalPace(parts.loop(), parts.timing().renewInterval(), this::renew);
        this.lateRounds = new LateRounds(parts.fence().plan().bindWindow());
        this.deadline = new Alarm(parts.loop(), this::watchDeadline);
        this.heartbeats = new Alarm(parts.loop(), this::paceHeartbeats);
        // As a signal: a timer that is always due again would keep renewals waiting.
        this.announcements = new Alarm(parts.loop(), parts.loop().signal(this::announce)::raise);
        this.interfaces = new Alarm(parts.loop(), this::interfacesChanged);
        this.abilities = new EligibilityReporter(
                parts.loop(), parts.timing(), parts.checks(), keeper::withoutInterface, this::tellAbilities);
        this.definitions = new DefinitionsFeed(
                self, parts.loop(), parts.consensus(), session::newestIndexHeard, this::defined, segment::membersAre);
        Duration lease = parts.timing().leaseDuration();
        this.leader = new LeaderController(
                self,
                parts.loop(),
                parts.wallClock(),
                parts.outbox(),
                parts.consensus(),
                parts.leaseVoter(),
                peers,
                peerAbilities,
                lease.multipliedBy(2),
                lease,
                parts.voterRules(),
                parts.downgradeWindow(),
                session::restarted);
        this.joins = new JoinHandler(
                clusterId,
                parts.loop(),
                parts.outbox(),
                parts.consensus(),
                session::voters,
                this::level,
                asked -> parts.leaseVoter()
                        .table()
                        .promisedUntil(asked, parts.loop().now()));
    }

    /** Begins the periodic work; from the loop's thread. */
    public void start() {
        usable = keeper.interfaceUsable();
        renewals.renew();
        parts.loop().every(COUNT_LEVEL, this::countLevel);
        definitions.start();
        leader.tick();
        watchDeadline();
        paceHeartbeats();
    }

    private void paceHeartbeats() {
        heartbeats.after(parts.consensus().paceHeartbeats());
    }

    /** A datagram of this cluster has arrived. */
    public void received(NodeId sender, ClusterAddress from, Message.InCluster message) {
        switch (message) {
            case Message.Renew renew
            when !renew.session().node().equals(sender) ->
                LOG.atWarn().addKeyValue("node", sender).log("a node tried to renew another's session");
            case Message.Renew renew -> {
                boolean eligibilityChanged =
                        peers.heard(renew, from, parts.loop().now());
                Optional<NodeId> leads = knownLeader();
                session.views()
                        .partAbout(
                                renew.session(),
                                peers.grantsOf(sender),
                                parts.consensus().applied(),
                                leads,
                                Optional.of(session.voters()))
                        .ifPresent(known -> parts.leaseVoter().renew(renew, known, reply -> send(from, reply)));
                leader.renewed(renew);
                if (eligibilityChanged) {
                    leader.eligibilityChanged(renew);
                }
                if (!leader.leading() && leads.equals(Optional.of(sender))) {
                    renewals.leaderRenewed();
                }
            }
            case Message.Ack ack -> {
                session.answered(sender, ack);
                leader.acknowledged(sender, ack);
                if (ack.known().member() == Message.MemberState.UNKNOWN) {
                    holdings.listAgain(); // a voter keeps only the reports of those that are members in its replica
                }
                if (session.allAcknowledged()) {
                    renewals.answered(leader.leading());
                    paceHeartbeats();
                }
            }
            case Message.Refusal refusal -> session.answered(sender, refusal);
            case Message.Notice notice -> session.learn(notice.known());
            case Message.Close close -> leader.askedToClose(sender, close, reply -> send(from, reply));
            case Message.CloseReply reply -> leader.closeAnswered(sender, reply);
            case Message.Released released -> leader.released(sender, released);
            case Message.Abilities said -> abilitiesHeard(sender, said);
            case Message.Timings timings
            when leader.leading() -> leader.timings().took(sender, timings);
            case Message.Timings late -> {}
            case Message.Conflict conflict -> leader.conflictSeen(sender, conflict);
            case Message.Strays strays ->
                peers.heard(sender, strays, parts.loop().now());
            case Message.Settle settle -> parts.leaseVoter().settle(settle, reply -> send(from, reply));
            case Message.SettleReply reply -> leader.settleAnswered(sender, reply);
            case Message.AskLevel ask -> {
                laterVoters.add(sender);
                levelTold(from, ask);
            }
            case Message.LevelReply reply -> {
                joins.levelAnswered(sender, reply.readable());
                leader.levelAnswered(sender, reply);
            }
            case Message.Beacon beacon -> session.learn(beacon.voters());
        }
    }

    /** A node asks to become a member. */
    public void knock(Message.Join join) {
        joins.handle(join);
    }

    /** The feature level in this node's replica, and the members that keep it from rising. */
    public FeatureLevelStatus featureLevel() {
        return leader.levels().status(parts.consensus().applied().state());
    }

    /** New log entries were applied, or the leader has changed. */
    public void consensusMoved() {
        Consensus.Applied applied = parts.consensus().applied();
        if (!lastSeen.founded()) {
            // The Raft peer has just started, most likely.
            session.retryOpening();
        }
        leader.observe(applied.state());
        applied.state()
                .member(self)
                .filter(me -> !me.address().equals(parts.address()))
                .ifPresent(me -> owner.notThisNode("--bind-cluster is " + parts.address()
                        + ", but the cluster knows this node at " + me.address()));
        List<Changed> changes = VipChanges.between(lastSeen, applied.state());
        // Other nodes are told first, because binding this node's own VIPs takes some time.
        if (leader.leading()) {
            notice(applied.state(), changes);
        }
        knowledgeAbout(self).ifPresent(session::learn);
        if (lastSeen.founded()) {
            countTransitions(changes);
        }
        lastSeen = applied.state();
        parts.metrics().settling(lastSeen.settling().isPresent());
        heldGauges.observe(changes);
        peers.retain(applied.state().members().keySet());
        peerAbilities.retain(applied.state().members().keySet());
        definitions.observe(applied.state());
        advertiser.observe(applied.state());
        leader.tick();
    }

    /** A VIP's health on this node has changed. */
    public void healthChanged(VipChange change) {
        LOG.atInfo()
                .addKeyValue("vip", change.vip())
                .addKeyValue("from", change.before())
                .addKeyValue("to", change.after())
                .addKeyValue("reason", change.reason())
                .log("this node's health for the VIP changed");
        abilities.healthChanged(change.vip(), change.after());
        parts.metrics().healths(abilities.passing());
    }

    /** An interface or an address has changed. */
    public void observe(NetworkEvent event) {
        if (event instanceof NetworkEvent.AddressAdded(BoundAddress address) && keeper.holds(address.place())) {
            return; // an extended lifetime, on a kernel that does not say whose the address is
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
                                    : "the interface cannot be used: no VIP can be held here");
            session.renew();
        }
    }

    /** Removes all VIPs from this node and gives them back to the cluster. Completes when that is in the log. */
    public CompletableFuture<Void> stop() {
        stopping = true;
        session.stop();
        SessionLease lease = session.lease();
        // This renewal says that the node is stopping: it gets no new VIPs, and the leader prepares the log. The node
        // serves clients meanwhile.
        session.renew();
        CompletableFuture<Void> announced = new CompletableFuture<>();
        parts.loop().after(keeper.held().isEmpty() ? Duration.ZERO : ANNOUNCES_STOP, () -> announced.complete(null));
        return announced.thenCompose(done -> giveBackAll(lease));
    }

    private CompletableFuture<Void> giveBackAll(@Nullable SessionLease lease) {
        givesBackAll = true;
        keeper.letGoAll("this agent is stopping");
        if (lease != null) {
            session.book().all().forEach(vip -> giveBack(vip, TransitionReason.NODE_STOPPING));
        }
        parts.hooks().stop();
        return releases.allDone().thenCompose(released -> leader.handOver());
    }

    public SessionClient session() {
        return session;
    }

    PeerEligibility peerAbilities() {
        return peerAbilities;
    }

    FailureMemory failures() {
        return leader.failures();
    }

    /** The wall-clock time, for display only. */
    Instant wallNow() {
        return Instant.ofEpochMilli(parts.wallClock().millis());
    }

    public SegmentMonitor segment() {
        return segment;
    }

    PeerView peers() {
        return peers;
    }

    /** If this node leads: has all nodes run the code of a handover without moving a VIP. */
    public void rehearse() {
        leader.rehearse();
    }

    public boolean interfaceUsable() {
        return usable;
    }

    /** The VIP that this node has bound under this grant. */
    public Optional<HeldVip> held(GrantNumber grant) {
        return keeper.held(grant);
    }

    /** How many VIPs this node has bound. */
    public int holding() {
        return keeper.held().size();
    }

    /** The VIPs that are held without a lease, because their definition asks for it. */
    public List<HeldVip> kept() {
        return keeper.kept();
    }

    /** Warnings, in sentences, about VIPs whose replies leave by another way than they should. */
    public List<String> answersAstray() {
        return keeper.answersAstray();
    }

    // What the session asks and tells.

    @Override
    public SessionClient.NodeReport report(long round) {
        return new SessionClient.NodeReport(
                usable && !stopping && !lateRounds.lasting(),
                owner.raftIncarnation(),
                holdings.next(round, level(), parts.loop().now()));
    }

    @Override
    public Command.DescribeMember description() {
        return new Command.DescribeMember(self, parts.labels(), segment.ownMacs());
    }

    @Override
    public void renewing(Message.Renew renew) {
        peers.heard(renew, parts.address(), parts.loop().now());
    }

    @Override
    public void sessionChanged() {
        keeper.letGoAll("the session is over");
        segment.clear();
        releases.forgetAll();
        abilities.sessionOpened();
        segment.sessionOpened();
        takeovers.clear();
    }

    @Override
    public void bringInLine() {
        List<AssignedVip> revoked = session.book().revoked();
        if (!revoked.isEmpty()) {
            keeper.letGo(revoked.stream().map(AssignedVip::grant).toList(), "the cluster asks for it back");
            revoked.forEach(vip -> giveBack(vip, TransitionReason.VIP_CHANGED));
        }
        if (givesBackAll) {
            session.book().all().forEach(vip -> giveBack(vip, TransitionReason.NODE_STOPPING));
        }
        List<AssignedVip> wanted = session.wanted();
        takeovers.learned(wanted);
        boolean roundTooOld = keeper.keep(advertiser.advertisable(wanted), session.lease());
        if (lateRounds.lasting()) {
            giveBackUnbound(wanted);
        } else if (roundTooOld) {
            session.renewUnlessJustDone();
        }
        observeLease();
        announce();
    }

    /** A paused VIP stays, because no node would get it again. */
    private void giveBackUnbound(List<AssignedVip> wanted) {
        for (AssignedVip vip : wanted) {
            if (held(vip.grant()).isEmpty()
                    && rules.of(vip.vip()).filter(VipDefinition::paused).isEmpty()) {
                giveBack(vip, TransitionReason.BIND_FAILED);
            }
        }
    }

    @Override
    public void confirmed(Duration roundTrip, Duration marginLeft) {
        lateRounds.confirmed(roundTrip, parts.loop().now());
        parts.metrics().renewalAcknowledged(roundTrip);
        parts.metrics().leaseExtended(marginLeft);
        if (marginLeft.isZero()) {
            observeLease(false); // the ack may have overtaken the deadline's timer
        }
        watchDeadline();
    }

    @Override
    public void refused(RefusalReason reason) {
        parts.metrics().renewalRefused(reason.name().toLowerCase(Locale.ROOT));
    }

    @Override
    public void outlived() {
        owner.notThisNode(
                "this node has opened newer sessions than its data directory knows of: that was put back to an"
                        + " earlier state, and has forgotten what the node promised since");
    }

    @Override
    public void voterSetLearned(VoterSet voters) {
        holdings.listAgain();
        owner.voterSetLearned(voters);
    }

    @Override
    public void removedFromCluster() {
        keeper.letGoAll("this node was removed from the cluster");
        owner.removed();
    }

    // What the holder's side tells.

    @Override
    public void boundChanged(Collection<HeldVip> held) {
        holdings.hold(held.stream().map(ClusterStatusReport::holding).toList());
        parts.journal().bound(held);
        advertiser.holds(held);
        if (abilities.holds(held.stream().map(each -> each.vip().vip()).collect(Collectors.toUnmodifiableSet()))) {
            parts.metrics().healths(abilities.passing());
        }
        parts.sourceNat().translate(rules.egress(held));
        countHeld();
    }

    @Override
    public void keptChanged(Collection<HeldVip> kept) {
        countHeld();
    }

    @Override
    public void bound(AssignedVip vip) {
        takeovers.bound(vip);
    }

    @Override
    public void announced(AssignedVip vip) {
        takeovers.announced(vip);
        parts.hooks().isHere(vip.vip(), rules.of(vip.vip()));
    }

    @Override
    public void refusedByKernel(IOException why) {
        if (why instanceof NetlinkException refusal) {
            parts.metrics().netlinkError(refusal.errno());
        }
    }

    @Override
    public void cannotHold(AssignedVip vip, TransitionReason reason) {
        LOG.atWarn()
                .addKeyValue("vip", vip.vip())
                .addKeyValue("grant", vip.grant())
                .addKeyValue("reason", reason)
                .log("this node cannot hold the VIP: releasing it");
        giveBack(vip, reason);
    }

    @Override
    public void unbindFailed(HeldVip held, Exception cause) {
        owner.fault("cannot take " + held.addresses() + " off " + held.link().name(), cause);
    }

    @Override
    public void fenceFailed(Exception cause) {
        owner.fault("the kernel fence cannot be extended", cause);
    }

    private void defined(SortedMap<String, Defined> known, SortedMap<String, VipDefinition> all, long upTo) {
        rules.learn(known);
        advertiser.defined(known.values().stream().map(Defined::definition).toList(), all);
        abilities.learn(known, upTo);
        parts.metrics().healths(abilities.passing());
        keeper.rulesChanged();
        parts.ports().limit(DefinitionRules.openPorts(all.values()));
        parts.sourceNat().translate(rules.egress(keeper.held()));
        announce();
    }

    private void giveBack(AssignedVip vip, TransitionReason reason) {
        SessionLease lease = session.lease();
        if (lease != null && session.release(vip.grant())) {
            releases.release(vip, lease.session(), reason);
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
    public void tellLeader(String vip, Optional<Claimant> claimant) {
        inSession(open -> toLeader(new Message.Conflict(clusterId, open, vip, claimant)));
    }

    @Override
    public void tellVoters(List<Stray> strays) {
        inSession(open -> MessagePages.strays(clusterId, open, strays)
                .forEach(said -> toVoters(said, voter -> voter.equals(self) || laterVoters.contains(voter))));
    }

    @Override
    public void noticed(ConflictKind kind) {
        parts.metrics().conflict(kind.name().toLowerCase(Locale.ROOT));
    }

    private boolean tellOfReleases(List<Command.Release> releases) {
        List<GivenBack> grants = releases.stream()
                .map(release -> new GivenBack(release.vip(), release.grant(), release.reason()))
                .toList();
        MessagePages.released(clusterId, releases.getFirst().session(), grants).forEach(this::toLeader);
        return leader.leading() || leaderAddress().isPresent();
    }

    private void tellAbilities(long sequence, long upTo, List<Inability> inabilities) {
        inSession(open -> MessagePages.abilities(clusterId, open, sequence, upTo, inabilities)
                .forEach(said -> toVoters(said, voter -> true)));
    }

    /** Says something about this node's session, if it has one. */
    private void inSession(Consumer<SessionId> say) {
        SessionLease lease = session.lease();
        if (lease != null) {
            say.accept(lease.session());
        }
    }

    private void toVoters(Message.InCluster message, Predicate<NodeId> which) {
        session.voters().members().forEach((voter, address) -> {
            if (voter.equals(self)) {
                received(self, parts.address(), message);
            } else if (which.test(voter)) {
                send(address, message);
            }
        });
    }

    private void abilitiesHeard(NodeId sender, Message.Abilities said) {
        if (said.session().node().equals(sender)
                && peerAbilities.heard(said, parts.loop().now())
                && leader.leading()) {
            leader.tick();
        }
    }

    private void tellLeader(List<Timing> page) {
        inSession(open -> toLeader(new Message.Timings(clusterId, open, page)));
    }

    /** Sends a message to the leader, which may be this node. Without a known leader it is dropped. */
    private void toLeader(Message.InCluster message) {
        if (leader.leading()) {
            received(self, parts.address(), message);
        } else {
            leaderAddress().ifPresent(address -> send(address, message));
        }
    }

    private Optional<ClusterAddress> leaderAddress() {
        return knownLeader()
                .flatMap(
                        leader -> Optional.ofNullable(session.voters().members().get(leader)));
    }

    private void renew(boolean calm) {
        session.tick(calm && level().covers(MAJORITY_RENEWALS) ? knownLeader() : Optional.empty());
        observeLease();
        if (session.cutOff()) {
            leader.cutOff();
        }
        if (!session.leftVotersOut()) {
            observeVoters();
        }
        parts.hooks().look(abilities::isHeld, vip -> !usable || abilities.isUnable(vip), rules::of);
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
    private void watchDeadline() {
        SessionLease lease = session.lease();
        long now = parts.loop().now();
        long remaining = lease == null ? 0 : lease.remainingAt(now);
        if (remaining == 0) {
            keeper.keep(advertiser.advertisable(session.wanted()), lease);
            observeLease();
            announce();
        }
        // A wait may end late. So the thread wakes up once before the deadline, and then waits for the rest.
        Duration next = remaining == 0
                ? parts.timing().renewInterval()
                : Duration.ofNanos(Math.max(SHORTEST_WAIT.toNanos(), ClockSlew.within(remaining)));
        deadline.after(next);
    }

    private void observeLease() {
        observeLease(mayHold());
    }

    private void observeLease(boolean valid) {
        if (valid != leaseWasValid) {
            leaseWasValid = valid;
            parts.metrics().leaseValid(valid);
            if (valid) {
                LOG.atInfo()
                        .addKeyValue("epoch", session.epoch())
                        .log("the lease is good: a majority of voters answers");
            } else if (!stopping) {
                parts.metrics().leaseExpired();
                LOG.atWarn()
                        .addKeyValue("epoch", session.epoch())
                        .log("the lease has expired: no majority of voters answered in time");
            }
        }
        parts.metrics().quorum(valid);
    }

    /** Looks for voters that answer again after a pause, as they do when a network partition has ended. */
    private void observeVoters() {
        Map<NodeId, Integer> gaps = answerGaps.look(session.voters().members().keySet(), session::lastAnswerFrom);
        if (gaps.isEmpty()) {
            return;
        }
        holdings.listAgain();
        gaps.forEach((voter, unanswered) -> {
            if (unanswered >= RECONNECT_AFTER) {
                parts.consensus().reachableAgain(voter);
            }
        });
        if (gaps.values().stream().anyMatch(unanswered -> unanswered >= ANNOUNCE_AFTER)) {
            // Another node may have announced the VIPs in the meantime.
            keeper.announceAgain();
            announce();
        }
    }

    /**
     * Counts each move that has just reached the log, and measures the outage of each whose timing has. Every node does
     * so.
     */
    private void countTransitions(List<Changed> changes) {
        for (Changed vip : changes) {
            long before = vip.before().map(Vip::transitions).orElse(0L);
            long now = vip.after().map(Vip::transitions).orElse(0L);
            Optional<Transition> former = vip.before().flatMap(Vip::lastTransition);
            vip.after().flatMap(Vip::lastTransition).ifPresent(last -> {
                String reason = last.reason().name().toLowerCase(Locale.ROOT);
                if (now > before) {
                    parts.metrics().transition(vip.name(), reason);
                }
                boolean known =
                        now == before && former.flatMap(Transition::timing).isPresent();
                last.timing()
                        .filter(taken -> !known)
                        .map(taken -> Duration.ofMillis(taken.outageMillis()))
                        .ifPresent(outage -> parts.metrics().outage(vip.name(), reason, outage));
            });
        }
    }

    private void levelTold(ClusterAddress from, Message.AskLevel ask) {
        raise(ask.level());
        send(
                from,
                new Message.LevelReply(
                        clusterId, session.epoch(), ask.level(), FeatureLevel.NEWEST, session.restarted()));
    }

    /**
     * The feature level that every member supports, as far as this node knows. Datagrams may use it. It never falls, though the
     * log here is empty again when this node stops being a voter.
     */
    public FeatureLevel level() {
        raise(parts.consensus().applied().state().level());
        return levelKnown;
    }

    private void raise(FeatureLevel level) {
        if (level.covers(levelKnown)) {
            levelKnown = level;
        }
    }

    /**
     * Updates the metrics of the feature level. Only voters know which members keep it down; others hear of few
     * members.
     */
    private void countLevel() {
        boolean voter = parts.consensus().applied().state().isVoter(self);
        List<LaggingMember> lagging = voter ? featureLevel().keptDownBy() : List.of();
        parts.metrics()
                .featureLevel(
                        level().value(),
                        lagging.stream().map(LaggingMember::name).toList());
    }

    private void countHeld() {
        List<HeldVip> kept = keeper.kept();
        parts.metrics().keeps(kept.stream().map(h -> h.vip().vip()).toList());
        heldGauges.holding(
                kept.isEmpty()
                        ? keeper.held()
                        : keeper.held().stream().filter(h -> !kept.contains(h)).toList());
    }

    /** Tells new holders at once, so that they need not wait until their own replica has the committed entry. */
    private void notice(ClusterState state, List<Changed> changes) {
        Map<SessionId, List<AssignedVip>> news = new TreeMap<>(Comparator.comparing(SessionId::node));
        for (Changed vip : changes) {
            vip.newAssignment()
                    .ifPresent(assignment -> news.computeIfAbsent(assignment.session(), open -> new ArrayList<>())
                            .add(AssignedVip.of(vip.after().orElseThrow(), assignment)));
        }
        news.forEach((open, assigned) -> state.member(open.node())
                .filter(member -> !member.id().equals(self))
                .ifPresent(member -> {
                    knowledgeAbout(member.id())
                            .ifPresent(known -> MessagePages.all(known, assigned)
                                    .forEach(page -> send(member.address(), new Message.Notice(clusterId, page))));
                    leader.timings().told(open);
                }));
    }

    private Optional<Message.Knowledge> knowledgeAbout(NodeId node) {
        return session.views().about(node, parts.consensus().applied(), knownLeader(), Optional.of(session.voters()));
    }

    /** Who leads, as this node knows it. If it leads no more, it does not say that it does. */
    private Optional<NodeId> knownLeader() {
        NodeId seen = parts.consensus().leadership().leader();
        return seen != null ? Optional.of(seen) : session.leader().filter(leader -> !leader.equals(self));
    }

    private void send(ClusterAddress to, Message message) {
        parts.outbox().send(to, message);
    }
}
