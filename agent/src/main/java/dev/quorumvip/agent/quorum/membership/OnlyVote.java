package dev.quorumvip.agent.quorum.membership;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.quorum.membership.Tolerance.Cause;
import dev.quorumvip.agent.quorum.membership.Tolerance.Limit;
import dev.quorumvip.agent.quorum.nodes.NodeTable;
import dev.quorumvip.retry.Backoff;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides who has the vote in a cluster with one voter, and when it moves. The cluster stops with that machine, so the vote
 * follows the best {@link VoteClaim}. Times are readings of the monotonic clock, in nanoseconds.
 *
 * <pre>
 * After a spare has had a better claim than the voter for the whole wait: the spare is added.
 * After that: the voter with the worse claim is removed. If the claims have changed, this rolls the move back.
 * After each move: the wait before the next one between the same two machines is longer.
 * After {@link #FORGOTTEN} without a reason to move: the wait is short again.
 * </pre>
 *
 * While the vote moves, the cluster needs both machines. That is why it must not follow a flapping health check.
 */
final class OnlyVote {
    /** Short, because an installer may switch a replaced machine off within seconds of its last service. */
    static final Duration FIRST_WAIT = Duration.ofSeconds(1);

    /** Doubles with each further move. */
    static final Duration SECOND_WAIT = Duration.ofSeconds(5);

    static final Duration LONGEST_WAIT = Duration.ofMinutes(5);
    static final Duration FORGOTTEN = LONGEST_WAIT.multipliedBy(2);

    private record Candidate(NodeId node, long since) {}

    private final NodeId self;

    /** How often the vote has moved between this node and another one, in either direction. */
    private final Map<NodeId, Integer> moves = new HashMap<>();

    private Optional<Candidate> candidate = Optional.empty();
    private boolean moving;
    private long lastReasonAt;

    OnlyVote(NodeId self) {
        this.self = self;
    }

    /**
     * The member that should be the only voter: a spare with a better claim than the one voter, or the better of two voters.
     * Empty if the claims are equal, or if a voter is departing, because its vote moves anyway.
     */
    static Optional<NodeId> best(ClusterState state, Availability nodes, NodeTable peers, long now) {
        Set<NodeId> voters = state.voters().orElseThrow().members().keySet();
        if (voters.size() > 2 || state.members().size() < 2) {
            return Optional.empty();
        }
        Set<NodeId> departing = nodes.departing(state);
        if (voters.stream().anyMatch(departing::contains)) {
            return Optional.empty();
        }
        Stream<NodeId> spares = voters.size() == 1 ? nodes.spares(state).stream() : Stream.empty();
        Map<NodeId, VoteClaim> claims = new HashMap<>();
        Stream.concat(voters.stream(), spares.filter(n -> !departing.contains(n)))
                .flatMap(n -> state.member(n).stream())
                .forEach(m -> claims.put(
                        m.id(), VoteClaim.of(m, state, nodes.avoided().contains(m.id()), peers, now)));
        return claims.entrySet().stream()
                .filter(e -> voters.stream()
                        .map(claims::get)
                        .anyMatch(other -> other != null && e.getValue().compareTo(other) > 0))
                .max(Map.Entry.<NodeId, VoteClaim>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::getKey);
    }

    /**
     * On the leader, before each step: returns {@code best} if its wait is over.
     *
     * @param raft the members of the Raft group. It has two while the vote moves, and each of them leads for a part of that time
     */
    Optional<NodeId> afterWait(Optional<NodeId> best, Set<NodeId> raft, long now) {
        if (now - lastReasonAt > FORGOTTEN.toNanos()) {
            moves.clear();
        }
        if (raft.size() == 2 && !moving) {
            raft.stream().filter(n -> !n.equals(self)).forEach(other -> moves.merge(other, 1, Integer::sum));
        }
        moving = raft.size() == 2;
        if (moving || best.isPresent()) {
            lastReasonAt = now;
        }
        if (!best.equals(candidate.map(Candidate::node))) {
            candidate = best.map(node -> new Candidate(node, now));
        }
        return candidate
                .filter(c -> raft.contains(c.node)
                        || now - c.since >= waitFor(c.node).toNanos())
                .map(Candidate::node);
    }

    void leadershipChanged() {
        candidate = Optional.empty();
        moving = false;
    }

    private Duration waitFor(NodeId node) {
        int before = moves.getOrDefault(node, 0);
        return before == 0 ? FIRST_WAIT : new Backoff(SECOND_WAIT, LONGEST_WAIT).doubled(before - 1);
    }

    /** The failure tolerance while the only voter waits to give its vote to {@code successor}. */
    static Tolerance waiting(ClusterState state, NodeId successor) {
        NodeId voter = state.voters().orElseThrow().members().firstKey();
        List<String> names = state.member(successor).map(Member::name).stream().toList();
        return new Tolerance(
                0,
                true,
                Optional.of(new Limit(
                        Cause.ONLY_VOTE_MOVING, names, state.member(voter).map(Member::name), Duration.ZERO)));
    }
}
