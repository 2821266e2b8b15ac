package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.state.Assignment;
import dev.quorumvip.agent.model.state.Transition;
import dev.quorumvip.agent.model.state.TransitionReason;
import dev.quorumvip.agent.model.state.Vip;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tracks where the VIPs of each anti-affinity group are during one plan, and finds the moves that separate them. A group moves
 * one VIP at a time, so that its other VIPs keep serving.
 */
final class AntiAffinity {
    /** @param gain how much higher the VIP's priority is on that node than on its holder */
    record Move(Vip vip, NodeId to, int gain) {}

    /** The VIP that prefers the other node goes first, and then the one that arrived last. */
    private static final Comparator<Move> BEST_FIRST = Comparator.comparingInt(Move::gain)
            .thenComparingLong(move -> grant(move.vip()))
            .reversed();

    private final Map<String, Group> groups = new TreeMap<>();

    /** @param arrived whether the holder has the VIP on its interface */
    AntiAffinity(Collection<Vip> vips, Predicate<Vip> arrived) {
        for (Vip vip : vips) {
            vip.definition().antiAffinity().ifPresent(name -> {
                Group group = groups.computeIfAbsent(name, first -> new Group());
                vip.assignment().ifPresent(assignment -> {
                    group.moving |= assignment.revoked() || !arrived.test(vip);
                    if (!assignment.revoked()) {
                        group.add(vip, assignment.session().node());
                    }
                });
            });
        }
    }

    /** Whether some node has several VIPs of one group. */
    boolean isAnyShared() {
        return groups.values().stream()
                .flatMap(group -> group.byNode.values().stream())
                .anyMatch(vips -> vips.size() > 1);
    }

    /** How many other VIPs of this one's group the node has. */
    long peers(Vip vip, NodeId node) {
        return groupOf(vip)
                .map(group -> group.on(node).size() - (vip.holder().equals(Optional.of(node)) ? 1 : 0))
                .orElse(0);
    }

    /** Records that an unassigned VIP goes to this node. */
    void assigned(Vip vip, NodeId node) {
        groupOf(vip).ifPresent(group -> group.add(vip, node));
        moves(vip);
    }

    void moves(Vip vip) {
        groupOf(vip).ifPresent(group -> group.moving = true);
    }

    /**
     * Chooses the next separating move of each group. Call it after the assignments.
     *
     * @param nodes the nodes that can hold VIPs
     * @param possible the moves that a VIP could make now
     */
    void plan(Set<NodeId> nodes, Function<Vip, List<Move>> possible) {
        groups.values().stream()
                .filter(group -> !group.moving)
                .forEach(group -> group.next = group.search(nodes, possible));
    }

    /** Whether the VIP may move for priority or balance. Such a move could undo a separation that is under way. */
    boolean isAtRest(Vip vip) {
        return groupOf(vip).map(group -> !group.moving && group.next.isEmpty()).orElse(true);
    }

    /** The VIPs to revoke now, from the groups in which nothing else moves. */
    List<Vip> toSeparate() {
        return groups.values().stream()
                .filter(group -> !group.moving)
                .flatMap(group -> group.next.stream())
                .toList();
    }

    private Optional<Group> groupOf(Vip vip) {
        return vip.definition().antiAffinity().map(groups::get);
    }

    private static long grant(Vip vip) {
        return vip.assignment().map(Assignment::grant).orElseThrow().value();
    }

    private static final class Group {
        private final Map<NodeId, List<Vip>> byNode = new TreeMap<>();
        private boolean moving;
        private Optional<Vip> next = Optional.empty();

        void add(Vip vip, NodeId node) {
            byNode.computeIfAbsent(node, first -> new ArrayList<>()).add(vip);
        }

        List<Vip> on(NodeId node) {
            return byNode.getOrDefault(node, List.of());
        }

        /**
         * Searches breadth first for a chain of moves from a crowded node to one with at least two VIPs fewer, because a VIP may
         * first have to make room for another. Returns the VIP of the chain's last move. Without such a chain, no placement is
         * more even.
         */
        Optional<Vip> search(Set<NodeId> nodes, Function<Vip, List<Move>> possible) {
            int fewest = nodes.stream().mapToInt(node -> on(node).size()).min().orElse(0);
            List<NodeId> crowded = byNode.keySet().stream()
                    .filter(node -> on(node).size() - fewest > 1)
                    .sorted(Comparator.comparing(node -> -on(node).size()))
                    .toList();
            Set<NodeId> seen = new HashSet<>();
            for (NodeId source : crowded) {
                Deque<NodeId> queue = new ArrayDeque<>(seen.add(source) ? List.of(source) : List.of());
                while (!queue.isEmpty()) {
                    for (Move move : movesFrom(queue.remove(), possible)) {
                        if (on(source).size() - on(move.to()).size() > 1) {
                            return Optional.of(move.vip());
                        } else if (seen.add(move.to())) {
                            queue.add(move.to());
                        }
                    }
                }
            }
            return Optional.empty();
        }

        private List<Move> movesFrom(NodeId node, Function<Vip, List<Move>> possible) {
            return on(node).stream()
                    .filter(vip -> !vip.definition().paused() && !wasPutBeside(vip, on(node)))
                    .flatMap(vip -> possible.apply(vip).stream())
                    .filter(move -> !undoesAMove(move))
                    .sorted(BEST_FIRST)
                    .toList();
        }

        /** A user or the operator may be emptying that node, and would have to move the VIP off it again and again. */
        private static boolean undoesAMove(Move move) {
            return requestedMove(move.vip()).flatMap(Transition::from).equals(Optional.of(move.to()));
        }

        private static Optional<Transition> requestedMove(Vip vip) {
            return vip.lastTransition().filter(last -> last.reason() == TransitionReason.MOVED);
        }

        /** Whether a user moved the VIP to where the others were already. Then those make room, if they can. */
        private static boolean wasPutBeside(Vip vip, List<Vip> all) {
            return requestedMove(vip).isPresent()
                    && all.size() > 1
                    && all.stream().allMatch(other -> grant(other) <= grant(vip));
        }
    }
}
