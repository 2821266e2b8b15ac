package dev.quorumvip.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Converts a Kubernetes {@code VirtualIP} to the JSON of a {@link VipSpec}, for the operator and for {@code quorumvip apply}. A
 * field that has the same name and form in both is passed on as it is. The agent validates the result.
 */
public final class VirtualIpManifest {
    private VirtualIpManifest() {}

    /** Whether a document is a Kubernetes object, of any kind. */
    public static boolean isManifest(JsonNode document) {
        return document.has("apiVersion") || document.has("kind");
    }

    /**
     * The definition in a manifest.
     *
     * @throws IllegalArgumentException if it is of another kind, or asks for something that only the operator does
     */
    public static ObjectNode definition(JsonNode manifest) {
        String kind = manifest.path("kind").asText();
        if (!kind.equalsIgnoreCase("VirtualIP")) {
            throw new IllegalArgumentException(
                    "the kind is '" + kind + "', but only a VirtualIP can be applied here: use 'kubectl apply'");
        }
        if (!(manifest.path("spec").deepCopy() instanceof ObjectNode spec)) {
            throw new IllegalArgumentException("the VirtualIP has no 'spec'");
        }
        convert(spec);
        return spec;
    }

    /**
     * Converts a resource's {@code spec} in place.
     *
     * @throws IllegalArgumentException if it has node expressions or a custom timing, which the operator resolves first
     */
    public static void convert(ObjectNode spec) {
        if (!spec.path("nodeExpressions").isEmpty()) {
            throw new IllegalArgumentException(
                    "spec.nodeExpressions needs the operator: use spec.nodeSelector, or 'kubectl apply'");
        }
        spec.remove("nodeExpressions");
        priorities(spec);
        failover(spec);
        if (spec.get("preemption") instanceof ObjectNode preemption) {
            rename(preemption, "policy", "mode");
            if (!preemption.has("mode")) {
                preemption.put("mode", "never");
            }
        }
        for (JsonNode entry : spec.path("healthChecks")) {
            if (entry instanceof ObjectNode check) {
                rename(check, "failureThreshold", "failures");
                rename(check, "successThreshold", "successes");
            }
        }
    }

    /** The first preferred node has the highest priority, and the last a higher one than nodes that are not named. */
    private static void priorities(ObjectNode spec) {
        JsonNode preferred = spec.path("preferredNodes");
        if (!preferred.isArray() && !preferred.isMissingNode() && !preferred.isNull()) {
            throw new IllegalArgumentException("spec.preferredNodes must be a list of node names");
        }
        for (int i = 0; i < preferred.size(); i++) {
            spec.withObjectProperty("priorities")
                    .put(preferred.get(i).asText(), VipSpec.DEFAULT_PRIORITY + preferred.size() - i);
        }
        spec.remove("preferredNodes");
    }

    private static void failover(ObjectNode spec) {
        JsonNode failover = spec.path("failover");
        if (failover.isMissingNode() || failover.isNull()) {
            spec.remove("failover");
        } else if (failover.size() == 1 && failover.has("profile")) {
            spec.set("failoverProfile", spec.remove("failover").get("profile"));
        } else {
            throw new IllegalArgumentException(
                    "outside Kubernetes, spec.failover supports only the field 'profile': for custom timing, "
                            + "set lease-duration and renew-interval on the agents");
        }
    }

    private static void rename(ObjectNode object, String from, String to) {
        if (object.has(from) && !object.has(to)) {
            object.set(to, object.remove(from));
        }
    }
}
