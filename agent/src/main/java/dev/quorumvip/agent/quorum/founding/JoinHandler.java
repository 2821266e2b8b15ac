package dev.quorumvip.agent.quorum.founding;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.FeatureLevel;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.cluster.VoterSet;
import dev.quorumvip.agent.model.finding.Diagnostic;
import dev.quorumvip.agent.model.protocol.JoinAnswers;
import dev.quorumvip.agent.model.protocol.Message;
import dev.quorumvip.agent.model.protocol.Message.JoinVerdict;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Outcome;
import dev.quorumvip.agent.model.state.RefusalCause;
import dev.quorumvip.agent.runtime.AgentLoop;
import dev.quorumvip.agent.runtime.Outbox;
import dev.quorumvip.agent.runtime.log.Consensus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts new members into this node's cluster. */
public final class JoinHandler {
    private static final Logger LOG = LoggerFactory.getLogger(JoinHandler.class);

    /**
     * Each member needs one of the 256 connections of the leader's cluster port. The rest is left for connections that are being
     * replaced, and for nodes that different members admit at the same moment.
     */
    static final int MOST_MEMBERS = 200;

    /** Requests to join that come closer together have waited on this machine, and so may the answer. */
    private static final Duration BETWEEN_LEVEL_REQUESTS = Duration.ofMillis(200);

    /** A node that still asks this long after it was first answered does not get the answers. */
    private static final Duration DEAF_AFTER = Duration.ofSeconds(3);

    private final UUID clusterId;
    private final AgentLoop loop;
    private final Outbox outbox;
    private final Consensus consensus;
    private final Supplier<VoterSet> voters;
    private final Supplier<Map<NodeId, ClusterAddress>> members;
    private final Supplier<FeatureLevel> clusterLevel;
    private final Function<SessionId, OptionalLong> promisedUntil;
    private final Set<NodeId> underWay = new HashSet<>();
    private final Map<NodeId, Unanswered> asked = new HashMap<>();

    private final Map<NodeId, Answered> answered = new TreeMap<>();

    /** A joining node that asks again although it was answered. */
    private record Answered(Message.Join join, long firstAt, long lastAt) {}

    /** A joining node, and when it was asked for its feature level. */
    private record Unanswered(Message.Join join, long atNanos) {}

    /**
     * For each joining node that had an earlier identity: the end of this voter's promise to that identity's session
     * when the node first asked. If the promise is extended later, the earlier identity still runs.
     */
    private final Map<NodeId, Long> formerPromise = new HashMap<>();

    /** Whether the earlier identity of a joining node still runs. */
    private enum Former {
        ENDED,
        /** It was heard a moment ago, and may have ended since. */
        MAYBE_ENDED,
        /** So the data directory was copied. */
        RUNS,
        /** This node cannot tell, because it has no replica of the log and gets no renewals. */
        UNKNOWN
    }

    /** @param promisedUntil until when this node as a voter has promised not to close a session; empty if it has not */
    public JoinHandler(
            UUID clusterId,
            AgentLoop loop,
            Outbox outbox,
            Consensus consensus,
            Supplier<VoterSet> voters,
            Supplier<Map<NodeId, ClusterAddress>> members,
            Supplier<FeatureLevel> clusterLevel,
            Function<SessionId, OptionalLong> promisedUntil) {
        this.clusterId = clusterId;
        this.loop = loop;
        this.outbox = outbox;
        this.consensus = consensus;
        this.voters = voters;
        this.members = members;
        this.clusterLevel = clusterLevel;
        this.promisedUntil = promisedUntil;
    }

    /**
     * A node asks to become a member. It asks again until it is answered, so one proposal at a time is enough.
     * It is first asked for its feature level.
     */
    public void handle(Message.Join join) {
        long now = loop.now();
        Unanswered before = asked.get(join.node());
        if (before != null && now - before.atNanos() < BETWEEN_LEVEL_REQUESTS.toNanos()) {
            return;
        }
        asked.put(join.node(), new Unanswered(join, now));
        outbox.send(join.address(), new Message.AskLevel(clusterId, clusterLevel.get()));
        answered(join);
    }

    private void answered(Message.Join join) {
        long now = loop.now();
        answered.values().removeIf(before -> now - before.lastAt > DEAF_AFTER.toNanos());
        answered.merge(
                join.node(), new Answered(join, now, now), (before, next) -> new Answered(join, before.firstAt, now));
    }

