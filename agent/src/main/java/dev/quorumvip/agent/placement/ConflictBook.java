package dev.quorumvip.agent.placement;

import dev.quorumvip.agent.model.cluster.MacAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.protocol.Message.Claimant;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Command;
import dev.quorumvip.agent.model.state.ConflictKind;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.model.state.VipConflict;
import dev.quorumvip.agent.quorum.nodes.ReportKind;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Collects, on the leader, the nodes' reports of address conflicts, and decides what the log should record.
 *
 * <ul>
 *   <li>A conflict that the log does not have yet is recorded, at most once in each interval.
 *   <li>When all nodes that reported it say that it is over, or report nothing for long, its end is recorded.
 *   <li>A conflict from before a VIP was first bound ends when the VIP is bound; that needs no record.
 * </ul>
 *
 * <p>If there are several, the holder's report comes first. A recorded conflict stays for as long as any node reports
 * it. Times are clock readings in nanoseconds.
 */
public final class ConflictBook {

    /** A machine that changes its MAC address all the time must not fill the log. */
    public static final Duration CHANGE_INTERVAL = Duration.ofMinutes(1);

    private final Map<String, SortedMap<NodeId, Told>> told = new HashMap<>();
    private final Map<String, Long> changed = new HashMap<>();
    /** Nodes whose last report said that the conflict is over. */
    private final Map<String, Set<NodeId>> ended = new HashMap<>();

    private final Predicate<Vip> wasServed;
    private long leadingSince;

    private record Told(Claimant claimant, long atNanos) {}

    /** @param wasServed whether this process has seen a VIP on an interface. If not, the VIP is probed as if it were new */
    public ConflictBook(Predicate<Vip> wasServed) {
        this.wasServed = wasServed;
    }

    /** Call it when this node becomes leader. It does not have the reports that the former leader got. */
    public void begin(long now) {
        told.clear();
        changed.clear();
        ended.clear();
        leadingSince = now;
    }

    /**
     * A node has reported a conflict or its end.
     *
     * @param claimant the machine that has the address; empty if the sender reports that the conflict is over
     */
    public void heard(NodeId sender, String vip, Optional<Claimant> claimant, long now) {
        SortedMap<NodeId, Told> byNode = told.computeIfAbsent(vip, name -> new TreeMap<>());
        Set<NodeId> over = ended.computeIfAbsent(vip, name -> new HashSet<>());
        if (claimant.isPresent()) {
            byNode.put(sender, new Told(claimant.get(), now));
            over.remove(sender);
        } else {
            byNode.remove(sender);
            over.add(sender);
        }
    }

    /**
     * The commands to propose.
     *
     * @param epochMillis wall-clock time, for display only
     */
    public List<Command> commands(ClusterState state, long now, long epochMillis) {
        told.keySet().retainAll(state.vips().keySet());
        changed.keySet().retainAll(state.vips().keySet());
        ended.keySet().retainAll(state.vips().keySet());
        told.values().forEach(byNode -> byNode.values().removeIf(t -> now - t.atNanos > ReportKind.LIFETIME.toNanos()));
        told.values().removeIf(Map::isEmpty);
        List<Command> commands = new ArrayList<>();
        for (Vip vip : state.vips().values()) {
            if (!vip.deleted() && (vip.conflict().isPresent() || told.containsKey(vip.name()))) {
                news(vip, state, now, epochMillis)
                        .ifPresent(conflict ->
                                commands.add(new Command.ReportConflict(vip.name(), vip.number(), conflict)));
            }
        }
        return commands;
    }

    /**
     * @return the change to record: a conflict, or an empty inner value for the end of one; empty if there is no change
     */
    private Optional<Optional<VipConflict>> news(Vip vip, ClusterState state, long now, long epochMillis) {
        Optional<VipConflict> logged = vip.conflict();
        List<VipConflict> heard = heard(vip, state, epochMillis);
        if (heard.isEmpty()) {
            return logged.isPresent() && isOver(vip, logged.get(), now)
                    ? Optional.of(Optional.empty())
                    : Optional.empty();
        }
        if (logged.filter(conflict -> heard.stream().anyMatch(conflict::sameAs)).isPresent()) {
            return Optional.empty();
        }
        Long before = changed.get(vip.name());
        boolean another = logged.filter(conflict -> conflict.kind() != ConflictKind.BEFORE_CLAIM)
                .filter(conflict -> !hasEnded(vip, conflict))
                .isPresent();
        if (another && before != null && now - before < CHANGE_INTERVAL.toNanos()) {
            return Optional.empty();
        }
        changed.put(vip.name(), now);
        return Optional.of(Optional.of(heard.getFirst()));
    }

    private boolean isOver(Vip vip, VipConflict conflict, long now) {
        return conflict.kind() == ConflictKind.BEFORE_CLAIM
                ? isClaimed(vip, conflict.address())
                : hasEnded(vip, conflict) || now - leadingSince > ReportKind.LIFETIME.toNanos();
    }

    private boolean hasEnded(Vip vip, VipConflict conflict) {
        return ended.getOrDefault(vip.name(), Set.of()).contains(conflict.reporter());
    }

    /** The reports that count, the most important first. */
    private List<VipConflict> heard(Vip vip, ClusterState state, long epochMillis) {
        return told.getOrDefault(vip.name(), new TreeMap<>()).entrySet().stream()
                .filter(each -> counts(vip, each.getValue().claimant))
                .filter(each -> !accusesHolder(vip, state, each.getKey(), each.getValue().claimant))
                .sorted(Comparator.comparing(
                        each -> vip.holder().filter(each.getKey()::equals).isEmpty()))
                .map(each -> conflict(each.getKey(), each.getValue().claimant, epochMillis))
                .toList();
    }

    /**
     * Whether a report counts: the address has to belong to the VIP, and reports from before it was first bound do
     * not count afterwards.
     */
    private boolean counts(Vip vip, Claimant claimant) {
        return vip.definition().addresses().stream().anyMatch(a -> a.ip().equals(claimant.address()))
                && !(claimant.kind() == ConflictKind.BEFORE_CLAIM && isClaimed(vip, claimant.address()));
    }

    private boolean isClaimed(Vip vip, InetAddress address) {
        return vip.hasClaimed(address) && wasServed.test(vip);
    }

    /** Whether another node says that the VIP's holder is the one that wrongly has it: it does not know of the last move. */
    private static boolean accusesHolder(Vip vip, ClusterState state, NodeId reporter, Claimant claimant) {
        return vip.holder()
                .filter(holder -> !holder.equals(reporter))
                .flatMap(state::member)
                .filter(holder -> holder.macs().contains(new MacAddress(claimant.mac())))
                .isPresent();
    }

    private static VipConflict conflict(NodeId reporter, Claimant claimant, long epochMillis) {
        return new VipConflict(
                claimant.address(), new MacAddress(claimant.mac()), claimant.kind(), reporter, epochMillis);
    }
}
