package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.SessionId;
import dev.quorumvip.agent.model.protocol.Message.CloseReply;
import dev.quorumvip.agent.model.protocol.Message.CloseVerdict;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.membership.MembershipPlanner.Successors;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Knows which nodes should lead next.
 *
 * <p>A leader must hear all nodes that have a lease. If the link to one is cut, it asks the voters again and again to
 * close that node's session, and those that hear the node refuse. So the leader learns which voter should lead in
 * its place. The voters learn not to choose that leader again soon.
 */
public final class SuccessorChooser {

    /**
     * A node that did not take over leadership when asked is not asked again for this long, because the log accepts no
     * entries during a transfer.
     */
    private static final Duration PASS_OVER = Duration.ofSeconds(10);

    /**
     * A node is second choice for this long after it opened its session. A new leader accepts no proposals before it has
     * applied the whole log. With three agents on one machine, a thousand entries take half this time.
     */
    public static final Duration NEWCOMER = Duration.ofSeconds(5);

    /** A voter that refuses for this long gets renewals that the leader does not. A few lost datagrams explain less. */
    public static final Duration HEARS_MORE = Duration.ofMillis(500);

    /** A voter that did not hear all nodes itself has to refuse for this long. So leaders take turns slowly if none does. */
    public static final Duration TAKES_TURN = Duration.ofSeconds(10);

    /** How long a leader that did not hear all nodes is second choice. Nothing tells when its link works again. */
    private static final Duration AVOID = Duration.ofMinutes(10);

    /** Refusals that are further apart have nothing to do with each other. A leader asks ten times as often. */
    private static final Duration LONGEST_GAP = Duration.ofMillis(200);

    private final NodeTable peers;
    private final SessionAges ages;
    private final LinkLosses losses;
    private final Duration eligibleSpan;
    private final Map<NodeId, Long> passedOverUntil = new HashMap<>();
    private final Map<NodeId, Long> avoidedUntil = new HashMap<>();
    private final Map<Dispute, Refusals> refusals = new HashMap<>();
    private OptionalLong handedOverAt = OptionalLong.empty();

    /** @param other the voter if this node leads, else the leader */
    private record Dispute(NodeId other, SessionId session) {}

    private record Refusals(long firstAt, long lastAt) {}

    public SuccessorChooser(NodeTable peers, SessionAges ages, LinkLosses losses, Duration eligibleSpan) {
        this.peers = peers;
        this.ages = ages;
        this.losses = losses;
        this.eligibleSpan = eligibleSpan;
    }

    /** A node that is stopping, cannot write or lacks the log is no successor, because another election would follow. */
    public Successors at(ClusterState state, long now) {
        Set<NodeId> able = peers.eligible(eligibleSpan, now).stream()
                .filter(node -> !applies(passedOverUntil, node, now)
                        && !peers.cannotWrite(node, now)
                        && !peers.lacksLog(node, now))
                .collect(Collectors.toSet());
        Set<NodeId> secondChoice = able.stream()
                .filter(node -> isNew(state, node, now)
                        || applies(avoidedUntil, node, now)
                        || losses.isLossy(node)
                        || peers.staysBehind(node, now))
                .collect(Collectors.toSet());
        return new Successors(able, secondChoice);
    }

    public void passOver(NodeId node, long now) {
        passedOverUntil.put(node, now + PASS_OVER.toNanos());
    }

    /** On the leader: a voter has answered. Returns whether it should lead instead. That may be a witness too. */
    public boolean hearsMore(NodeId voter, CloseReply reply, long now) {
        Duration needed = applies(avoidedUntil, voter, now) ? TAKES_TURN : HEARS_MORE;
        return refusedFor(voter, reply, now) >= needed.toNanos()
                && !applies(passedOverUntil, voter, now)
                && !peers.lacksLog(voter, now);
    }

    /** On the leader: whether its own link may be the one that loses datagrams. */
    public boolean suspectsOwnLink(long now) {
        return (handedOverAt.isEmpty() || now - handedOverAt.getAsLong() >= AVOID.toNanos()) && losses.areAllLossy();
    }

    /** The leader does that once in ten minutes, so that leaders take turns slowly if the whole network loses datagrams. */
    public void handsOverLossyLinks(long now) {
        handedOverAt = OptionalLong.of(now);
    }

    /** On a voter: it has answered the leader. It draws its conclusion before the leader does. */
    public void answered(NodeId leader, CloseReply reply, long now) {
        if (refusedFor(leader, reply, now) >= HEARS_MORE.toNanos() / 2) {
            avoidedUntil.put(leader, now + AVOID.toNanos());
        }
    }

    private long refusedFor(NodeId other, CloseReply reply, long now) {
        if (reply.verdict() != CloseVerdict.STILL_PROMISED) {
            return 0;
        }
        refusals.values().removeIf(run -> now - run.lastAt > LONGEST_GAP.toNanos());
        Dispute dispute = new Dispute(other, reply.session());
        Refusals before = refusals.get(dispute);
        long firstAt = before == null ? now : before.firstAt;
        refusals.put(dispute, new Refusals(firstAt, now));
        return now - firstAt;
    }

    private boolean isNew(ClusterState state, NodeId node, long now) {
        return state.member(node)
                .flatMap(Member::session)
                .filter(session -> now - ages.since(session, now) >= NEWCOMER.toNanos())
                .isEmpty();
    }

    private static boolean applies(Map<NodeId, Long> until, NodeId node, long now) {
        return until.getOrDefault(node, now) - now > 0;
    }
}