    /** The nodes that keep asking to join and do not react to the answers. */
    public List<Diagnostic> blocked() {
        long now = loop.now();
        return answered.values().stream()
                .filter(node ->
                        node.lastAt - node.firstAt >= DEAF_AFTER.toNanos() && now - node.lastAt <= DEAF_AFTER.toNanos())
                .<Diagnostic>map(node -> new Diagnostic.JoinBlocked(node.join.name(), node.join.address()))
                .toList();
    }

    /** A node reports the feature level that it supports. */
    public void levelAnswered(NodeId sender, FeatureLevel readable) {
        Unanswered waits = asked.remove(sender);
        if (waits == null) {
            return;
        }
        answered.remove(sender);
        FeatureLevel level = clusterLevel.get();
        if (readable.covers(level)) {
            admit(waits.join());
        } else {
            outbox.send(waits.join().address(), new JoinAnswers(waits.join()).tooOld(level, readable));
        }
    }

    /** Accepts the node. If it had an earlier identity that has ended, it replaces that member. */
    private void admit(Message.Join join) {
        Command addition = new Command.AddMember(join.node(), join.name(), join.address());
        switch (join.former().map(former -> fateOf(former, join.node())).orElse(Former.ENDED)) {
            case ENDED ->
                propose(
                        join,
                        join.former()
                                .<Command>map(former ->
                                        new Command.SucceedMember(join.node(), join.name(), join.address(), former))
                                .orElse(addition));
            case RUNS -> propose(join, addition);
            case MAYBE_ENDED -> outbox.send(join.address(), new JoinAnswers(join).formerMayRun());
            case UNKNOWN -> outbox.send(join.address(), new Message.Beacon(clusterId, voters.get()));
        }
    }

    /**
     * Finds out whether the earlier identity still runs. A node always stops before it takes a new identity. So if the
     * earlier one still renews its session, the data directory was copied.
     */
    private Former fateOf(NodeId former, NodeId successor) {
        ClusterState state = consensus.applied().state();
        if (!state.founded()) {
            return Former.UNKNOWN;
        }
        OptionalLong promise =
                state.member(former).flatMap(Member::session).map(promisedUntil).orElse(OptionalLong.empty());
        if (promise.isEmpty()) {
            formerPromise.remove(successor);
            return Former.ENDED;
        }
        long first = formerPromise.computeIfAbsent(successor, node -> promise.getAsLong());
        return promise.getAsLong() - first > 0 ? Former.RUNS : Former.MAYBE_ENDED;
    }

    private void propose(Message.Join join, Command admission) {
        if (underWay.contains(join.node()) || !hasRoomFor(join, admission)) {
            return;
        }
        underWay.add(join.node());
        loop.whenDone(consensus.propose(List.of(admission)), (outcomes, failure) -> {
            underWay.remove(join.node());
            answer(join, failure == null ? Optional.of(outcomes.getFirst()) : Optional.empty());
        });
    }

    /** Answers the node if there is no room. One that is a member, or replaces one, needs none. */
    private boolean hasRoomFor(Message.Join join, Command admission) {
        Map<NodeId, ClusterAddress> now = members.get();
        if (now.containsKey(join.node())
                || now.containsValue(join.address())
                || (admission instanceof Command.SucceedMember succession && now.containsKey(succession.former()))) {
            return true;
        }
        if (now.size() >= MOST_MEMBERS) {
            outbox.send(join.address(), new JoinAnswers(join).full(now.size(), MOST_MEMBERS));
            return false;
        }
        if (now.size() + underWay.size() >= MOST_MEMBERS) {
            outbox.send(join.address(), new JoinAnswers(join).busy());
            return false;
        }
        return true;
    }

    private void answer(Message.Join join, Optional<Outcome> outcome) {
        Message reply = outcome.isEmpty()
                ? new JoinAnswers(join).noQuorum()
                : switch (outcome.get()) {
                    case Outcome.Accepted accepted -> {
                        LOG.atInfo()
                                .addKeyValue("node", join.node())
                                .addKeyValue("name", join.name())
                                .addKeyValue("address", join.address())
                                .log("node joined the cluster");
                        yield new Message.JoinReply(
                                join.node(),
                                JoinVerdict.ACCEPTED,
                                Optional.of(clusterId),
                                Optional.of(voters.get()),
                                "");
                    }
                    case Outcome.Refused(RefusalCause cause) -> new JoinAnswers(join).refusedByLog(cause);
                };
        outbox.send(join.address(), reply);
        if (outcome.equals(Optional.of(new Outcome.Refused(RefusalCause.MEMBER_REMOVED)))) {
            // The refusal is only text. With the voters, a former spare tries to open a session, and so learns of its
            // removal.
            outbox.send(join.address(), new Message.Beacon(clusterId, voters.get()));
        }
    }
}
