package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.VipChanges;
import dev.quorumvip.agent.model.state.VipChanges.Changed;
import dev.quorumvip.agent.placement.Eligibility;
import dev.quorumvip.agent.quorum.founding.JoinHandler;
import dev.quorumvip.agent.quorum.lifecycle.RunningMember;
import dev.quorumvip.agent.quorum.membership.Departure;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.quorum.proof.DiskRehearsal;
import dev.quorumvip.agent.quorum.proof.RoundTrips;
import dev.quorumvip.agent.quorum.reach.PortWatch;
import dev.quorumvip.agent.quorum.session.AnswerGaps;
import dev.quorumvip.agent.quorum.session.RenewalPace;
import dev.quorumvip.agent.quorum.session.SessionClient;
import dev.quorumvip.agent.quorum.spare.StateCopy;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.LeaseWork;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.metrics.TransitionMetrics;
import dev.quorumvip.agent.serving.HeldVip;
import dev.quorumvip.agent.serving.layer2.conflict.SegmentMonitor;
import dev.quorumvip.agent.serving.local.LocalHolder;
import dev.quorumvip.agent.status.MemberFacts;
import dev.quorumvip.agent.status.ViewQueries;
import dev.quorumvip.agent.status.catalogue.ToleranceText;
import dev.quorumvip.api.FailureTolerance;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.Finding;
import dev.quorumvip.api.LaggingMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent as a cluster member. Connects the session, voter, leader and holder, and dispatches datagrams to them. */
public final class ClusterMember implements RunningMember, MemberFacts, SessionClient.Events {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMember.class);

    /**
     * After this many unanswered renewals, Raft reconnects to a voter as soon as the voter answers again. The old TCP connection
     * has lost packets by then, and is in retransmission backoff (RFC 6298, section 5.5).
     */
    private static final int RECONNECT_AFTER = 3;

    /**
     * After this many unanswered renewals, VIPs are announced again. With the profiles' intervals that is twice the
     * lease, so another node may have held them in the meantime.
     */
    private static final int ANNOUNCE_AFTER = 10;

    /** How long a stopping agent waits for its releases to commit. */
    private static final Duration HAND_BACK = Duration.ofSeconds(2);

    /** With slow disks it also waits for this many syncs, because a leadership transfer may be under way. */
    private static final int HAND_BACK_SYNCS = 6;

    private static final Duration COUNT_LEVEL = Duration.ofSeconds(1);

    private final NodeId self;
    private final UUID clusterId;
    private final AgentParts parts;
    private final Owner owner;
    private final SessionClient session;
    private final LeaderController leader;
    private final MemberMessenger messenger;
    private final LocalHolder holder;
    private final StandInDuties standIn;
    private final JoinHandler joins;
    private final Departure departure;
    private final StateCopy states;
    private Consumer<Consensus.Applied> copies = copy -> {};

    private final RenewalPace renewals;
    private final Alarm heartbeats;
    private final NodeTable peers;
    private final AnswerGaps answerGaps = new AnswerGaps();
    private final RoundTrips roundTrips = new RoundTrips();
    private final OwnProof proof;
    private Optional<PortWatch> ports = Optional.empty();

    private ClusterState lastSeen = ClusterState.unfounded();
    private FeatureLevel levelKnown = FeatureLevel.BASE;

    ClusterMember(UUID clusterId, VoterSet voters, AgentParts parts, DiskRehearsal disk, Owner owner) {
        this.self = parts.self();
        this.clusterId = clusterId;
        this.parts = parts;
        this.owner = owner;
        this.proof = new OwnProof(parts, disk, roundTrips);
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
        this.renewals = new RenewalPace(parts.loop(), parts.timing().renewInterval(), calm -> duties().renew(calm));
        this.heartbeats = new Alarm(parts.loop(), (LeaseWork) this::paceHeartbeats);
        Duration lease = parts.timing().leaseDuration();
        this.peers = new NodeTable(lease);
        this.leader = new LeaderController(
                self,
                parts.loop(),
                parts.wallClock(),
                parts.outbox(),
                parts.consensus(),
                parts.leaseVoter(),
                peers,
                lease.multipliedBy(2),
                lease,
                parts.voterRules(),
                parts.downgradeWindow(),
                session.views()::wasServed);
        this.departure = new Departure(
                self,
                clusterId,
                parts.loop(),
                parts.outbox(),
                parts.consensus(),
                leader.membership(),
                parts.fence().plan().promise());
        this.messenger = new MemberMessenger(
                clusterId, parts, session, leader, message -> received(self, parts.address(), message));
        this.states = new StateCopy(
                parts.loop(),
                parts.consensus(),
                session::newestIndexHeard,
                new ViewQueries(self, clusterId, parts.labels(), parts.consensus()),
                this::copied);
        this.holder = new LocalHolder(parts, session, messenger, states, owner);
        this.standIn = new StandInDuties(parts.loop(), lease, session, leader, holder, new LoopDuties());
        this.joins = new JoinHandler(
                clusterId,
                parts.loop(),
                parts.outbox(),
                parts.consensus(),
                session::voters,
                this::memberAddresses,
                this::level,
                asked -> parts.leaseVoter()
                        .table()
                        .promisedUntil(asked, parts.loop().now()));
    }

    /** Starts the periodic tasks. Must be called on the loop. */
    @Override
    public void start() {
        holder.start();
        parts.leaseVoter().expect(parts.fence().plan().promise());
        renewals.renew();
        parts.loop().every(COUNT_LEVEL, () -> {
            countLevel();
            proof.of(session.voters(), holder).ifPresent(own -> {
                messenger.tellProof(own);
                parts.metrics().proof(own);
            });
            parts.metrics().failureTolerance(failureTolerance().map(FailureTolerance::failures));
        });
        states.start();
        leader.tick();
        holder.watchDeadline();
        paceHeartbeats();
    }

    /** Starts resetting connections when VIPs move, and testing the other members' ports. Must be called on the loop. */
    void watch(Host.Tcp tcp, BooleanSupplier raftRuns) {
        holder.connections().start(clusterId, tcp.connections());
        PortWatch.Connector connector = tcp.connector();
        PortWatch watch = new PortWatch(
                self,
                parts.address(),
                clusterId,
                parts.loop(),
                parts.outbox(),
                connector,
                new TestedLinks(parts, this, messenger, raftRuns));
        ports = Optional.of(watch);
        leader.membership().use(watch);
        leader.timings()
                .use(
                        connector,
                        parts.fence()
                                .plan()
                                .promise()
                                .minus(parts.fence().plan().lifetime()));
        watch.start();
    }

    @Override
    public Optional<PortWatch> ports() {
        return ports;
    }

    @Override
    public List<Diagnostic> blockedJoins() {
        return joins.blocked();
    }

    private void paceHeartbeats() {
        heartbeats.after(parts.consensus().paceHeartbeats());
    }

    /** Dispatches a datagram from this cluster. */
    @Override
    public void received(NodeId sender, ClusterAddress from, Message.InCluster message) {
        switch (message) {
            case Message.Renew renew
            when !renew.session().node().equals(sender) ->
                LOG.atWarn().addKeyValue("node", sender).log("a node tried to renew another node's session");
            case Message.Renew renew -> {
                boolean changed = peers.heard(renew, from, parts.loop().now());
                session.views().heard(renew);
                Optional<NodeId> leads = messenger.knownLeader();
                session.views()
                        .partAbout(
                                renew.session(),
                                peers.grantsOf(sender),
                                parts.consensus().applied(),
                                leads,
                                Optional.of(session.voters()))
                        .ifPresent(
                                known -> parts.leaseVoter().renew(renew, known, reply -> messenger.send(from, reply)));
                leader.renewed(renew);
                ports.ifPresent(watch -> watch.renewed(sender));
                if (changed && session.voters().contains(sender)) {
                    messenger.reporter().repeat(); // it may have restarted
                }
                if (changed) {
                    leader.eligibilityChanged(renew);
                }
                if (!leader.leading() && leads.equals(Optional.of(sender))) {
                    renewals.leaderRenewed();
                }
            }
            case Message.Ack ack -> {
                roundTrips.acknowledged(sender, ack, parts.loop().now());
                session.answered(sender, ack);
                leader.acknowledged(sender, ack);
                Consensus log = parts.consensus();
                peers.acknowledged(
                        sender,
                        ack.known().appliedIndex(),
                        log.applied().index(),
                        log.slowestSync(),
                        parts.loop().now());
                if (ack.known().member() == Message.MemberState.UNKNOWN) {
                    holder.listAgain(); // the voter is new, or has restarted
                }
                if (session.allAcknowledged()) {
                    renewals.answered(leader.leading());
                    paceHeartbeats();
                }
            }
            case Message.Refusal refusal -> session.answered(sender, refusal);
            case Message.Notice notice -> session.learn(notice.known());
            case Message.Close close -> leader.askedToClose(sender, close, reply -> messenger.send(from, reply));
            case Message.CloseReply reply -> leader.closeAnswered(sender, reply);
            case Message.Released released -> leader.released(sender, released);
            case Message.SessionReport report -> {
                if (report.session().node().equals(sender)
                        && peers.heard(report, parts.loop().now())
                        && leader.leading()) {
                    leader.tick();
                }
            }
            case Message.Timings timings -> leader.timings().took(sender, timings);
            case Message.Downtimes said -> leader.timings().wereDown(sender, said);
            case Message.Conflict conflict -> leader.conflictSeen(sender, conflict);
            case Message.Sighted sighted -> leader.sighted(sender, sighted);
            case Message.Trial trial -> receivedTrial(from, trial);
            case Message.Settle settle -> parts.leaseVoter().settle(settle, reply -> messenger.send(from, reply));
            case Message.SettleReply reply -> leader.settleAnswered(sender, reply);
            case Message.SettleNotice notice -> leader.settleAnnounced(sender, notice);
            case Message.Stopping stopping -> departure.asked(sender, from, stopping);
            case Message.StoppingReply reply -> departure.answered(sender, reply);
            case Message.Probe probe -> ports.ifPresent(watch -> watch.probed(probe));
            case Message.ProbeReply reply -> ports.ifPresent(watch -> watch.answered(sender, reply));
            case Message.Unreachable report ->
                peers.heard(sender, report, parts.loop().now());
            case Message.AboutClients about -> receivedAboutClients(sender, from, about);
            case Message.AskLevel ask -> levelTold(from, ask);
            case Message.LevelReply reply -> {
                joins.levelAnswered(sender, reply.readable());
                leader.levelAnswered(sender, reply);
            }
            case Message.Beacon beacon -> session.learn(beacon.voters());
        }
    }

    private void receivedTrial(ClusterAddress from, Message.Trial trial) {
        holder.trials().received(from, trial);
    }

    private void receivedAboutClients(NodeId sender, ClusterAddress from, Message.AboutClients about) {
        holder.connections().received(sender, from, about.body());
    }

    /** Sets the listener for each state that this node copies from the leader. */
    public void onCopy(Consumer<Consensus.Applied> listener) {
        copies = listener;
    }

    /** The other members; empty unless this node has a valid lease and knows the cluster's state. */
    public Optional<List<Member>> otherMembers() {
        ClusterState state = states.newest().state();
        return session().confirmedAt(parts.loop().now())
                        && state.member(parts.self()).isPresent()
                ? Optional.of(state.members().values().stream()
                        .filter(member -> !member.id().equals(parts.self()))
                        .toList())
                : Optional.empty();
    }

    private void copied(Consensus.Applied copy) {
        copies.accept(copy);
        holder.learn();
    }

    private Map<NodeId, ClusterAddress> memberAddresses() {
        return states.newest().state().members().values().stream()
                .collect(Collectors.toMap(Member::id, Member::address));
    }

    @Override
    public ClusterState newestState() {
        return states.newest().state();
    }

    @Override
    public void knock(Message.Join join) {
        joins.handle(join);
    }

    @Override
    public FeatureLevelStatus featureLevel() {
        return leader.levels().status(parts.consensus().applied().state());
    }

    @Override
    public Optional<FailureTolerance> failureTolerance() {
        ClusterState state = parts.consensus().applied().state();
        long now = parts.loop().now();
        return state.founded() && (state.isVoter(self) || leader.leading()) && session.confirmedAt(now)
                ? Optional.of(ToleranceText.of(leader.membership().failureTolerance(state, now)))
                : Optional.empty();
    }

    /** Called when log entries have been applied or the leader has changed. */
    @Override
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
        // Other nodes are notified first, because binding this node's own VIPs takes some time.
        if (leader.leading()) {
            messenger.notice(applied.state(), changes);
        }
        holder.learn();
        messenger.knowledgeAbout(self).ifPresent(session::learn);
        if (lastSeen.founded()) {
            TransitionMetrics.count(changes, parts.metrics());
        }
        lastSeen = applied.state();
        parts.metrics().settling(lastSeen.settling().isPresent());
        holder.observe(changes);
        peers.observe(applied.state());
        holder.observe(applied.state());
        leader.tick();
    }

    /** Releases all VIPs of this node, waits while the cluster needs its vote, and then transfers leadership if it leads. */
    @Override
    public CompletableFuture<Void> stop() {
        CompletableFuture<Void> released = holder.stop();
        Duration handBack = HAND_BACK
                .plus(parts.consensus().slowestSync().multipliedBy(HAND_BACK_SYNCS))
                .plus(holder.units().longestStop());
        parts.loop().after(handBack, () -> released.completeExceptionally(new TimeoutException()));
        CompletableFuture<Void> mayExit = departure.begin(session.epoch(), session.voters());
        return CompletableFuture.allOf(
                holder.connections().stopAfter(released),
                CompletableFuture.allOf(released, mayExit).thenCompose(done -> leader.handOver()));
    }

    @Override
    public boolean isDispensable() {
        return departure.isDispensable();
    }

    @Override
    public LocalHolder holder() {
        return holder;
    }

    @Override
    public SessionClient session() {
        return session;
    }

    @Override
    public void tellFindings(List<Finding> own) {
        messenger.tellFindings(own);
    }

    @Override
    public Eligibility eligibility(ClusterState state, Duration heardSpan, long now) {
        return leader.eligibility(state, heardSpan, now);
    }

    @Override
    public Instant wallNow() {
        return Instant.ofEpochMilli(parts.wallClock().millis());
    }

    @Override
    public SegmentMonitor segment() {
        return holder.segment();
    }

    @Override
    public NodeTable peers() {
        return peers;
    }

    @Override
    public Optional<HeldVip> held(GrantNumber grant) {
        return holder.advertised(grant);
    }

    // Callbacks from the session. The stand-in runs them too.

    @Override
    public SessionClient.NodeReport report(long round) {
        return duties().report(round);
    }

    @Override
    public Command.DescribeMember description() {
        return new Command.DescribeMember(
                self, new TreeMap<>(parts.labels()), segment().ownMacs());
    }

    @Override
    public void renewing(Message.Renew renew) {
        roundTrips.sent(renew, parts.loop().now());
        peers.heard(renew, parts.address(), parts.loop().now());
        messenger.reporter().renewing(renew.session().epoch());
        session.views().heard(renew);
    }

    @Override
    public void sessionChanged() {
        duties().sessionChanged();
    }

    @Override
    public void bringInLine() {
        duties().bringInLine();
    }

    @Override
    public void confirmed(Duration roundTrip, Duration marginLeft) {
        duties().confirmed(roundTrip, marginLeft);
    }

    @Override
    public void refused(RefusalReason reason) {
        parts.metrics().renewalRefused(reason.name().toLowerCase(Locale.ROOT));
    }

    @Override
    public void outlived() {
        session.voters().members().values().stream()
                .filter(voter -> !voter.equals(parts.address()))
                .findFirst()
                .ifPresentOrElse(
                        owner::rolledBack,
                        () -> owner.notThisNode(
                                "some files in the data directory were restored to an earlier state, so using it is unsafe"));
    }

    @Override
    public void voterSetLearned(VoterSet voters) {
        holder.listAgain();
        owner.voterSetLearned(voters);
    }

    @Override
    public void removedFromCluster() {
        duties().removedFromCluster();
    }

    private LeaseDuties duties() {
        return standIn.ofCurrentThread();
    }

    /** Runs only on the event loop, so it may use the whole holder. */
    private final class LoopDuties implements LeaseDuties {
        @Override
        public void renew(boolean calm) {
            session.tick(calm ? messenger.knownLeader() : Optional.empty());
            holder.observeLease();
            if (session.cutOff()) {
                leader.cutOff();
            }
            if (!session.leftVotersOut()) {
                observeVoters();
            }
            holder.updateHooks();
            holder.bindings().tick();
        }

        @Override
        public SessionClient.NodeReport report(long round) {
            return holder.report(round);
        }

        @Override
        public void confirmed(Duration roundTrip, Duration marginLeft) {
            holder.confirmed(roundTrip, marginLeft);
            holder.watchDeadline();
        }

        @Override
        public void bringInLine() {
            holder.bringInLine();
        }

        @Override
        public void sessionChanged() {
            holder.sessionChanged();
        }

        @Override
        public void removedFromCluster() {
            holder.keeper().letGoAll("this node was removed from the cluster");
            owner.removed();
        }
    }

    /** Detects voters that answer again after a gap, for example when a network partition heals. */
    private void observeVoters() {
        Map<NodeId, Integer> gaps = answerGaps.look(session.voters().members().keySet(), session::lastAnswerFrom);
        if (gaps.isEmpty()) {
            return;
        }
        holder.listAgain();
        gaps.forEach((voter, unanswered) -> {
            if (unanswered >= RECONNECT_AFTER) {
                parts.consensus().reachableAgain(voter);
            }
        });
        if (gaps.values().stream().anyMatch(unanswered -> unanswered >= ANNOUNCE_AFTER)) {
            // Another node may have announced the VIPs in the meantime.
            holder.keeper().announceAgain();
            holder.announce();
        }
    }

    private void levelTold(ClusterAddress from, Message.AskLevel ask) {
        raise(ask.level());
        messenger.send(
                from,
                new Message.LevelReply(
                        clusterId, session.epoch(), ask.level(), FeatureLevel.NEWEST, session.restarted()));
    }

    /**
     * The feature level that every member supports, as far as this node knows. Datagrams may use it. The level never decreases,
     * even though the local log is cleared when this node stops being a voter.
     */
    @Override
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
     * Updates the feature level metrics. Only voters know which members hold the level back; other nodes hear from few members.
     */
    private void countLevel() {
        boolean voter = parts.consensus().applied().state().isVoter(self);
        List<LaggingMember> lagging = voter ? featureLevel().keptDownBy() : List.of();
        parts.metrics()
                .featureLevel(
                        level().value(),
                        lagging.stream().map(LaggingMember::name).toList());
    }
}
