package dev.quorumvip.agent.model.definition;

import dev.quorumvip.agent.model.check.HealthCheck;
import dev.quorumvip.agent.model.cluster.Network;
import dev.quorumvip.agent.model.cluster.Port;
import dev.quorumvip.agent.model.cluster.VipAddress;
import dev.quorumvip.agent.model.definition.VipDefinition.Advertise;
import dev.quorumvip.agent.model.definition.VipDefinition.Connections;
import dev.quorumvip.api.AnnouncementSpec;
import dev.quorumvip.api.DurationText;
import dev.quorumvip.api.EgressSpec;
import dev.quorumvip.api.PreemptionSpec;
import dev.quorumvip.api.VipSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/** Writes a definition in its JSON form. Defaults are written out: a new release must not change the meaning of a log entry. */
public final class DefinitionWriter {
    private DefinitionWriter() {}

    /** Writes all of {@code definition}. {@link DefinitionReader} reads the result back to an equal value. */
    public static VipSpec write(VipDefinition definition) {
        return write(
                definition,
                definition.addresses().stream().map(VipAddress::toString).toList());
    }

    /** Writes the definition with the given strings as its addresses. */
    public static VipSpec write(VipDefinition definition, List<String> addresses) {
        InterfaceChoice choice = definition.interfaceChoice().others();
        boolean bySubnet = choice instanceof InterfaceChoice.BySubnet;
        return VipSpec.builder()
                .addresses(addresses)
                .interfaceName(bySubnet || choice instanceof InterfaceChoice.NodeDefault ? null : choice.text())
                .interfaceBySubnet(bySubnet ? Boolean.TRUE : null)
                .addressInterfaces(
                        definition.interfaceChoice() instanceof InterfaceChoice.PerAddress each ? each.texts() : null)
                .nodes(definition.nodes().isEmpty() ? null : definition.nodes())
                .nodeSelector(new TreeMap<>(definition.nodeSelector()))
                .priorities(new TreeMap<>(definition.priorities()))
                .preemption(preemption(definition.preemption()))
                .antiAffinity(definition.antiAffinity().orElse(null))
                .healthChecks(healthChecks(definition.healthChecks()))
                .ifNoneHealthy(word(definition.ifNoneHealthy()))
                .announcement(announcement(definition.announcement()))
                .conflictPolicy(word(definition.conflictPolicy()))
                .failoverProfile(
                        definition.failoverProfile().map(DefinitionWriter::word).orElse(null))
                .onQuorumLoss(word(definition.onQuorumLoss()))
                .paused(definition.paused())
                .lockDelay(DurationText.of(definition.lockDelay()))
                .owner(definition.owner().map(Owner::id).orElse(null))
                .ownerGeneration(definition.owner().map(Owner::generation).orElse(null))
                .ownerKind(definition
                        .owner()
                        .flatMap(Owner::kind)
                        .map(DefinitionWriter::word)
                        .orElse(null))
                .gateway(
                        definition.gateways().equals(Gateways.NONE)
                                ? null
                                : definition.gateways().toString())
                .ports(
                        definition.ports().isEmpty()
                                ? null
                                : definition.ports().stream()
                                        .map(Port::toString)
                                        .toList())
                .egress(definition.egress().equals(Egress.NONE) ? null : egress(definition.egress()))
                .advertise(definition.advertise() == Advertise.LAYER2 ? null : word(definition.advertise()))
                .connections(definition.connections() == Connections.RESET ? null : word(definition.connections()))
                .build();
    }

    private static PreemptionSpec preemption(Preemption preemption) {
        return switch (preemption) {
            case Preemption.Never() -> new PreemptionSpec("never", null);
            case Preemption.Always() -> new PreemptionSpec("always", null);
            case Preemption.After(var delay) -> new PreemptionSpec("delayed", DurationText.of(delay));
        };
    }

    private static List<Object> healthChecks(List<HealthCheck> checks) {
        List<Object> written = new ArrayList<>();
        HealthCheckWriter.write(checks).forEach(written::add);
        return written;
    }

    private static AnnouncementSpec announcement(AnnouncementSchedule schedule) {
        return new AnnouncementSpec(
                schedule.burstCount(),
                DurationText.of(schedule.burstInterval()),
                DurationText.of(schedule.refreshInterval()));
    }

    private static EgressSpec egress(Egress egress) {
        return new EgressSpec(texts(egress.from()), egress.except().isEmpty() ? null : texts(egress.except()));
    }

    private static List<String> texts(List<Network> networks) {
        return networks.stream().map(Network::toString).toList();
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
