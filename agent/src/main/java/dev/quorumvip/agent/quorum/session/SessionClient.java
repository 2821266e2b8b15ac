package dev.quorumvip.agent.quorum.session;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.AssignedVip;
import dev.quorumvip.agent.model.protocol.Message.Holding;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.MemberState;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.protocol.MessagePages.Page;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.SessionLease;
import dev.quorumvip.agent.quorum.lease.SessionLease.RoundResult;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Alarm;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import dev.quorumvip.agent.runtime.log.LeaderRefusedException;
import dev.quorumvip.agent.runtime.log.NoQuorumException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this node's session: opens it, renews its lease, and tracks which VIPs are assigned to it.
 *
 * <pre>
 * After the node became a member: write the next epoch to disk, and propose to open a session with it.
 * After the session was opened: renew its lease at each renewal interval.
 * After the lease has expired unanswered: send probes instead, until a majority answers one.
 * After the session was lost: open the next one. It is lost when
 *     - a voter reports that the log expired it, or
 *     - so many voters closed it that no majority can renew it, or
 *     - one voter closed it, and the others have had no majority for a while.
 * After the log refused the first session of this process because it knows a newer one: stop. The data directory was
 *     rolled back, and this node must not run any more.
 * After the node was removed from the cluster: stop.
 * </pre>
 *
 * A process must not bind VIPs of a session that it did not open itself. So whenever the session changes, {@link
 * Events#sessionChanged} is called first.
 */
public final class SessionClient {
    private static final Logger LOG = LoggerFactory.getLogger(SessionClient.class);

    /**
     * The delay between proposals to open a session. It is short, because a proposal fails immediately only while the Raft peer
     * starts, which takes less than a second. Other failures take seconds by themselves.
     */
    private static final Duration RETRY_AFTER = Duration.ofMillis(25);

    /** The reason is logged after this many refusals by the leader, which take about two seconds. */
    private static final int REFUSALS_BEFORE_WARNING = 80;

    private static final Duration RETRY_AFTER_REFUSAL = Duration.ofSeconds(1);

    /**
     * The minimum time between a round and an additional one. It is longer than a round trip, and more rounds would not help a
     * slow machine.
     */
    private static final Duration MIN_BETWEEN_ROUNDS = Duration.ofMillis(20);

    /**
     * After this many rounds without a majority, a node whose lease has expired stops requesting promises. If the link only works
     * towards the voters, its renewals would otherwise block the failover of its VIPs forever.
     */
    private static final int PROBE_AFTER = 5;

    /** A replica learns of a commit with the next heartbeat, so a shorter lag is normal. A slow disk adds two syncs. */
    private static final Duration LAG_ALLOWED = Duration.ofSeconds(1);

    /** The session's callbacks into the agent. */
    public interface Events {
        /** The node's state, for the renewal of this round. */
        NodeReport report(long round);

        /** The node's labels and MAC addresses, which are proposed to the log with each new session. */
        Command.DescribeMember description();

        /** A renewal is about to be sent to the voters, which may include this node. */
        void renewing(Message.Renew renew);

        /** The old session, if there was one, has ended. Its VIPs must not be bound any more. */
        void sessionChanged();

        /** The lease was extended, or assignments changed: bind and unbind addresses accordingly. */
        void bringInLine();

        void refused(RefusalReason reason);

        void confirmed(Duration roundTrip, Duration marginLeft);

        void voterSetLearned(VoterSet voters);

        /** The log knows a newer session of this node than its disk: the data directory was rolled back. */
        void outlived();

        void removedFromCluster();
    }

    /**
     * What a renewal reports about the node besides its session.
     *
     * @param eligible whether it can get VIPs
     * @param raftIncarnation the number of its current Raft peer
     * @param holding one page of the VIPs on its interfaces
     */
    public record NodeReport(boolean eligible, long raftIncarnation, Page<Holding> holding) {}

    private final NodeId self;
    private final UUID clusterId;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Consensus consensus;
    private final EpochSource epochs;
    private final LeaseVoter ownVoter;
    private final Duration leaseDuration;
    private final Duration promise;
    private final Events events;
    private final Alarm retryAlarm;
    private final RenewalRecipients recipients;
    private final AssignmentBook book = new AssignmentBook();
    private final SessionViews views = new SessionViews();
    private final Map<NodeId, Long> lastAnswer = new HashMap<>();
    private VoterSet voters;
    private Optional<NodeId> leader = Optional.empty();
    private @Nullable SessionLease lease;
    private long epoch;

    /** The first epoch that this process has reserved; 0 before that. */
    private long firstEpoch;

    private long openSeenAtIndex;
    private long newestIndexHeard;
    private long renewedAt;
    private long behindSince;
    private boolean behind;

    /** The last log index when the first lease of this process became valid; 0 before that. */
    private long catchUpTo;

    private boolean caughtUp;
    private boolean opening;

    /** A failed proposal to open a session, waiting to be retried. */
    private @Nullable Runnable retry;

    private int refusals;

    /** The number of rounds since a majority last answered, across sessions. */
    private long unanswered;

    private boolean stopping;
    private boolean removed;

    public SessionClient(
            NodeId self,
            UUID clusterId,
            VoterSet voters,
            AgentLoop loop,
            Outbox outbox,
            Consensus consensus,
            EpochSource epochs,
            LeaseVoter ownVoter,
            Duration leaseDuration,
            Duration promise,
            Events events) {
        this.self = self;
        this.clusterId = clusterId;
        this.voters = voters;
        this.loop = loop;
        this.renewedAt = loop.now() - MIN_BETWEEN_ROUNDS.toNanos();
        this.outbox = outbox;
        this.consensus = consensus;
        this.epochs = epochs;
        this.ownVoter = ownVoter;
        this.leaseDuration = leaseDuration;
        this.promise = promise;
        this.events = events;
        this.recipients = new RenewalRecipients(self);
        this.retryAlarm = new Alarm(loop, this::retryOpening);
    }

    public VoterSet voters() {
        return voters;
    }

    public Optional<NodeId> leader() {
        return leader;
    }

    @Nullable
    public SessionLease lease() {
        return lease;
    }

    public long epoch() {
        return epoch;
    }

    /**
     * Whether an earlier process of this node had sessions; true until that is known. A process can lose its first session and
     * open another, so the epoch alone is not sufficient.
     */
    public boolean restarted() {
        return firstEpoch != 1;
    }

    /** The VIPs that this node may bind while its lease is valid. */
    public List<AssignedVip> wanted() {
        return book.wanted();
    }

    public AssignmentBook book() {
        return book;
    }

    /** The members' sessions according to this node's replica. */
    public SessionViews views() {
        return views;
    }

    /** When this voter last answered, by the monotonic clock. */
    public Optional<Long> lastAnswerFrom(NodeId voter) {
        return Optional.ofNullable(lastAnswer.get(voter));
    }

    /** Whether each voter that got the last renewal has acknowledged it. */
    public boolean allAcknowledged() {
        return recipients.allAcknowledged();
    }

    /** Whether the last renewal of the current session went only to a majority. */
    public boolean leftVotersOut() {
        return lease != null && !recipients.askedAll();
    }

    /** Whether the lease has expired, and no majority has answered for twice the number of rounds that triggers probing. */
    public boolean cutOff() {
        return unanswered > 2 * PROBE_AFTER && (lease == null || !lease.validAt(loop.now()));
    }

    /** The highest log index that a voter has reported as applied. */
    public long newestIndexHeard() {
        return newestIndexHeard;
    }

    /** Whether this node's replica of the log has lagged behind the voters' replicas for longer than a commit takes. */
    public boolean lagsAt(long now) {
        return behind
                && now - behindSince
                        > LAG_ALLOWED.toNanos() + 2 * consensus.slowestSync().toNanos();
    }

    /** Whether a majority answers this node and its log keeps up with theirs. */
    public boolean confirmedAt(long now) {
        return lease != null && lease.validAt(now) && !lagsAt(now);
    }

    /**
     * Whether this node is a voter and has not yet applied the log up to the cluster's index at the time the node started. Until
     * then it answers late, so the cluster may lose its majority if another voter stops.
     */
    public boolean catchesUp() {
        lookWhetherCaughtUp(consensus.applied());
        return !caughtUp && voters.members().containsKey(self);
    }

    /** Stops opening sessions. The current session is still renewed until all grants are released. */
    public void stop() {
        stopping = true;
    }

    /**
     * Renews the lease, or opens a session if there is none. Call at each renewal interval.
     *
     * @param liveLeader the leader, if it was just heard from and the cluster is healthy. The renewal may then go only to a
     *     majority that includes the leader
     */
    public void tick(Optional<NodeId> liveLeader) {
        if (removed) {
            return;
        }
        if (lease == null) {
            open();
            return;
        }
        if (lease.doomed() && !lease.validAt(loop.now())) {
            end("a majority of voters closed this session: opening a new session");
        } else if (lease.stuckAt(loop.now())) {
            end("this session cannot be renewed, because a voter closed it and too few other voters answer: "
                    + "opening a new session");
        } else {
            renew(liveLeader);
        }
    }

    /** Sends a renewal to all voters. */
    public void renew() {
        renew(Optional.empty());
    }

    private void renew(Optional<NodeId> liveLeader) {
        SessionLease current = lease;
        if (current == null || removed) {
            return;
        }
        renewedAt = loop.now();
        boolean probe = ++unanswered > PROBE_AFTER && !current.validAt(renewedAt);
        long round = probe ? current.beginProbe(renewedAt) : current.beginRound(renewedAt);
        NodeReport report = events.report(round);
        Message.Renew message = new Message.Renew(
                clusterId,
                current.session(),
                round,
                current.voters().version(),
                probe ? Duration.ZERO : promise,
                report.eligible() && !probe,
                report.raftIncarnation(),
                report.holding().pages(),
                report.holding().entries());
        events.renewing(message);
        outbox.sendToAll(
                liveLeader.isPresent()
                        ? recipients.majority(message, current.voters(), voters, liveLeader.get())
                        : recipients.all(message, current.voters(), voters),
                message);
        views.partAbout(current.session(), book.grants()::contains, consensus.applied(), leader, Optional.of(voters))
                .ifPresent(known -> ownVoter.renew(message, known, reply -> answered(self, reply)));
    }

    /** Sends a renewal round, unless one was sent a moment ago. */
    public void renewUnlessJustDone() {
        if (loop.now() - renewedAt >= MIN_BETWEEN_ROUNDS.toNanos()) {
            renew();
        }
    }

    public void answered(NodeId voter, Message answer) {
        switch (answer) {
            case Message.Ack ack -> acknowledged(voter, ack);
            case Message.Refusal refusal -> refused(voter, refusal);
            case Message other -> throw new IllegalArgumentException("no answer to a renewal: " + other);
        }
    }

    private void acknowledged(NodeId voter, Message.Ack ack) {
        long now = loop.now();
        lastAnswer.put(voter, now);
        recipients.acknowledged(voter, ack.round());
        // Count the ack first, because processing its content may take longer than the rest of the lease.
        RoundResult result = count(voter, ack, now);
        learn(ack.known());
        if (!voter.equals(self) && ack.known().leader().isPresent()) {
            consensus.heard(voter, ack.known().leader().get(), ack.known().appliedIndex());
        }
        if (result == RoundResult.CONFIRMED && lease != null) {
            events.bringInLine();
        } else if (result == RoundResult.PROBE_ANSWERED) {
            renew();
        }
    }

    private RoundResult count(NodeId voter, Message.Ack ack, long now) {
        SessionLease current = lease;
        if (current == null || !current.session().equals(ack.session())) {
            return RoundResult.IRRELEVANT;
        }
        // As soon as the lease is valid, catchesUp() takes the newest index as its target. The target must include this
        // ack's index.
        newestIndexHeard = Math.max(newestIndexHeard, ack.known().appliedIndex());
        long marginBefore = current.remainingAt(now);
        RoundResult result = current.acknowledged(voter, ack.round(), ack.version());
        if (result == RoundResult.CONFIRMED || result == RoundResult.PROBE_ANSWERED) {
            unanswered = 0;
        }
        if (result == RoundResult.CONFIRMED) {
            events.confirmed(Duration.ofNanos(current.sinceConfirmedSend(now)), Duration.ofNanos(marginBefore));
        }
        return result;
    }

    private void refused(NodeId voter, Message.Refusal refusal) {
        lastAnswer.put(voter, loop.now());
        SessionLease current = lease;
        if (current == null || !current.session().equals(refusal.session())) {
            learn(refusal.known());
            return;
        }
        events.refused(refusal.reason());
        if (refusal.reason() == RefusalReason.SESSION_CLOSED) {
            current.closed(voter);
        }
        VoterSet before = current.voters();
        learn(refusal.known());
        if (refusal.reason() == RefusalReason.STALE_VOTER_SET
                && !current.voters().equals(before)) {
            renew();
        }
    }

    /** Handles a voter's applied state for this node. The state may be stale, or concern a node that had this address before. */
    public void learn(Knowledge known) {
        if (removed || !known.about().equals(self)) {
            return;
        }
        if (known.member() == MemberState.REMOVED) {
            leaveCluster();
            return;
        }
        if (known.leader().isPresent()) {
            leader = known.leader();
        }
        observeLag(known.appliedIndex());
        learn(known.voters());
        SessionLease current = lease;
        if (current == null) {
            return;
        }
        if (known.openEpoch() == epoch) {
            current.learn(known.voters());
            openSeenAtIndex =
                    openSeenAtIndex == 0 ? known.appliedIndex() : Math.min(openSeenAtIndex, known.appliedIndex());
            if (book.learn(known.assignments())) {
                events.bringInLine();
            }
        } else if (openSeenAtIndex > 0 && known.appliedIndex() > openSeenAtIndex) {
            end("the cluster has expired this node's session: opening a new session");
        }
    }

    /** Records a newer voter set. Acks of the current session may still be counted under an older one. */
    public void learn(VoterSet known) {
        if (known.version().compareTo(voters.version()) > 0) {
            voters = known;
            events.voterSetLearned(known);
        }
    }

    private void observeLag(long index) {
        newestIndexHeard = Math.max(newestIndexHeard, index);
        Consensus.Applied applied = consensus.applied();
        boolean now = applied.state().founded() && applied.index() < newestIndexHeard;
        if (now && !behind) {
            behindSince = loop.now();
        }
        behind = now;
        lookWhetherCaughtUp(applied);
    }

    private void lookWhetherCaughtUp(Consensus.Applied applied) {
        // A valid lease means that a majority has reported its last index. Only the first one counts, since the log may
        // grow continuously.
        if (catchUpTo == 0 && lease != null && lease.validAt(loop.now())) {
            catchUpTo = newestIndexHeard;
        }
        caughtUp |= catchUpTo > 0 && applied.state().founded() && applied.index() >= catchUpTo;
    }

    private void leaveCluster() {
        removed = true;
        end();
        events.removedFromCluster();
    }

    private void end(String why) {
        LOG.atWarn().addKeyValue("epoch", epoch).log(why);
        end();
    }

    private void end() {
        lease = null;
        openSeenAtIndex = 0;
        book.clear();
        events.sessionChanged();
    }

    private void open() {
        if (opening || stopping || removed) {
            return;
        }
        opening = true;
        epochs.nextSessionEpoch(next -> {
            firstEpoch = firstEpoch == 0 ? next : firstEpoch;
            propose(new SessionId(self, next), voters, true);
        });
    }

    /**
     * Proposes to open a session, until the log accepts or refuses it.
     *
     * @param before the voter set that was known before this session was first proposed, so before it could be open
     * @param first whether no earlier proposal of this session can be in the log. A proposal that seemed to fail may have been
     *     committed
     */
    private void propose(SessionId session, VoterSet before, boolean first) {
        if (stopping || removed) {
            opening = false;
            return;
        }
        loop.whenDone(
                consensus.propose(List.of(new Command.OpenSession(session), events.description())),
                (outcomes, failure) -> {
                    if (outcomes != null && outcomes.getFirst().accepted()) {
                        opened(session, before);
                    } else if (outcomes != null && outcomes.getFirst() instanceof Outcome.Refused(RefusalCause cause)) {
                        openRefused(cause, first && epoch == 0);
                    } else {
                        warnIfRefusedForLong(failure);
                        retry = () -> propose(session, before, first && isUnsent(failure));
                        retryAlarm.after(RETRY_AFTER);
                    }
                });
    }

    /** Retries a failed proposal to open a session immediately, if there is one. Call when the Raft peer has started. */
    public void retryOpening() {
        Runnable waiting = retry;
        retry = null;
        if (waiting != null) {
            waiting.run();
        }
    }

    private static boolean isUnsent(@Nullable Throwable failure) {
        return failure instanceof LeaderRefusedException || (failure instanceof NoQuorumException none && !none.sent());
    }

    /**
     * Logs the leader's reason, but not in the first few seconds: after a restart, the leader may still have recent renewals from
     * the previous process.
     */
    private void warnIfRefusedForLong(@Nullable Throwable failure) {
        if (failure instanceof LeaderRefusedException && ++refusals == REFUSALS_BEFORE_WARNING) {
            LOG.atWarn().addKeyValue("reason", failure.getMessage()).log("this node cannot open a session");
        }
    }

    /** Updates this node's description in the log. If that fails, it is updated with the next session. */
    public void describe() {
        if (lease != null) {
            var unused = consensus.propose(List.of(events.description()));
        }
    }

    private void opened(SessionId session, VoterSet before) {
        opening = false;
        if (removed) {
            return;
        }
        epoch = session.epoch();
        refusals = 0;
        openSeenAtIndex = 0;
        book.clear();
        events.sessionChanged();
        lease = new SessionLease(session, before, leaseDuration.toNanos());
        LOG.atInfo().addKeyValue("epoch", epoch).log("session opened");
        renew();
    }

    /** @param firstOfProcess whether the log cannot contain any session of this process */
    private void openRefused(RefusalCause cause, boolean firstOfProcess) {
        if (cause == RefusalCause.MEMBER_REMOVED) {
            opening = false;
            leaveCluster();
            return;
        }
        if (cause == RefusalCause.STALE_EPOCH && firstOfProcess) {
            events.outlived();
            return;
        }
        LOG.atWarn().addKeyValue("reason", cause).log("the cluster refused to open a session: trying again");
        loop.after(RETRY_AFTER_REFUSAL, () -> opening = false);
    }

    /** Marks a grant as released, so that this node never acts on it again. Returns false if it was released before. */
    public boolean release(GrantNumber grant) {
        return book.release(grant);
    }

    /** Allocates this node's session epochs, which increase across restarts. */
    @FunctionalInterface
    public interface EpochSource {
        /**
         * Reserves the next session epoch, which is larger than all earlier ones of this data directory. Runs {@code then}
         * on the agent's loop once the epoch is on disk.
         */
        void nextSessionEpoch(LongConsumer then);
    }
}
