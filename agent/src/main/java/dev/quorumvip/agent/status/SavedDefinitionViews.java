package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.agent.status.ClusterStatusReport.View;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Converts between {@link SavedDefinitions} and the status. */
public final class SavedDefinitionViews {
    private SavedDefinitionViews() {}

    /**
     * Builds the definitions from the leader's answer to a node without a replica.
     *
     * @param configured the labels in this node's configuration
     */
    public static SavedDefinitions of(UUID clusterId, NodeId self, Map<String, String> configured, View view) {
        Optional<MemberStatus> own =
                view.members().stream().filter(m -> m.id() == self.value()).findFirst();
        return new SavedDefinitions(
                clusterId,
                view.logIndex(),
                Optional.ofNullable(view.featureLevel())
                        .map(FeatureLevelStatus::level)
                        .orElse(1),
                view.rebalancing().always(),
                view.vips().stream()
                        .filter(vip -> !vip.beingDeleted())
                        .map(vip -> SavedDefinitions.Vip.of(vip.name(), vip.revision(), vip.spec()))
                        .toList(),
                0,
                view.members().stream()
                        .map(m -> new SavedDefinitions.Member(
                                m.name(),
                                ClusterAddress.parse(m.address()),
                                m.role() == Role.VOTER,
                                Optional.of(m.id())))
                        .toList(),
                own.map(MemberStatus::labels).filter(labels -> !labels.equals(configured)),
                own.filter(MemberStatus::drained).isPresent(),
                view.vips().stream().map(SavedDefinitionViews::lastNumber).max(Long::compare));
    }

    private static long lastNumber(VipStatus vip) {
        return Math.max(
                vip.revision(),
                Optional.ofNullable(vip.holder()).map(HolderStatus::grant).orElse(0L));
    }

    /** The status of the saved VIPs. VIPs with the same revision in {@code older} keep their status from there. */
    public static List<VipStatus> statuses(SavedDefinitions saved, List<VipStatus> older) {
        Map<String, VipStatus> byName = older.stream().collect(Collectors.toMap(VipStatus::name, vip -> vip));
        return saved.vips().stream()
                .map(vip -> Optional.ofNullable(byName.get(vip.name()))
                        .filter(known -> known.revision() == vip.revision())
                        .orElseGet(() -> unconfirmed(vip)))
                .toList();
    }

    private static VipStatus unconfirmed(SavedDefinitions.Vip vip) {
        return new VipStatus(
                vip.name(),
                vip.revision(),
                vip.definition().addresses().stream().map(VipAddress::toString).toList(),
                vip.parsed(),
                VipState.UNKNOWN,
                null,
                false,
                List.of(),
                null,
                List.of(),
                null,
                0);
    }
}
