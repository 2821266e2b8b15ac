package dev.quorumvip.operator.vip;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializerBase;
import dev.quorumvip.api.TimingStatus;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VirtualIpManifest;
import dev.quorumvip.crd.Failover;
import dev.quorumvip.crd.HttpMethod;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.members.NodeConditions;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Makes the agents' definition of a VirtualIP: what {@link VirtualIpManifest} converts, and what only the operator knows. */
final class VipSpecs {
    static final String OWNER_KIND = "ownerKind";

    /** Agents omit these defaults. */
    private static final Map<String, String> OMITTED_DEFAULTS = Map.of("advertise", "layer2", "connections", "reset");

    /** Writes enums as agents do, and fails on a field that {@link VipSpec} does not have. */
    private static final JsonMapper JSON = JsonMapper.builder()
            .addModule(new SimpleModule()
                    .addSerializer(new LowerCase())
                    .addSerializer(HttpMethod.class, ToStringSerializer.instance))
            .build();

    private static final String OWNER_PREFIX = "kubernetes/";

    private VipSpecs() {}

    /** The owner in the agents' definition. */
    static String owner(VirtualIP vip) {
        return OWNER_PREFIX + vip.getMetadata().getUid();
    }

    /** Whether an owner is a VirtualIP of some Kubernetes cluster. */
    static boolean isVirtualIp(String owner) {
        return owner.startsWith(OWNER_PREFIX);
    }

    static VipSpec of(VirtualIP vip) {
        ObjectMeta metadata = vip.getMetadata();
        VirtualIPSpec spec = vip.getSpec();
        ObjectNode json = JSON.valueToTree(spec);
        if (!spec.nodeExpressions().isEmpty()) {
            json.remove("nodeExpressions");
            json.withObjectProperty("nodeSelector").put(NodeConditions.label(spec.nodeExpressions()), "true");
        }
        if (!json.path("failover").has("profile")) {
            // The operator checks a custom timing itself, in timingMismatch.
            json.remove("failover");
        }
        VirtualIpManifest.convert(json);
        boolean ofService =
                ServiceKey.of(metadata.getName(), metadata.getLabels()).isPresent();
        json.put("owner", owner(vip))
                .put("ownerGeneration", metadata.getGeneration())
                .put(OWNER_KIND, ofService ? "service" : "virtualip");
        json.properties().removeIf(field -> field.getValue().asText().equals(OMITTED_DEFAULTS.get(field.getKey())));
        removeUnset(json);
        return JSON.convertValue(json, VipSpec.class);
    }

    /** Agents omit empty fields too, and the two definitions are compared. */
    private static void removeUnset(JsonNode json) {
        json.forEach(VipSpecs::removeUnset);
        if (json instanceof ObjectNode object) {
            object.removeIf(value -> !SpecComparison.isSet(value));
        }
    }

    /** Why agents with these timings cannot do what is wanted; empty if they can. */
    static Optional<String> timingMismatch(VirtualIPSpec spec, List<TimingStatus> timings) {
        Failover wanted = spec.failover();
        if (wanted == null || timings.isEmpty() || timings.stream().anyMatch(timing -> fits(wanted, timing))) {
            return Optional.empty();
        }
        TimingStatus run = timings.getFirst();
        return Optional.of("spec.failover requires " + text(wanted) + ", but the agents use the profile '"
                + run.profile() + "' (lease " + run.leaseMillis() + " ms, renewed every " + run.renewMillis()
                + " ms). Change the agents' timing, or remove spec.failover");
    }

    private static boolean fits(Failover wanted, TimingStatus timing) {
        if (wanted.profile() != null) {
            return word(wanted.profile()).equals(timing.profile());
        }
        return SpecComparison.millis(wanted.leaseDuration()).equals(Optional.of(timing.leaseMillis()))
                && SpecComparison.millis(wanted.renewInterval()).equals(Optional.of(timing.renewMillis()));
    }

    private static String text(Failover wanted) {
        return wanted.profile() != null
                ? "the profile '" + word(wanted.profile()) + "'"
                : "a lease of " + wanted.leaseDuration() + ", renewed every " + wanted.renewInterval();
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static final class LowerCase extends ToStringSerializerBase {
        private static final long serialVersionUID = 1;

        LowerCase() {
            super(Enum.class);
        }

        @Override
        public String valueToString(Object value) {
            return word((Enum<?>) value);
        }
    }
}
