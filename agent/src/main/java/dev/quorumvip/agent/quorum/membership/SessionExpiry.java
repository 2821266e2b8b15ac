package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.GrantNumber;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.quorum.lease.LeaseVoter;
import dev.quorumvip.agent.quorum.lease.VoterTable;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** On the leader: asks the voters to close lapsed sessions, and to settle a change of the voter set. */
public final class SessionExpiry {
    /** How long the leader waits for voters' answers before it repeats a question. */
    public static final Duration ASK_AGAIN = Duration.ofMillis(20);

    /**
     * When a session has no more than this left, an entry that changes nothing warms up the log for the one that will end
     * the session. After an idle time the first entry takes twice as long as the next.
     */
    private static final Duration WARM_UP_BEFORE = Duration.ofMillis(150);

    private static final Duration STAYS_WARM = Duration.ofSeconds(1);

    private static final Duration SETTLE_AGAIN = Duration.ofMillis(100);
    /** A name that no virtual IP can have. */
    private static final String NOTHING = "-";

    private static final GrantNumber NEVER_GRANTED = new GrantNumber(Long.MAX_VALUE);

    /** Learns of lapsed sessions, and gets the answers of this node's own voter. */
    public interface Listener {
        void lapsed(List<SessionId> sessions, long now);

        void closeAnswered(NodeId voter, Message.CloseReply reply);

        void settleAnswered(NodeId voter, Message.SettleReply reply);
    }

    private final NodeId self;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Consensus consensus;
    private final LeaseVoter ownVoter;
    private final SessionAges ages;
    private final Duration liveSpan;
    private final Listener listener;
    private final ExpiryWatch expiry = new ExpiryWatch(ASK_AGAIN.toNanos());
    private final SettleWatch settle = new SettleWatch(SETTLE_AGAIN.toNanos());
    private long lastEntryAt;

    public SessionExpiry(
            NodeId self,
            AgentLoop loop,
            Outbox outbox,
            Consensus consensus,
            LeaseVoter ownVoter,
            SessionAges ages,
            Duration liveSpan,
            Listener listener) {
        this.self = self;
        this.loop = loop;
        this.outbox = outbox;
        this.consensus = consensus;
        this.ownVoter = ownVoter;
        this.ages = ages;
        this.liveSpan = liveSpan;
        this.listener = listener;
    }

    public void entryApplied(long now) {
        lastEntryAt = now;
    }

    public long lastEntryAt() {
        return lastEntryAt;
    }

    /** Whether a session is being closed. */
    public boolean busy() {
        return expiry.busy();
    }

    /** Forgets all answers, because leadership has changed. */
    public void clear() {
        expiry.clear();
        settle.clear();
    }

    /** Sends the questions that are due. */
    public void ask(ClusterState state, long now) {
        askToClose(state, now);
        settle.tick(state.settling(), now)
                .ifPresent(former ->
                        toVoters(former, new Message.Settle(state.clusterId().orElseThrow(), former.version())));
    }

    /** Returns whether the answer was awaited. */
    public boolean answered(NodeId voter, Message.CloseReply reply) {
        return expiry.answered(voter, reply.session(), reply.version(), reply.dryRun(), reply.verdict());
    }

    public void settled(NodeId voter, Message.SettleReply reply) {
        settle.settled(voter, reply.version());
    }

    /** The sessions that enough voters have closed. */
    public List<SessionId> closed(VoterSet voters) {
        return expiry.ready(voters.version());
    }

    /** Whether enough voters of the former set have promised to acknowledge nothing under it. */
    public boolean isSettled(ClusterState state) {
        return state.settling().filter(settle::ready).isPresent();
    }

    /** Nanoseconds until the first session is about to lapse; not positive if one is. */
    public long quietFor(ClusterState state) {
        return untilLapses(state).min().orElse(Long.MAX_VALUE) - WARM_UP_BEFORE.toNanos();
    }

    /** Nanoseconds until {@link #ask} has work to do. */
    public long untilDue(ClusterState state) {
        long next = untilLapses(state)
                .flatMap(left -> LongStream.of(left - WARM_UP_BEFORE.toNanos(), left - VoterTable.AHEAD.toNanos()))
                .filter(span -> span > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        return state.settling().isPresent() ? Math.min(next, SETTLE_AGAIN.toNanos()) : next;
    }

    /** A release that the log always refuses. */
    public Command.Release refusedRelease() {
        return new Command.Release(NOTHING, NEVER_GRANTED, new SessionId(self, 1), TransitionReason.NODE_STOPPING);
    }

    /** How long it takes until this voter's promise to each session ends. */
    private LongStream untilLapses(ClusterState state) {
        long now = loop.now();
        return openSessions(state).mapToLong(session -> lapsesAt(session, now) - now);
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

    /** Proposes an entry that changes nothing, unless there was a recent one. */
    public void warmUpLog(long now) {
        if (now - lastEntryAt >= STAYS_WARM.toNanos()) {
            lastEntryAt = now;
            var unused = consensus.propose(List.of(refusedRelease()));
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
            ownVoter.close(close, (reply, due) -> loop.at(due, () -> listener.closeAnswered(self, reply)));
        } else if (message instanceof Message.Settle request) {
            ownVoter.settle(request, reply -> listener.settleAnswered(self, (Message.SettleReply) reply));
        }
    }
}
