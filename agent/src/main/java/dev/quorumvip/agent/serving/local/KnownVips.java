package dev.quorumvip.agent.serving.local;

import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.model.state.Vip;
import dev.quorumvip.agent.placement.eligibility.EligibilityReporter.Defined;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The VIPs' definitions, as this node knows them.
 *
 * @param selecting the VIPs that this node may hold
 */
public record KnownVips(SortedMap<String, VipDefinition> all, SortedMap<String, Defined> selecting) {
    static KnownVips of(ClusterState state, NodeId self) {
        Optional<Member> member = state.member(self);
        SortedMap<String, VipDefinition> all = new TreeMap<>();
        SortedMap<String, Defined> selecting = new TreeMap<>();
        for (Vip vip : state.vips().values()) {
            if (!vip.deleted()) {
                all.put(vip.name(), vip.definition());
                if (vip.definition().selects(nameOf(member), labelsOf(member))) {
                    selecting.put(vip.name(), new Defined(vip.number(), vip.definition()));
                }
            }
        }
        return new KnownVips(all, selecting);
    }

    /** A cheap test whether two states have different definitions, or select different ones for this node. */
    static boolean differ(ClusterState before, ClusterState after, NodeId self) {
        return before.founded() != after.founded()
                || before.lastDefinition() != after.lastDefinition()
                || before.vips().size() != after.vips().size()
                || !nameOf(before.member(self)).equals(nameOf(after.member(self)))
                || !labelsOf(before.member(self)).equals(labelsOf(after.member(self)));
    }

    private static String nameOf(Optional<Member> member) {
        return member.map(Member::name).orElse("");
    }

    private static SortedMap<String, String> labelsOf(Optional<Member> member) {
        return member.map(Member::labels).orElseGet(TreeMap::new);
    }

    /** The definitions of the VIPs that this node may hold. */
    public Map<String, VipDefinition> own() {
        Map<String, VipDefinition> own = new TreeMap<>();
        selecting.forEach((name, vip) -> own.put(name, vip.definition()));
        return own;
    }
}
