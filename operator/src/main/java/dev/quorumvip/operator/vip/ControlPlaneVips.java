package dev.quorumvip.operator.vip;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorumvip.api.ControlPlaneVip;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.MemberLabels;
import dev.quorumvip.api.VipSpec;
import dev.quorumvip.api.VipStatus;
import dev.quorumvip.crd.VirtualIP;
import dev.quorumvip.crd.VirtualIPSpec;
import dev.quorumvip.operator.members.NodeMembershipPlanner;
import dev.quorumvip.operator.quorum.QuorumView;

/** The VIPs that the API server depends on, and that no change of a resource must remove. */
public final class ControlPlaneVips {
    /** The label of a VirtualIP that only shows a VIP. */
    static final String MIRROR_LABEL = "quorumvip.io/mirror";

    /** Agents write the values of enums in lower case. */
    private static final JsonMapper LENIENT = JsonMapper.builder()
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .build();

    private ControlPlaneVips() {}

    /** Whether a VIP was defined for a control plane, and not by a VirtualIP. Its VirtualIP is then a mirror. */
    static boolean isMirrored(VipStatus vip) {
        VipSpec spec = vip.spec();
        return spec.owner() == null
                && spec.nodeSelector() != null
                && MemberLabels.isSet(spec.nodeSelector(), MemberLabels.CONTROL_PLANE);
    }

    /** Whether the resource is for {@link VirtualIPMirror} to write, and not for the reconciler. */
    public static boolean isMirror(VirtualIP resource) {
        return resource.getMetadata().getLabels().containsKey(MIRROR_LABEL);
    }

    /** Whether the VIP of this name stays when the VirtualIP that owns it is deleted. */
    static boolean outlivesResource(String name, QuorumView view) {
        return name.equals(ControlPlaneVip.NAME)
                && view.members().values().stream().anyMatch(NodeMembershipPlanner::isControlPlane);
    }

    /** A definition in the words of a VirtualIP, without the fields that a VirtualIP lacks. */
    static VirtualIPSpec mirrorOf(VipSpec definition) {
        JsonNode spec = Json.tree(definition);
        rename(spec.path("preemption"), "mode", "policy");
        for (JsonNode check : spec.path("healthChecks")) {
            rename(check, "failures", "failureThreshold");
            rename(check, "successes", "successThreshold");
        }
        return LENIENT.convertValue(spec, VirtualIPSpec.class);
    }

    private static void rename(JsonNode node, String from, String to) {
        if (node instanceof ObjectNode object && object.has(from)) {
            object.set(to, object.remove(from));
        }
    }
}
