package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.ReconfigurationEpoch;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.GivenBack;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.eligibility.PeerEligibility;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.quorum.membership.ExpiryWatch;
import dev.quorumvip.agent.quorum.membership.FeatureLevels;
import dev.quorumvip.agent.quorum.membership.LinkLosses;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner.Step;
import dev.quorumvip.agent.quorum.membership.OwnReconfiguration;
import dev.quorumvip.agent.quorum.membership.PeerView;
import dev.quorumvip.agent.quorum.membership.SessionAges;
import dev.quorumvip.agent.quorum.membership.SettleWatch;
import dev.quorumvip.agent.quorum.membership.SuccessorChooser;
import dev.quorumvip.agent.quorum.membership.VoterRules;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does the leader's work. It ends lapsed sessions and assigns their VIPs to other nodes in the same log entry,
 * completes changes of the voter set, adds and removes voters, and sends messages to silent members.
 */
public final class LeaderController {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderController.class);

    /** How long a voter may be silent before another member replaces it. A restart of an agent takes less. */
    static final Duration LOST_AFTER = Duration.ofSeconds(10);

    /** How often this class checks the cluster if there are no events, while the agent is awake for others. */
    static final Duration LOOK_AGAIN = Duration.ofMillis(250);

    /** The same while the cluster is calm. */
    static final Duration LOOK_WHEN_CALM = Duration.ofSeconds(1);

    /** A cluster is not calm for this long after a log entry or a change of leader. */
    static final Duration CALM_AFTER = Duration.ofSeconds(10);

    /** Much longer than an election takes. */
    private static final Duration TURN = Duration.ofMillis(100);

    private static final Duration NOTHING_DUE = Duration.ofSeconds(1);

    private static final Duration HAND_OVER_WITHIN = Duration.ofMillis(500);
    private static final Duration HAND_OVER_LOOK = Duration.ofMillis(5);

    /** How long the leader waits for voters' answers before it repeats a question. */
    private static final Duration ASK_AGAIN = Duration.ofMillis(20);

    /**
     * When a session has no more than this left, an entry that changes nothing warms up the log for the one that will end
     * the session. After an idle time the first entry takes twice as long as the next.
     */
    private static final Duration WARM_UP_BEFORE = Duration.ofMillis(150);

    private static final Duration STAYS_WARM = Duration.ofSeconds(1);

    private static final Duration SETTLE_AGAIN = Duration.ofMillis(100);
    private static final Duration BEACON_INTERVAL = Duration.ofMillis(500);
    private static final Duration AFTER_FAILED_STEP = Duration.ofSeconds(1);

    private static final Duration MEMBERSHIP_INTERVAL = Duration.ofMillis(250);

    /** A name that no virtual IP can have. */
    private static final String NOTHING = "-";

    private static final GrantNumber NEVER_GRANTED = new GrantNumber(Long.MAX_VALUE);

    private final NodeId self;
    private final AgentLoop loop;
    private final InstantSource wallClock;
    private final Outbox outbox;
    private final Consensus consensus;
    private final LeaseVoter ownVoter;
    private final PeerView peers;
    private final Duration liveSpan;
    private final VoterRules voterRules;
    private final PlacementInputs outlook;
    private final ExpiryWatch expiry = new ExpiryWatch(ASK_AGAIN.toNanos());
    private final SettleWatch settle = new SettleWatch(SETTLE_AGAIN.toNanos());
    private final OwnReconfiguration reconfiguration = new OwnReconfiguration();
    private final ConflictBook conflicts = new ConflictBook();
    private final FeatureLevels levels;
    private final TimingRecorder timings;
    private final ClaimRecorder claims;
    private final SessionAges ages = new SessionAges();
    private final FailureMemory failures = new FailureMemory();
    private final Map<GrantNumber, Command.Release> givenBack = new TreeMap<>();
    private final LinkLosses losses;
    private final SuccessorChooser heirs;
    private boolean leading;
    private long leadingSince;
    private long nextBeacon;
    private long nextMembershipStep;
    private boolean proposing;
    private boolean rehearsing;
    private long lastEntryAt;
    private boolean stepping;
    private boolean stopping;
    private boolean looksAgain;
    private long restsUntil;
    private final Alarm nextLook;

    /**
     * @param liveSpan a node counts as alive if it was heard within this time
     * @param eligibleSpan a node may get VIPs if it was heard within this time
     * @param restarted whether an earlier process of this node had sessions
     */
    public LeaderController(
            NodeId self,
            AgentLoop loop,
            InstantSource wallClock,
            Outbox outbox,
            Consensus consensus,
            LeaseVoter ownVoter,
            PeerView peers,
            PeerEligibility abilities,
            Duration liveSpan,
            Duration eligibleSpan,
            VoterRules voterRules,
            Duration downgradeWindow,
            BooleanSupplier restarted) {
        this.self = self;
        this.loop = loop;
        this.wallClock = wallClock;
        this.outbox = outbox;
        this.consensus = consensus;
        this.ownVoter = ownVoter;
        this.peers = peers;
        this.liveSpan = liveSpan;
        this.voterRules = voterRules;
        this.levels = new FeatureLevels(self, loop, outbox, consensus, peers, liveSpan, downgradeWindow, restarted);
        this.losses = new LinkLosses(node -> peers.heardWithin(node, liveSpan, loop.now()));
        this.outlook =
                new PlacementInputs(self, peers, abilities, ages, levels, eligibleSpan, wallClock, failures, losses);
        this.heirs = new SuccessorChooser(peers, ages, losses, eligibleSpan);
        this.nextLook = new Alarm(loop, this::lookAgain);
        this.timings = new TimingRecorder(self, loop, consensus, () -> proposing || expiry.busy());
        this.claims = new ClaimRecorder(
                loop,
                consensus,
                (vip, assignment) -> outlook.arrived(vip) || timings.knows(assignment.grant()),
                timings::expects);
    }

    public boolean leading() {
        return leading;
    }

    public FeatureLevels levels() {
        return levels;
    }

    public TimingRecorder timings() {
        return timings;
    }

    /** Which nodes have failed to hold which VIPs, as every node knows it from the log. */
    public FailureMemory failures() {
        return failures;
    }

    /** Remembers what this class needs from the log. Call it on every node, not only on the leader. */
    public void observe(ClusterState state) {
        lastEntryAt = loop.now();
        ages.observe(state, loop.now());
        failures.observe(state, loop.now());
        losses.retain(state.members().keySet(), state::isVoter);
        timings.observe(state, leading);
    }

    /**
     * Checks what there is to do. Call it at the start, and after each log entry or message that may matter. It also
     * repeats itself.
     */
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
     * Whether nothing has happened for a while, and the leader waits for nothing. Whatever is urgent then comes as a
     * message, a log entry or the end of a promise, and each of these causes a {@link #tick}.
     */
    private boolean isCalm(ClusterState state, long now) {
        if (now - lastEntryAt < CALM_AFTER.toNanos() || proposing || stepping || busy()) {
            return false;
        }
        return !leading
                || (state.members().keySet().stream().allMatch(node -> peers.heardWithin(node, liveSpan, now))
                        && state.vips().values().stream()
                                .allMatch(vip -> vip.assignment().isPresent()));
    }

    /** When something would have been due. Most often the nodes have renewed their sessions since then, and nothing is. */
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
        long quiet = untilLapses(state).min().orElse(Long.MAX_VALUE) - WARM_UP_BEFORE.toNanos();
        if (quiet > 0 && !busy() && state.settling().isEmpty()) {
            nextLook.after(Duration.ofNanos(Math.min(quiet, NOTHING_DUE.toNanos())));
        } else {
            tick();
        }
    }

    private void lead(ClusterState state, long now) {
        askToClose(state, now);
        settle.tick(state.settling(), now)
                .ifPresent(former -> toVoters(former, new Message.Settle(clusterId(state), former.version())));
        propose(state, now);
        membership(state, now);
        beacon(state, now);
        if (!expiry.busy()) {
            claims.look(state);
        }
    }

    /**
     * Has a voter lead in the place of a silent leader, so that there is a new one when the sessions of the old one's node can
     * be ended. The voters take turns in the order of their ids.
     *
     * @return when to look again at the latest
     */
    private Duration follow(ClusterState state) {
        NodeId leader = consensus.leadership().leader();
        if (leader == null || !state.isVoter(self)) {
            return NOTHING_DUE;
        }
        long before = state.voters().orElseThrow().members().keySet().stream()
                .filter(node -> !node.equals(leader) && node.compareTo(self) < 0)
                .count();
        // Duration would calculate with BigDecimal, several times a second.
        return consensus.succeed(Duration.ofNanos(TURN.toNanos() * before));
    }

    private boolean busy() {
        return expiry.busy() || !givenBack.isEmpty();
    }

    /** How long it takes until this voter's promise to each session ends. */
    private LongStream untilLapses(ClusterState state) {
        long now = loop.now();
        return openSessions(state).mapToLong(session -> lapsesAt(session, now) - now);
    }

    private Duration untilSomethingIsDue(ClusterState state) {
        if (busy()) {
            return ASK_AGAIN;
        }
        long next = untilLapses(state)
                .flatMap(left -> LongStream.of(left - WARM_UP_BEFORE.toNanos(), left - VoterTable.AHEAD.toNanos()))
                .filter(span -> span > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        Duration longest = state.settling().isPresent() ? SETTLE_AGAIN : NOTHING_DUE;
        return Duration.ofNanos(Math.min(next, longest.toNanos()));
    }

    /** Another node's renewal has arrived. */
    public void renewed(Message.Renew renew) {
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

    public void closeAnswered(NodeId voter, Message.CloseReply reply) {
        if (leading && expiry.answered(voter, reply.session(), reply.version(), reply.dryRun(), reply.verdict())) {
            if (!reply.dryRun()) {
                timings.closed(reply.session());
            }
            tick();
        } else if (leading && !voter.equals(self) && heirs.hearsMore(voter, reply, loop.now()) && !occupied()) {
            LOG.atWarn()
                    .addKeyValue("node", reply.session().node())
                    .addKeyValue("voter", voter)
                    .log("this leader gets no renewals from a node: handing leadership to a voter that does");
            // If leadership comes back soon, that voter was no better.
            heirs.passOver(voter, loop.now());
            take(new Step.TransferLeadership(voter));
        }
    }

    /** Answers, as a voter, another node that leads. */
    public void askedToClose(NodeId leader, Message.Close close, Consumer<Message> reply) {
        ownVoter.close(close, (answer, due) -> {
            heirs.answered(leader, answer, loop.now());
            loop.at(due, () -> reply.accept(answer));
        });
    }

    /** Whether a step of the membership, or a transfer of leadership, has to wait. */
    private boolean occupied() {
        return stopping || stepping || proposing;
    }

    /** A holder gives VIPs back. Their release and their next assignment go into the same log entry. */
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

    /** Runs the code of a release with one that the log refuses, so that the JVM compiles it. Changes nothing. */
    public void rehearse() {
        if (leading) {
            rehearsing = true;
            released(
                    self,
                    new Message.Released(
                            clusterId(consensus.applied().state()),
                            new SessionId(self, 1),
                            List.of(new GivenBack(NOTHING, NEVER_GRANTED, TransitionReason.NODE_STOPPING))));
        }
    }

    /** A node reports that another machine has a VIP's address, or that this conflict is over. */
    public void conflictSeen(NodeId sender, Message.Conflict seen) {
        if (leading && sender.equals(seen.session().node())) {
            conflicts.heard(sender, seen.vip(), seen.claimant(), loop.now());
            if (seen.claimant().isEmpty()) {
                failures.addressFree(seen.vip());
            }
            tick();
        }
    }

    /** A member reports the feature level that it supports. It may now get VIPs that it could not get before. */
    public void levelAnswered(NodeId member, Message.LevelReply reply) {
        levels.answered(member, reply);
        if (leading) {
            tick();
        }
    }

    public void settleAnswered(NodeId voter, Message.SettleReply reply) {
        if (leading && reply.settled()) {
            settle.settled(voter, reply.version());
            tick();
        }
    }

    /**
     * Prepares the leader for its stop. It waits until every VIP that can have a holder has one, and until a change of
     * the membership that it has begun is done: Ratis transfers no leadership during one. Then it transfers leadership to a live
     * voter, so that no election is needed. Does nothing on other nodes. It gives up after some time, because safety does not
     * depend on it.
     */
    public CompletableFuture<Void> handOver() {
        stopping = true;
        CompletableFuture<Void> done = new CompletableFuture<>();
        handOver(loop.now() + HAND_OVER_WITHIN.toNanos(), done);
        return done;
    }

    private void handOver(long deadline, CompletableFuture<Void> done) {
        tick();
        if (!leading || loop.now() - deadline >= 0) {
            done.complete(null);
        } else if (proposing || stepping) {
            loop.after(HAND_OVER_LOOK, () -> handOver(deadline, done));
        } else {
            heir().ifPresentOrElse(
                            heir -> loop.whenDone(
                                    consensus.transferLeadership(heir), (result, failure) -> done.complete(null)),
                            () -> done.complete(null));
        }
    }

    /**
     * No majority answers this node's datagrams. If it still leads, only Raft's connections work. It cannot end any
     * session then, not even its own, so it steps down if the other voters are a majority without it.
     */
    public void cutOff() {
        if (!leading || loop.now() - leadingSince < liveSpan.toNanos()) {
            return;
        }
        VoterSet voters = consensus.applied().state().voters().orElse(null);
        // While the two groups differ, voters may be dead although Raft has a majority. Only a leader can mend that.
        if (voters != null
                && voters.members().size() > voters.majority()
                && voters.members().keySet().equals(consensus.raftMembers().keySet())) {
            consensus.stepDown();
            LOG.warn("stepping down as Raft leader: no majority of voters answers by UDP");
        }
    }

    private Optional<NodeId> heir() {
        ClusterState state = consensus.applied().state();
        return heirs.at(state, loop.now())
                .all()
                .filter(n -> !n.equals(self) && state.isVoter(n))
                .findFirst();
    }

    private void observeLeadership() {
        Consensus.Leadership leadership = consensus.leadership();
        boolean now = leadership.leading();
        if (now) {
            reconfiguration.leadingIn(leadership.term());
        }
        if (now != leading) {
            leading = now;
            leadingSince = loop.now();
            expiry.clear();
            settle.clear();
            givenBack.clear();
            timings.clear();
            losses.clear();
            conflicts.begin(leadingSince);
            LOG.atInfo()
                    .addKeyValue("term", leadership.term())
                    .log(leading ? "this node leads" : "this node no longer leads");
        }
    }

    /** Asks the voters to close the sessions to which this voter's promise ends, and warms up the log before. */
    private void askToClose(ClusterState state, long now) {
        List<SessionId> lapsed = new ArrayList<>();
        if (!ownVoter.table().inQuarantine(now)) {
            openSessions(state).forEach(session -> {
                long left = lapsesAt(session, now) - now;
                if (left <= VoterTable.AHEAD.toNanos()) {
                    lapsed.add(session);
                } else if (left <= WARM_UP_BEFORE.toNanos()) {
                    warmUpLog(now);
                }
            });
        }
        timings.lapsed(lapsed, now);
        VoterSet voters = state.voters().orElseThrow();
        for (ExpiryWatch.Ask ask : expiry.tick(lapsed, voters, state.settling(), now)) {
            toVoters(voters, new Message.Close(clusterId(state), ask.session(), ask.version(), ask.dryRun()));
        }
    }

    private static Stream<SessionId> openSessions(ClusterState state) {
        return state.members().values().stream().flatMap(member -> member.session().stream());
    }

    /**
     * If a node becomes eligible, the leader looks for VIPs to give it. If a holder becomes ineligible, the leader warms up
     * the log, because a release may follow.
     */
    public void eligibilityChanged(Message.Renew renew) {
        if (leading && renew.eligible()) {
            tick();
        } else if (leading && (renew.holdingPages() > 1 || !renew.holding().isEmpty())) {
            warmUpLog(loop.now());
        }
    }

    private void warmUpLog(long now) {
        if (now - lastEntryAt >= STAYS_WARM.toNanos()) {
            lastEntryAt = now;
            var unused = consensus.propose(List.of(new Command.Release(
                    NOTHING, NEVER_GRANTED, new SessionId(self, 1), TransitionReason.NODE_STOPPING)));
        }
    }

    /**
     * When this voter's current promise to the session ends. A session that is new in the log gets some time for its
     * first renewal.
     */
    private long lapsesAt(SessionId session, long now) {
        long shielded = ages.since(session, now) + liveSpan.toNanos();
        long promised = ownVoter.table().promisedUntil(session, now).orElse(now);
        return promised - shielded >= 0 ? promised : shielded;
    }

    /** Proposes expired sessions, a settled change of voters and assignments as one log entry. */
    private void propose(ClusterState state, long now) {
        if (proposing) {
            return;
        }
        List<Command> commands = new ArrayList<>();
        VoterSet voters = state.voters().orElseThrow();
        for (SessionId session : expiry.ready(voters.version())) {
            commands.addAll(claims.before(state, ending -> ending.session().equals(session)));
            commands.add(new Command.ExpireSession(session, voters.version()));
        }
        if (state.settling().filter(settle::ready).isPresent()) {
            commands.add(new Command.Settled(voters.version()));
        }
        if (!rehearsing) {
            givenBack.values().removeIf(r -> !isAssigned(state, r));
        }
        rehearsing = false;
        if (!givenBack.isEmpty()) {
            commands.addAll(claims.before(state, ending -> givenBack.containsKey(ending.grant())));
        }
        commands.addAll(givenBack.values());
        ClusterState after = state;
        for (Command command : commands) {
            after = after.apply(command).state();
        }
        commands.addAll(PlacementPlanner.plan(after, outlook.at(after, now)));
        commands.addAll(conflicts.commands(after, now, wallClock.millis()));
        if (commands.isEmpty()) {
            return;
        }
        proposing = true;
        // The rest is planned again after this entry.
        loop.whenDone(
                consensus.propose(commands.subList(0, Math.min(commands.size(), Consensus.COMMANDS_TOGETHER))),
                (outcomes, failure) -> {
                    proposing = false;
                    if (failure == null) {
                        tick();
                    } else {
                        LOG.atWarn()
                                .addKeyValue("reason", failure.getMessage())
                                .log("a leader's proposal did not commit in time");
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

    private void membership(ClusterState state, long now) {
        if (occupied() || now - nextMembershipStep < 0) {
            return;
        }
        nextMembershipStep = now + MEMBERSHIP_INTERVAL.toNanos();
        var live = peers.live(liveSpan, now);
        Set<NodeId> lost = state.members().keySet().stream()
                .filter(n -> !peers.heardWithin(n, LOST_AFTER, now) && now - leadingSince > LOST_AFTER.toNanos())
                .collect(Collectors.toSet());
        boolean suspectsOwnLink = heirs.suspectsOwnLink(now);
        Optional<Step> step = MembershipPlanner.next(new MembershipPlanner.View(
                state,
                consensus.raftMembers(),
                live,
                lost,
                heirs.at(state, now),
                suspectsOwnLink,
                self,
                reconfiguration.own(),
                reconfiguration.next(state.reconfiguration()),
                voterRules));
        if (suspectsOwnLink && step.orElse(null) instanceof Step.TransferLeadership) {
            heirs.handsOverLossyLinks(now);
            LOG.warn("this leader's links to all nodes lose many datagrams: handing leadership over");
        }
        step.ifPresent(this::take);
    }

    private void take(Step step) {
        stepping = true;
        LOG.atInfo().addKeyValue("step", step).log("changing the membership");
        if (step instanceof Step.Propose(Command.OpenReconfiguration(ReconfigurationEpoch epoch))) {
            reconfiguration.opening(epoch);
        } else {
            reconfiguration.used();
        }
        CompletableFuture<?> done = switch (step) {
            case Step.Propose(Command command) -> propose(command);
            case Step.ChangeRaft(var members) -> consensus.changeRaftMembers(members);
            case Step.TransferLeadership(NodeId to) -> consensus.transferLeadership(to);
            case Step.StepDown down -> stepDown();
        };
        loop.whenDone(done, (result, failure) -> {
            stepping = false;
            if (failure == null && step instanceof Step.Propose(Command.OpenReconfiguration(var epoch))) {
                reconfiguration.opened(epoch);
                nextMembershipStep = loop.now();
                tick();
            } else if (failure != null) {
                nextMembershipStep = loop.now() + AFTER_FAILED_STEP.toNanos();
                if (step instanceof Step.TransferLeadership(NodeId heir)) {
                    heirs.passOver(heir, loop.now());
                }
                LOG.atWarn()
                        .addKeyValue("step", step)
                        .addKeyValue("reason", failure.getMessage())
                        .log("a membership step failed and will be planned again");
            }
        });
    }

    /** Proposes one command. The result also fails if the log refuses the command. */
    private CompletableFuture<Void> propose(Command command) {
        return consensus.propose(List.of(command)).thenAccept(outcomes -> {
            if (outcomes.getFirst() instanceof Outcome.Refused(RefusalCause cause)) {
                throw new CompletionException("the log refuses it: " + cause, null);
            }
        });
    }

    private CompletableFuture<Void> stepDown() {
        consensus.stepDown();
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Sends the voters' addresses to members that are silent. Such a node may have restarted with an empty disk and be
     * looking for its cluster.
     */
    private void beacon(ClusterState state, long now) {
        if (now - nextBeacon < 0) {
            return;
        }
        nextBeacon = now + BEACON_INTERVAL.toNanos();
        Message beacon = new Message.Beacon(clusterId(state), state.voters().orElseThrow());
        for (Member member : state.members().values()) {
            if (!member.id().equals(self) && !peers.heardWithin(member.id(), liveSpan, now)) {
                outbox.send(member.address(), beacon);
            }
        }
    }

    /**
     * Sends a message to all voters. The other nodes come first, so that they can answer while this node's own voter
     * works.
     */
    private void toVoters(VoterSet voters, Message message) {
        var others = new TreeMap<>(voters.members());
        others.remove(self);
        outbox.sendToAll(others.values(), message);
        if (!voters.contains(self)) {
            return;
        }
        if (message instanceof Message.Close close) {
            ownVoter.close(close, (reply, due) -> loop.at(due, () -> closeAnswered(self, reply)));
        } else if (message instanceof Message.Settle request) {
            ownVoter.settle(request, reply -> settleAnswered(self, (Message.SettleReply) reply));
        }
    }

    private static UUID clusterId(ClusterState state) {
        return state.clusterId().orElseThrow();
    }
}
