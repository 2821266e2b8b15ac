package dev.quorumvip.agent.app.recovery;

import dev.quorumvip.agent.app.member.ClusterStatusReport.View;
import dev.quorumvip.agent.model.cluster.ClusterAddress;
import dev.quorumvip.agent.model.cluster.NodeId;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.DefinitionReader;
import dev.quorumvip.agent.model.definition.DefinitionReader.Reading;
import dev.quorumvip.agent.model.definition.DefinitionWriter;
import dev.quorumvip.agent.model.definition.VipDefinition;
import dev.quorumvip.agent.model.state.ClusterState;
import dev.quorumvip.agent.model.state.Member;
import dev.quorumvip.agent.runtime.log.Consensus.Applied;
import dev.quorumvip.agent.storage.SavedDefinitions;
import dev.quorumvip.api.FeatureLevelStatus;
import dev.quorumvip.api.HolderStatus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberStatus;
import dev.quorumvip.api.Role;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipState;
import dev.quorumvip.api.VipStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Converts to and from {@link SavedDefinitions}. */
public final class Definitions {
    private Definitions() {}

    /** From a replica of the log. */
    public static SavedDefinitions of(UUID clusterId, NodeId self, Applied applied) {
        ClusterState state = applied.state();
        Optional<Member> own = state.member(self);
        return new SavedDefinitions(
                clusterId,
                applied.index(),
                state.level().value(),
                state.keptEven(),
                state.vips().values().stream()
                        .filter(vip -> !vip.deleted())
                        .map(vip -> vip(vip.name(), vip.number().value(), DefinitionWriter.write(vip.definition())))
                        .toList(),
                state.voters().map(voters -> voters.version().value()).orElse(0L),
                state.members().values().stream()
                        .map(m -> new SavedDefinitions.Member(m.name(), m.address(), state.isVoter(m.id())))
                        .toList(),
                own.filter(Member::labelled).map(Member::labels),
                own.filter(Member::drained).isPresent(),
                Optional.of(Math.max(state.lastGrant(), state.lastDefinition())));
    }

    /**
     * From the leader's answer to a node without a replica.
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
                        .map(vip -> vip(vip.name(), vip.revision(), vip.spec()))
                        .toList(),
                0,
                view.members().stream()
                        .map(m -> new SavedDefinitions.Member(
                                m.name(), ClusterAddress.parse(m.address()), m.role() == Role.VOTER))
                        .toList(),
                own.map(MemberStatus::labels).filter(labels -> !labels.equals(configured)),
                own.filter(MemberStatus::drained).isPresent(),
                view.vips().stream().map(Definitions::lastNumber).max(Long::compare));
    }

    private static long lastNumber(VipStatus vip) {
        return Math.max(
                vip.revision(),
                Optional.ofNullable(vip.holder()).map(HolderStatus::grant).orElse(0L));
    }

    private static SavedDefinitions.Vip vip(String name, long revision, VipSpec spec) {
        return new SavedDefinitions.Vip(name, revision, new String(Json.bytes(spec), StandardCharsets.UTF_8));
    }

    /** The status of the saved VIPs. Those that are the same in {@code older} keep what it says of them. */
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
                definition(vip).addresses().stream().map(VipAddress::toString).toList(),
                spec(vip),
                VipState.UNKNOWN,
                null,
                false,
                List.of(),
                null,
                List.of(),
                null,
                0);
    }

    static VipDefinition definition(SavedDefinitions.Vip vip) {
        return switch (DefinitionReader.read(Json.tree(spec(vip)))) {
            case Reading.Read(VipDefinition definition) -> definition;
            case Reading.Wrong(var problems) ->
                throw new IllegalStateException("the saved virtual IP " + vip.name() + " is invalid: "
                        + problems.stream().map(Object::toString).collect(Collectors.joining("; ")));
        };
    }

    static VipSpec spec(SavedDefinitions.Vip vip) {
        try {
            return Json.read(vip.spec().getBytes(StandardCharsets.UTF_8), VipSpec.class);
        } catch (IOException e) {
            throw new UncheckedIOException("the saved virtual IP " + vip.name() + " cannot be read", e);
        }
    }
}
