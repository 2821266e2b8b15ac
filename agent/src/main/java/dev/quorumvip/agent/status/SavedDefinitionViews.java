package dev.quorumvip.agent.status;

import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.quorum.recovery.SavedDefinitions;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows {@link SavedDefinitions} in the status. */
public final class SavedDefinitionViews {
    private SavedDefinitionViews() {}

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
