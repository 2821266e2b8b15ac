package dev.quorumvip.agent.model.state;

import dev.quorumvip.agent.model.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The difference between two states of one log.
 *
 * @param base the log index of the older state; {@link #WHOLE} if the delta is relative to the empty state
 * @param index the log index of the newer state
 * @param changed the newer state, without the VIPs and members that are the same in both
 */
public record StateDelta(
        long base, long index, ClusterState changed, List<String> deletedVips, List<NodeId> droppedMembers) {
    public static final long WHOLE = -1;

    public static StateDelta between(long base, ClusterState before, long index, ClusterState after) {
        SortedMap<String, Vip> vips = new TreeMap<>();
        List<String> deleted = new ArrayList<>();
        for (VipChanges.Changed vip : VipChanges.between(before, after)) {
            vip.after().ifPresentOrElse(now -> vips.put(vip.name(), now), () -> deleted.add(vip.name()));
        }
        SortedMap<NodeId, Member> members = new TreeMap<>(after.members());
        members.entrySet().removeAll(before.members().entrySet());
        List<NodeId> dropped = before.members().keySet().stream()
                .filter(node -> after.member(node).isEmpty())
                .toList();
        return new StateDelta(
                base,
                index,
                after.withVips(vips, after.lastGrant()).withMembers(members, after.removed()),
                deleted,
                dropped);
    }

    /** @param known the state at {@link #base}; ignored if this delta is the whole state */
    public ClusterState applyTo(ClusterState known) {
        if (base == WHOLE) {
            return changed;
        }
        VipTable vips = known.table();
        for (String name : deletedVips) {
            vips = vips.without(name);
        }
        for (Vip vip : changed.vips().values()) {
            vips = vips.with(vip);
        }
        SortedMap<NodeId, Member> members = new TreeMap<>(known.members());
        droppedMembers.forEach(node -> members.remove(node));
        members.putAll(changed.members());
        return changed.withVips(vips, changed.lastGrant()).withMembers(members, changed.removed());
    }
}
