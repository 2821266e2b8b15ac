package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a pool gives to the virtual IPs of its Services. These are the fields of {@link VirtualIPSpec}, except
 * those that differ for each virtual IP. A component without a description has the schema of the same field there.
 */
@JsonInclude(Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
@ValidationRule(
        value = "!(has(self.interface) && self.interfaceBySubnet)",
        message = "cannot be used with 'interface': remove one of the two fields",
        fieldPath = ".interfaceBySubnet",
        reason = "FieldValueForbidden")
public record VirtualIPTemplate(
        @JsonProperty("interface") @Nullable String interfaceName,
        Boolean interfaceBySubnet,
        Map<String, String> nodeSelector,
        List<NodeExpression> nodeExpressions,
        List<String> preferredNodes,
        Preemption preemption,

        @JsonPropertyDescription(
                "Health checks that each node runs locally. A node is eligible to hold the virtual IP only while its checks pass.")
        @Size(max = 15)
        @ValidationRule(
                value = "self.all(c, c.name != '" + VirtualIPTemplate.LOCAL_ENDPOINTS + "')",
                message = "the name '" + VirtualIPTemplate.LOCAL_ENDPOINTS
                        + "' is reserved for the check of Services with externalTrafficPolicy Local")
        @ValidationRule(
                value = SpecRules.CERTIFICATES,
                message = "the certificates in all 'ca' fields must be at most 48 KiB in total")
        @ValidationRule(value = SpecRules.ONE_ROLE, message = SpecRules.ONE_ROLE_SAYS)
        List<HealthCheck> healthChecks,

        NoneHealthyPolicy ifNoneHealthy,
        Announcement announcement,
        ConflictPolicy conflictPolicy,
        @Nullable Failover failover,
        QuorumLossPolicy onQuorumLoss,

        String lockDelay,
        @Nullable String gateway,
        @Nullable Advertise advertise,
        @Nullable Connections connections,
        @Nullable String antiAffinity) {
    /** Copies the fields that a template and a spec have in common. */
    private static final JsonMapper JSON = new JsonMapper();

    /** The name of the check that a Service's virtual IP has for the traffic policy Local. */
    public static final String LOCAL_ENDPOINTS = "local-endpoints";

    /** Nothing but defaults. */
    public static final VirtualIPTemplate USUAL = JSON.convertValue(Map.of(), VirtualIPTemplate.class);

    /** What is left out, or null, is the default. */
    public VirtualIPTemplate {
        interfaceBySubnet = interfaceBySubnet != null && interfaceBySubnet;
        nodeSelector = nodeSelector == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        nodeExpressions = nodeExpressions == null ? List.of() : List.copyOf(nodeExpressions);
        preferredNodes = preferredNodes == null ? List.of() : List.copyOf(preferredNodes);
        preemption = preemption == null ? Preemption.NEVER : preemption;
        healthChecks = healthChecks == null ? List.of() : List.copyOf(healthChecks);
        ifNoneHealthy = ifNoneHealthy == null ? NoneHealthyPolicy.RELEASE : ifNoneHealthy;
        announcement = announcement == null ? Announcement.USUAL : announcement;
        conflictPolicy = conflictPolicy == null ? ConflictPolicy.REFUSE : conflictPolicy;
        onQuorumLoss = onQuorumLoss == null ? QuorumLossPolicy.RELEASE : onQuorumLoss;
        lockDelay = lockDelay == null ? "1s" : lockDelay;
    }

    /** The template after which a virtual IP of this spec was made. */
    public static VirtualIPTemplate of(VirtualIPSpec spec) {
        ObjectNode json = JSON.valueToTree(spec);
        json.putPOJO(
                "nodeExpressions",
                spec.nodeExpressions().stream()
                        .filter(expression -> !expression.equals(NodeExpression.NOT_EXCLUDED))
                        .toList());
        json.putPOJO(
                "healthChecks",
                spec.healthChecks().stream()
                        .filter(check -> !check.name().equals(LOCAL_ENDPOINTS))
                        .toList());
        return JSON.convertValue(json, VirtualIPTemplate.class);
    }

    /** This template with {@code ifNoneHealthy: Stay}. */
    public VirtualIPTemplate staying() {
        ObjectNode json = JSON.valueToTree(this);
        return JSON.convertValue(json.putPOJO("ifNoneHealthy", NoneHealthyPolicy.STAY), VirtualIPTemplate.class);
    }

    /** This template with other preferred nodes. */
    public VirtualIPTemplate preferring(List<String> nodes, Preemption when) {
        ObjectNode json = JSON.valueToTree(this);
        return JSON.convertValue(
                json.putPOJO("preferredNodes", nodes).putPOJO("preemption", when), VirtualIPTemplate.class);
    }

    /**
     * The spec of a virtual IP after this template.
     *
     * @param addresses each with its prefix
     * @param excluding whether nodes are kept out that no load balancer is to use
     * @param more health checks beside those of the template
     * @param ports the only ones that other machines reach; none for all
     * @param egress what leaves with the addresses as its source; null for nothing
     */
    public VirtualIPSpec with(
            List<String> addresses,
            boolean excluding,
            List<HealthCheck> more,
            boolean paused,
            List<String> ports,
            @Nullable Egress egress) {
        Set<NodeExpression> expressions = new LinkedHashSet<>(nodeExpressions);
        if (excluding) {
            expressions.add(NodeExpression.NOT_EXCLUDED);
        }
        List<HealthCheck> checks = new ArrayList<>(healthChecks);
        checks.addAll(more);
        ObjectNode json = JSON.valueToTree(this);
        json.putPOJO("addresses", addresses)
                .putPOJO("nodeExpressions", expressions)
                .putPOJO("healthChecks", checks)
                .put("paused", paused)
                .putPOJO("ports", ports)
                .putPOJO("egress", egress);
        return JSON.convertValue(json, VirtualIPSpec.class);
    }
}
