package dev.quorumvip.agent.app.member;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.AnswerBook;
import dev.quorumvip.agent.placement.ClaimRecorder;
import dev.quorumvip.agent.placement.ConflictBook;
import dev.quorumvip.agent.placement.Eligibility;
import dev.quorumvip.agent.placement.FailureMemory;
import dev.quorumvip.agent.placement.PlacementInputs;
import dev.quorumvip.agent.placement.PlacementPlanner;
import dev.quorumvip.agent.placement.TimingRecorder;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.membership.FeatureLevels;
import dev.quorumvip.agent.quorum.membership.LinkLosses;
import dev.quorumvip.agent.quorum.membership.MembershipController;
import dev.quorumvip.agent.quorum.membership.SessionAges;
import dev.quorumvip.agent.quorum.membership.SessionExpiry;
import dev.quorumvip.agent.quorum.membership.SuccessorChooser;
import dev.quorumvip.agent.quorum.membership.VoterRules;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the leader's work. It proposes the expiry of lapsed sessions ({@link SessionExpiry}) and the next assignments of their
 * VIPs ({@link PlacementPlanner}) as one log entry, and lets {@link MembershipController} change the voters in between.
 */
public final class LeaderController implements SessionExpiry.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderController.class);

    /** How often this class checks the cluster if there are no events, while the agent is awake for other work. */
    static final Duration LOOK_AGAIN = Duration.ofMillis(250);

    /** The check interval while the cluster is idle. */
    static final Duration LOOK_WHEN_CALM = Duration.ofSeconds(1);

    /** A cluster is not considered idle for this long after a log entry or a change of leader. */
    static final Duration CALM_AFTER = Duration.ofSeconds(10);

    /** The delay between the turns of candidates. Much longer than a pre-vote takes, which needs no disk. */
    private static final Duration TURN = Duration.ofMillis(100);

    private static final Duration NOTHING_DUE = Duration.ofSeconds(1);

    private static final Duration HAND_OVER_WITHIN = Duration.ofMillis(500);
    private static final Duration HAND_OVER_LOOK = Duration.ofMillis(5);

    private final NodeId self;
    private final AgentLoop loop;
    private final InstantSource wallClock;
    private final Consensus consensus;
    private final LeaseVoter ownVoter;
    private final NodeTable peers;
    private final Duration liveSpan;
    private final Duration eligibleSpan;
    private final PlacementInputs inputs;
    private final ConflictBook conflicts;
    private final FeatureLevels levels;
    private final TimingRecorder timings;
    private final ClaimRecorder claims;
    private final AnswerBook answers = new AnswerBook();
    private final SessionAges ages = new SessionAges();
    private final FailureMemory failures = new FailureMemory();
    private final Map<GrantNumber, Command.Release> givenBack = new TreeMap<>();
    private final LinkLosses losses;
    private final SuccessorChooser successors;
    private final SessionExpiry expiry;
    private final MembershipController membership;
    private boolean leading;
    private boolean proposing;
    private long lastEntryAt;
    private boolean stopping;
    private boolean looksAgain;
    private long restsUntil;
    private final Alarm nextLook;

    /**
     * @param liveSpan a node counts as alive if it was heard within this time
     * @param eligibleSpan a node may get VIPs if it was heard within this time
     * @param wasServed whether this process has seen a VIP on an interface
     */
    public LeaderController(
            NodeId self,
            AgentLoop loop,
            InstantSource wallClock,
            Outbox outbox,
            Consensus consensus,
            LeaseVoter ownVoter,
            NodeTable peers,
            Duration liveSpan,
            Duration eligibleSpan,
            VoterRules voterRules,
            Duration downgradeWindow,
            Predicate<Vip> wasServed) {
        this.conflicts = new ConflictBook(wasServed);
        this.self = self;
        this.loop = loop;
        this.wallClock = wallClock;
        this.consensus = consensus;
        this.ownVoter = ownVoter;
        this.peers = peers;
        this.liveSpan = liveSpan;
        this.eligibleSpan = eligibleSpan;
        this.levels = new FeatureLevels(self, loop, outbox, consensus, peers, liveSpan, downgradeWindow);
        this.losses = new LinkLosses(node -> peers.heardWithin(node, liveSpan, loop.now()));
        this.inputs = new PlacementInputs(peers, ages, levels, failures, losses);
        this.successors = new SuccessorChooser(peers, ages, losses, eligibleSpan);
        this.expiry = new SessionExpiry(self, loop, outbox, ownVoter, ages, this::firstRenewalWithin, this);
        this.membership = new MembershipController(
                self, loop, outbox, consensus, peers, ownVoter, successors, liveSpan, voterRules, this::tick);
        this.nextLook = new Alarm(loop, this::lookAgain);
        this.timings = new TimingRecorder(self, loop, consensus, peers, () -> proposing || expiry.busy());
        this.claims = new ClaimRecorder(loop, consensus, inputs::arrived);
    }

    /** A node learns that its session is open from the answer to its proposal. If it had to repeat that, some commits later. */
    private Duration firstRenewalWithin() {
        return withSyncs(liveSpan, 4);
    }

    private Duration withSyncs(Duration span, int syncs) {
        return span.plusNanos(syncs * consensus.slowestSync().toNanos());
    }

    public boolean leading() {
        return leading;
    }

    public FeatureLevels levels() {
        return levels;
    }

    public MembershipController membership() {
        return membership;
    }

    public TimingRecorder timings() {
        return timings;
    }

    /** Which members can hold which VIPs, for the status of any voter. A node heard from within {@code span} is alive. */
    public Eligibility eligibility(ClusterState state, Duration span, long now) {
        return inputs.at(state, node -> peers.recent(node, span, now), now);
    }

    /** Records the state that this class needs from the log. Must be called on every node, not only on the leader. */
    public void observe(ClusterState state) {
        lastEntryAt = loop.now();
        ages.observe(state, loop.now());
        failures.observe(state, loop.now());
        inputs.observe(state, loop.now());
        losses.retain(state.members().keySet(), state::isVoter);
        timings.observe(state, leading);
    }

    /** Performs any pending work. Call at startup, and after each relevant log entry or message. Also reschedules itself. */
    public void tick() {
        observeLeadership();
        ClusterState state = consensus.applied().state();
        timings.observe(state, leading);
        levels.tick(state, leading);
        if (leading && state.voters().isPresent()) {
            lead(state, loop.now());
        }
        nextLook.after(leading ? untilSomethingIsDue(state) : follow(state));
        long now = loop.now();
        restsUntil = isCalm(state, now) ? now + LOOK_WHEN_CALM.minus(LOOK_AGAIN).toNanos() : now;
        if (!looksAgain) {
            looksAgain = true;
            loop.whenAwakeAfter(LOOK_AGAIN, this::tickUnlessResting);
        }
    }

    private void tickUnlessResting() {
        looksAgain = loop.now() - restsUntil < 0;
        if (looksAgain) {
            loop.whenAwakeAfter(LOOK_AGAIN, this::tickUnlessResting);
        } else {
            tick();
        }
    }

    /**
     * Whether the cluster has been idle for a while, and the leader has nothing pending. Urgent work is then always triggered by
     * a message, a log entry or an expiring promise, each of which causes a {@link #tick}.
     */
    private boolean isCalm(ClusterState state, long now) {
        if (now - lastEntryAt < CALM_AFTER.toNanos() || proposing || membership.stepping() || busy()) {
            return false;
        }
        return !leading
                || (state.members().keySet().stream().allMatch(node -> peers.heardWithin(node, liveSpan, now))
                        && state.vips().values().stream()
                                .allMatch(vip -> vip.assignment().isPresent()));
    }

    /** Runs when a session was due to lapse. Usually the session has been renewed since, and there is nothing to do. */
    private void lookAgain() {
        ClusterState state = consensus.applied().state();
        if (consensus.leadership().leading() != leading) {
            tick();
            return;
        }
        if (!leading) {
            nextLook.after(follow(state));
            return;
        }
        long quiet = expiry.quietFor(state);
        if (quiet > 0 && !busy() && state.settling().isEmpty()) {
            nextLook.after(Duration.ofNanos(Math.min(quiet, NOTHING_DUE.toNanos())));
        } else {
            tick();
        }
    }

    private void lead(ClusterState state, long now) {
        expiry.ask(state, now);
        propose(state, now);
        if (!occupied()) {
            membership.plan(state, now);
        }
        membership.beacon(state, now);
        if (!expiry.busy()) {
            claims.look(state);
        }
    }

    /**
     * Starts an election if the leader is silent, so that a new leader is ready when the old leader's session can be expired. The
     * voters take turns in the order of their ids.
     *
     * @return the maximum delay until the next check
     */
    private Duration follow(ClusterState state) {
        NodeId leader = consensus.leadership().leader();
        if (leader == null || !state.isVoter(self)) {
            return NOTHING_DUE;
        }
        long before = state.voters().orElseThrow().members().keySet().stream()
                .filter(node -> !node.equals(leader) && node.compareTo(self) < 0)
                .count();
        // Duration arithmetic would use BigDecimal, and this runs several times a second.
        return consensus.succeed(Duration.ofNanos(TURN.toNanos() * before));
    }

    private boolean busy() {
        return expiry.busy() || !givenBack.isEmpty();
    }

    private Duration untilSomethingIsDue(ClusterState state) {
        if (busy()) {
            return SessionExpiry.ASK_AGAIN;
        }
        return Duration.ofNanos(Math.min(expiry.untilDue(state), NOTHING_DUE.toNanos()));
    }

    /** Another node's renewal has arrived. */
    public void renewed(Message.Renew renew) {
        timings.renewed(renew);
        if (leading) {
            losses.renewed(renew.session().node(), renew.session().epoch(), renew.round());
        }
    }

    /** Another voter has acknowledged a renewal. */
    public void acknowledged(NodeId voter, Message.Ack ack) {
        if (leading && ack.session().node().equals(self)) {
            losses.acknowledged(voter, ack.session().epoch(), ack.round());
        }
    }

    @Override
    public void lapsed(List<SessionId> sessions, long now) {
        timings.lapsed(sessions, now);
    }

    @Override
    public void closeAnswered(NodeId voter, Message.CloseReply reply) {
        if (leading && expiry.answered(voter, reply)) {
            if (!reply.dryRun()) {
                timings.closed(reply.session());
            }
            tick();
        } else if (leading && !voter.equals(self) && successors.hearsMore(voter, reply, loop.now()) && !occupied()) {
            LOG.atWarn()
                    .addKeyValue("node", reply.session().node())
                    .addKeyValue("voter", voter)
                    .log("transferring leadership to another voter, because that voter receives a node's "
                            + "lease renewals and this leader does not");
            // If leadership returns soon, that voter was no better, so skip it.
            successors.passOver(voter, loop.now());
            membership.transferLeadership(voter);
        }
    }

    /** Answers the leader's close request, as a voter. */
    public void askedToClose(NodeId leader, Message.Close close, Consumer<Message> reply) {
        ownVoter.close(close, (answer, due) -> {
            successors.answered(leader, answer, loop.now());
            loop.at(due, () -> reply.accept(answer));
        });
    }

    /** Whether a membership step or a leadership transfer must wait. */
    private boolean occupied() {
        return stopping || membership.stepping() || proposing;
    }

    /** Handles a holder's release of VIPs. The releases and the next assignments go into the same log entry. */
    public void released(NodeId sender, Message.Released released) {
        if (leading && sender.equals(released.session().node())) {
            timings.givenBack(released);
            released.grants()
                    .forEach(each -> givenBack.put(
                            each.grant(),
                            new Command.Release(each.vip(), each.grant(), released.session(), each.reason())));
            tick();
        }
    }

    /** A node reports that another machine has a VIP's address, or that this conflict has ended. */
    public void conflictSeen(NodeId sender, Message.Conflict seen) {
        if (leading && sender.equals(seen.session().node())) {
            conflicts.heard(sender, seen.vip(), seen.claimant(), loop.now());
            if (seen.claimant().isEmpty()) {
                failures.addressFree(seen.vip());
            }
            tick();
        }
    }

    /** An observer reports whether a VIP's address is answered. Silence counts only once the holder has bound the VIP. */
    public void sighted(NodeId sender, Message.Sighted sighted) {
        Optional<Vip> vip = consensus.applied().state().vip(sighted.vip());
        if (leading && vip.filter(inputs::arrived).isPresent()) {
            answers.heard(sender, sighted, loop.now());
        }
    }

    /** A member reports the feature level that it supports. The member may now be eligible for more VIPs. */
    public void levelAnswered(NodeId member, Message.LevelReply reply) {
        levels.answered(member, reply);
        if (leading) {
            tick();
        }
    }

    @Override
    public void settleAnswered(NodeId voter, Message.SettleReply reply) {
        if (leading && reply.settled()) {
            expiry.settled(voter, reply);
            tick();
        }
    }

    /** Records when a voter's acks under a voter set will have expired. Must be called on every node. */
    public void settleAnnounced(NodeId voter, Message.SettleNotice notice) {
        expiry.settleAnnounced(voter, notice);
    }

    /**
     * Prepares the leader to stop. Waits until every VIP that can have a holder has one, and until any membership change in
     * progress has completed, because Ratis cannot transfer leadership during one. Then transfers leadership to a live voter, so
     * that no election is needed. Does nothing on other nodes. Gives up after a timeout, because safety does not depend on the
     * transfer.
     */
    public CompletableFuture<Void> handOver() {
        stopping = true;
        CompletableFuture<Void> done = new CompletableFuture<>();
        handOver(loop.now() + withSyncs(HAND_OVER_WITHIN, 2).toNanos(), done);
        return done;
    }

    private void handOver(long deadline, CompletableFuture<Void> done) {
        tick();
        if (!leading || loop.now() - deadline >= 0) {
            done.complete(null);
        } else if (proposing || membership.stepping()) {
            loop.after(HAND_OVER_LOOK, () -> handOver(deadline, done));
        } else {
            membership
                    .successor()
                    .ifPresentOrElse(
                            successor -> loop.whenDone(
                                    consensus.transferLeadership(successor), (result, failure) -> done.complete(null)),
                            () -> done.complete(null));
        }
    }

    /** Called when no majority answers this node's datagrams. */
    public void cutOff() {
        if (leading) {
            membership.cutOff();
        }
    }

    /** Steps down after this node has been blocked in a kernel call for too long, because it cannot move VIPs in that state. */
    public void stalled() {
        if (consensus.leadership().leading() && consensus.raftMembers().size() > 1) {
            consensus.stepDown();
            LOG.warn("stepping down as Raft leader: this node is waiting for its kernel");
        }
    }

    private void observeLeadership() {
        Consensus.Leadership leadership = consensus.leadership();
        boolean now = leadership.leading();
        if (now) {
            membership.leadingIn(leadership.term());
        }
        if (now != leading) {
            leading = now;
            membership.leadershipChanged(loop.now());
            expiry.clear();
            givenBack.clear();
            timings.leadershipChanged();
            losses.clear();
            conflicts.begin(loop.now());
            answers.clear();
            LOG.atInfo()
                    .addKeyValue("term", leadership.term())
                    .log(leading ? "this node leads" : "this node no longer leads");
        }
    }

    /** If a node becomes eligible, the leader looks for VIPs to assign to it. */
    public void eligibilityChanged(Message.Renew renew) {
        if (leading && renew.eligible()) {
            tick();
        }
    }

    /** Proposes expired sessions, a settled change of voters and assignments as one log entry. */
    private void propose(ClusterState state, long now) {
        if (proposing) {
            return;
        }
        List<Command> commands = new ArrayList<>();
        VoterSet voters = state.voters().orElseThrow();
        for (SessionId session : expiry.closed(voters)) {
            commands.addAll(claims.before(state, ending -> ending.session().equals(session)));
            commands.add(new Command.ExpireSession(session, voters.version()));
        }
        if (expiry.isSettled(state)) {
            commands.add(new Command.Settled(voters.version()));
        }
        givenBack.values().removeIf(r -> !isAssigned(state, r));
        if (!givenBack.isEmpty()) {
            commands.addAll(claims.before(state, ending -> givenBack.containsKey(ending.grant())));
        }
        commands.addAll(givenBack.values());
        ClusterState after = state;
        for (Command command : commands) {
            after = after.apply(command).state();
        }
        Eligibility eligibility = inputs.at(after, node -> peers.within(node, eligibleSpan, now), now);
        commands.addAll(PlacementPlanner.plan(after, eligibility, self, wallClock.millis()));
        commands.addAll(answers.commands(after, now));
        commands.addAll(conflicts.commands(after, now, wallClock.millis()));
        if (commands.isEmpty()) {
            return;
        }
        proposing = true;
        // Any remaining commands are planned again after this entry.
        loop.whenDone(
                consensus.propose(commands.subList(0, Math.min(commands.size(), Consensus.COMMANDS_TOGETHER))),
                (outcomes, failure) -> {
                    proposing = false;
                    if (failure == null) {
                        tick();
                    } else {
                        LOG.atWarn()
                                .addKeyValue("reason", failure.getMessage())
                                .log("a log entry was not committed in time; this node may have lost "
                                        + "leadership since it proposed the entry");
                    }
                });
    }

    /** Whether the VIP is still assigned under that grant. The release may already be in the log. */
    private static boolean isAssigned(ClusterState state, Command.Release release) {
        return state.vip(release.vip())
                .flatMap(Vip::assignment)
                .filter(a -> a.grant().equals(release.grant()) && a.session().equals(release.session()))
                .isPresent();
    }
}
