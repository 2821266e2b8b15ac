package dev.quorumvip.operator.service.plan;

import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.Obstacle;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.operator.quorum.QuorumView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses planned moves. The agents never move a working address for these reasons by themselves.
 *
 * <ul>
 *   <li>A Service's address leaves a node with the condition NetworkUnavailable, if another node can hold it.
 *   <li>Services' addresses that have just come up are spread, because the first agent to be ready gets them all.
 *   <li>A VirtualIP for which a user asks is moved if that evens out the load.
 * </ul>
 */
public final class MovePlanner {
    /** Why a VIP moves. */
    public enum Cause {
        NETWORK_UNAVAILABLE,
        UNEVEN
    }

    /** A move from one node to another. */
    public record Move(String vip, String from, String to, Cause cause) {}

    /** An anti-affinity group on a node. */
    private record Place(String group, String node) {}

    private final QuorumView view;
    private final Set<String> withoutNetwork;
    private final Map<String, Integer> load = new HashMap<>();
    private final Map<Place, Integer> ofGroups = new HashMap<>();
    private final List<Move> moves = new ArrayList<>();

    private MovePlanner(QuorumView view, Set<String> withoutNetwork) {
        this.view = view;
        this.withoutNetwork = withoutNetwork;
    }

    /**
     * All moves that are due, the urgent ones first.
     *
     * @param ofServices the VIPs of Services
     * @param spreadable the VIPs that may move to even out the load
     * @param underway the destination of each VIP whose move the view may not show yet
     */
    public static List<Move> plan(
            QuorumView view,
            Set<String> withoutNetwork,
            Set<String> ofServices,
            Set<String> spreadable,
            Map<String, String> underway) {
        MovePlanner planner = new MovePlanner(view, withoutNetwork);
        List<VipStatus> movable = new ArrayList<>();
        for (VipStatus vip : view.vips().values()) {
            Optional.ofNullable(underway.get(vip.name()))
                    .or(() -> Optional.ofNullable(vip.holder()).map(HolderStatus::name))
                    .ifPresent(node -> planner.count(vip, node, 1));
            if (vip.state() == VipState.HELD
                    && !underway.containsKey(vip.name())
                    && !Boolean.TRUE.equals(vip.spec().paused())) {
                movable.add(vip);
            }
        }
        movable.removeIf(vip -> ofServices.contains(vip.name()) && planner.evacuate(vip));
        movable.stream().filter(vip -> spreadable.contains(vip.name())).forEach(planner::spread);
        return planner.moves;
    }

    /** Returns whether the VIP's node has no network. */
    private boolean evacuate(VipStatus vip) {
        boolean stranded = withoutNetwork.contains(holder(vip));
        if (stranded) {
            best(vip).ifPresent(node -> move(vip, node, Cause.NETWORK_UNAVAILABLE));
        }
        return stranded;
    }

    private void spread(VipStatus vip) {
        String holder = holder(vip);
        candidates(vip)
                .filter(node -> priority(vip, node) >= priority(vip, holder))
                .filter(node -> vip.spec().antiAffinity() == null || ofGroup(vip, node) < ofGroup(vip, holder))
                .min(Comparator.comparing(this::load))
                .filter(node -> load(holder) - load(node) >= 2)
                .ifPresent(node -> move(vip, node, Cause.UNEVEN));
    }

    private Optional<String> best(VipStatus vip) {
        return candidates(vip)
                .min(Comparator.comparing((String node) -> ofGroup(vip, node))
                        .thenComparing(node -> -priority(vip, node))
                        .thenComparing(this::load));
    }

    private Stream<String> candidates(VipStatus vip) {
        Map<String, Set<Obstacle>> obstacles = vip.obstaclesByNode();
        return view.members().keySet().stream()
                .filter(node -> !node.equals(holder(vip)) && !withoutNetwork.contains(node))
                .filter(node -> obstacles.getOrDefault(node, Set.of()).stream()
                        .noneMatch(obstacle -> obstacle.excludes() || obstacle == Obstacle.CUT_OFF));
    }

    private void move(VipStatus vip, String to, Cause cause) {
        count(vip, holder(vip), -1);
        count(vip, to, 1);
        moves.add(new Move(vip.name(), holder(vip), to, cause));
    }

    private void count(VipStatus vip, String node, int change) {
        load.merge(node, change, Integer::sum);
        place(vip, node).ifPresent(place -> ofGroups.merge(place, change, Integer::sum));
    }

    /** How many VIPs of this one's anti-affinity group the node has. */
    private int ofGroup(VipStatus vip, String node) {
        return place(vip, node).map(ofGroups::get).orElse(0);
    }

    private static Optional<Place> place(VipStatus vip, String node) {
        return Optional.ofNullable(vip.spec().antiAffinity()).map(group -> new Place(group, node));
    }

    private int load(String node) {
        return load.getOrDefault(node, 0);
    }

    private static int priority(VipStatus vip, String node) {
        Map<String, Integer> priorities = vip.spec().priorities();
        return priorities == null ? VipSpec.DEFAULT_PRIORITY : priorities.getOrDefault(node, VipSpec.DEFAULT_PRIORITY);
    }

    private static String holder(VipStatus vip) {
        return Objects.requireNonNull(vip.holder()).name();
    }
}
