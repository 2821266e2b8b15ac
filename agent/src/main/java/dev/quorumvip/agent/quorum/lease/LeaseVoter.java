package dev.quorumvip.agent.quorum.lease;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSetVersion;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.Knowledge;
import dev.quorumvip.agent.model.protocol.Message.RefusalReason;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers, as a voter, the renewal, close and settle requests of all nodes, including this one. Each promise is on disk
 * before the answer is sent.
 */
public final class LeaseVoter {
    private static final Logger LOG = LoggerFactory.getLogger(LeaseVoter.class);

    /**
     * A session that was renewed within this time is in use: pauses of a busy machine are shorter, and an agent restart takes
     * longer.
     */
    private static final Duration LULL = Duration.ofMillis(500);

    private final Map<NodeId, Renewal> renewals = new ConcurrentHashMap<>();

    /** @param intervalNanos the time since the previous renewal; 0 for the first */
    private record Renewal(SessionId session, long atNanos, long intervalNanos) {}

    private final VoterTable table;
    private final PromiseStore promises;
    private final LongSupplier clock;
    private final Consumer<RefusalReason> refusals;

    public LeaseVoter(VoterTable table, PromiseStore promises, LongSupplier clock, Consumer<RefusalReason> refusals) {
        this.table = table;
        this.promises = promises;
        this.clock = clock;
        this.refusals = refusals;
    }

    public VoterTable table() {
        return table;
    }

    /**
     * Returns why a proposal must not be appended to the log; empty if it may be. Opening a session ends the node's older
     * session. If that session is still being renewed, another agent is running on a copy of the node's data directory.
     * Thread-safe.
     */
    public Optional<String> objection(ClusterState state, List<Command> proposal) {
        return proposal.stream()
                .filter(Command.OpenSession.class::isInstance)
                .map(command -> ((Command.OpenSession) command).session())
                .filter(opening -> state.member(opening.node())
                        .flatMap(Member::session)
                        .filter(open -> !open.equals(opening) && isRenewed(open))
                        .isPresent())
                .findFirst()
                .map(opening -> "node " + opening.node() + " already runs elsewhere and is still renewing its session");
    }

    private boolean isRenewed(SessionId session) {
        Renewal last = renewals.get(session.node());
        return last != null
                && last.session.equals(session)
                && clock.getAsLong() - last.atNanos < Math.max(LULL.toNanos(), 2 * last.intervalNanos);
    }

    /**
     * Writes the length of the expected promises in advance. Otherwise a new voter would write it before its first ack, and on a
     * slow disk all leases that need this ack would expire.
     */
    public void expect(Duration promise) {
        if (promise.compareTo(VoterTable.LONGEST_PROMISE) <= 0 && table.expect(promise)) {
            PromisedRecord record = table.record();
            promises.promised(record, () -> table.written(record));
        }
    }

    /** Answers a renewal, after persisting the promise if necessary. */
    public void renew(Message.Renew renew, Knowledge known, Consumer<Message> reply) {
        long now = clock.getAsLong();
        Renewal last = renewals.get(renew.session().node());
        long interval = last != null && last.session.equals(renew.session()) ? now - last.atNanos : 0;
        renewals.put(renew.session().node(), new Renewal(renew.session(), now, interval));
        VoterTable.RenewAnswer answer = table.renew(renew.session(), renew.version(), renew.promise(), now);
        Optional<RefusalReason> refusal = answer.refusal();
        refusal.ifPresent(refusals);
        Message message = refusal.isPresent()
                ? new Message.Refusal(renew.clusterId(), renew.session(), renew.round(), refusal.get(), known)
                : new Message.Ack(renew.clusterId(), renew.session(), renew.round(), renew.version(), known);
        send(message, answer.persist(), reply);
    }

    /**
     * Answers a close request or its dry run.
     *
     * @param reply also receives the earliest time at which the answer may be sent
     */
    public void close(Message.Close close, ObjLongConsumer<Message.CloseReply> reply) {
        PromisedRecord before = table.record();
        VoterTable.CloseAnswer answer = table.close(close.session(), close.dryRun(), clock.getAsLong());
        Message.CloseReply message = new Message.CloseReply(
                close.clusterId(), close.session(), close.version(), close.dryRun(), answer.verdict());
        boolean closed = !table.record().equals(before);
        send(message, answer.persist(), told -> reply.accept(told, answer.due()));
        if (closed) {
            LOG.atInfo()
                    .addKeyValue("node", close.session().node())
                    .addKeyValue("epoch", close.session().epoch())
                    .log("session closed by this voter");
        }
    }

    public void settle(Message.Settle settle, Consumer<Message> reply) {
        VoterTable.SettleAnswer answer = table.settle(settle.version(), clock.getAsLong());
        send(new Message.SettleReply(settle.clusterId(), settle.version(), answer.settled()), answer.persist(), reply);
    }

    /**
     * Settles a version without being asked. {@code then} receives the notice for the other nodes once the promise is on disk.
     */
    public void retire(UUID clusterId, VoterSetVersion version, Consumer<Message.SettleNotice> then) {
        send(new Message.SettleNotice(clusterId, version, table.retire(version, clock.getAsLong())), true, then);
    }

    private <M extends Message> void send(M message, boolean persist, Consumer<M> reply) {
        if (persist) {
            PromisedRecord record = table.record();
            promises.promised(record, () -> {
                table.written(record);
                reply.accept(message);
            });
        } else {
            reply.accept(message);
        }
    }

    /** Persists a voter's promises. Records are written in submission order. */
    @FunctionalInterface
    public interface PromiseStore {
        /**
         * Runs {@code then} on the agent's loop once the record is on disk. An unrecoverable write error terminates the agent.
         */
        void promised(PromisedRecord record, Runnable then);
    }
}
