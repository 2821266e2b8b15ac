package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** On the leader: asks the voters to close lapsed sessions, and to settle a change of the voter set. */
public final class SessionExpiry {
    /** How long the leader waits for voters' answers before it repeats a request. */
    public static final Duration ASK_AGAIN = Duration.ofMillis(20);

    private static final Duration SETTLE_AGAIN = Duration.ofMillis(100);
    /** Is notified of lapsed sessions, and receives the answers of this node's own voter. */
    public interface Listener {
        void lapsed(List<SessionId> sessions, long now);

        void closeAnswered(NodeId voter, Message.CloseReply reply);

        void settleAnswered(NodeId voter, Message.SettleReply reply);
    }

    private final NodeId self;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final LeaseVoter ownVoter;
    private final SessionAges ages;
    private final Supplier<Duration> firstRenewalWithin;
    private final Listener listener;
    private final ExpiryWatch expiry = new ExpiryWatch(ASK_AGAIN.toNanos());
    private final SettleWatch settle = new SettleWatch(SETTLE_AGAIN.toNanos());

    public SessionExpiry(
            NodeId self,
            AgentLoop loop,
            Outbox outbox,
            LeaseVoter ownVoter,
            SessionAges ages,
            Supplier<Duration> firstRenewalWithin,
            Listener listener) {
        this.self = self;
        this.loop = loop;
        this.outbox = outbox;

        this.ownVoter = ownVoter;
        this.ages = ages;
        this.firstRenewalWithin = firstRenewalWithin;
        this.listener = listener;
    }

    /** Whether a session is being closed. */
    public boolean busy() {
        return expiry.busy();
    }

    /** Discards all answers, because leadership has changed. */
    public void clear() {
        expiry.clear();
        settle.clear();
    }

    /** Sends the requests that are due. */
    public void ask(ClusterState state, long now) {
        askToClose(state, now);
        settle.tick(state.settling(), now)
                .ifPresent(former ->
                        toVoters(former, new Message.Settle(state.clusterId().orElseThrow(), former.version())));
    }

    /** Records an answer, and returns whether it was expected. */
    public boolean answered(NodeId voter, Message.CloseReply reply) {
        return expiry.answered(voter, reply.session(), reply.version(), reply.dryRun(), reply.verdict());
    }

    public void settled(NodeId voter, Message.SettleReply reply) {
        settle.settled(voter, reply.version());
    }

    public void settleAnnounced(NodeId voter, Message.SettleNotice notice) {
        settle.announced(voter, notice.version(), notice.within(), loop.now());
    }

    /** The sessions that enough voters have closed. */
    public List<SessionId> closed(VoterSet voters) {
        return expiry.ready(voters.version());
    }

    /** Whether enough voters of the former set have promised to acknowledge nothing under it. */
    public boolean isSettled(ClusterState state) {
        return state.settling()
                .filter(former -> settle.ready(former, loop.now()))
                .isPresent();
    }

    /** Nanoseconds until the first session is about to lapse; zero or negative if one already is. */
    public long quietFor(ClusterState state) {
        return untilLapses(state).min().orElse(Long.MAX_VALUE) - VoterTable.AHEAD.toNanos();
    }

    /** Nanoseconds until {@link #ask} has work to do. */
    public long untilDue(ClusterState state) {
        long next = untilLapses(state)
                .map(left -> left - VoterTable.AHEAD.toNanos())
                .filter(span -> span > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        return state.settling().isPresent() ? Math.min(next, SETTLE_AGAIN.toNanos()) : next;
    }

    /** The time until this voter's promise to each session ends. */
    private LongStream untilLapses(ClusterState state) {
        long now = loop.now();
        return openSessions(state).mapToLong(session -> lapsesAt(session, now) - now);
    }

    /** Asks the voters to close the sessions for which this voter's promise is ending. */
    private void askToClose(ClusterState state, long now) {
        List<SessionId> lapsed = new ArrayList<>();
        if (!ownVoter.table().inQuarantine(now)) {
            openSessions(state).forEach(session -> {
                long left = lapsesAt(session, now) - now;
                if (left <= VoterTable.AHEAD.toNanos()) {
                    lapsed.add(session);
                }
            });
        }
        listener.lapsed(lapsed, now);
        VoterSet voters = state.voters().orElseThrow();
        for (ExpiryWatch.Ask ask : expiry.tick(lapsed, voters, state.settling(), now)) {
            toVoters(
                    voters,
                    new Message.Close(state.clusterId().orElseThrow(), ask.session(), ask.version(), ask.dryRun()));
        }
    }

    private static Stream<SessionId> openSessions(ClusterState state) {
        return state.members().values().stream().flatMap(member -> member.session().stream());
    }

    /**
     * When this voter's current promise to the session ends. A session that is new in the log gets some time for its
     * first renewal.
     */
    private long lapsesAt(SessionId session, long now) {
        long shielded = ages.since(session, now) + firstRenewalWithin.get().toNanos();
        long promised = ownVoter.table().promisedUntil(session, now).orElse(now);
        return promised - shielded >= 0 ? promised : shielded;
    }

    /** Sends a message to all voters. The other nodes come first, so that they can answer while the local voter handles it. */
    private void toVoters(VoterSet voters, Message message) {
        var others = new TreeMap<>(voters.members());
        others.remove(self);
        outbox.sendToAll(others.values(), message);
        if (!voters.contains(self)) {
            return;
        }
        if (message instanceof Message.Close close) {
            ownVoter.close(close, (reply, due) -> loop.at(due, () -> listener.closeAnswered(self, reply)));
        } else if (message instanceof Message.Settle request) {
            ownVoter.settle(request, reply -> listener.settleAnswered(self, (Message.SettleReply) reply));
        }
    }
}
