package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What is wanted of a virtual IP. Components without a description have their schema in {@link SharedFields}. */
@Tolerant
@ValidationRule(
        value = "!(has(self.interface) && self.interfaceBySubnet)",
        message = "cannot be used with 'interface': remove one of the two fields",
        fieldPath = ".interfaceBySubnet",
        reason = "FieldValueForbidden")
public record VirtualIPSpec(
        @JsonPropertyDescription(
                "A list of 1 to 64 addresses with their prefix lengths, such as 192.0.2.5/24 or 2001:db8::5/64. All"
                        + " addresses are always on the same node. More than 8 addresses require agents of version 0.3.0 or later.")
        @Required
        @Size(min = 1, max = 64)
        @ValidationRule(
                value = AddressRules.FORM,
                messageExpression = AddressRules.FORM_SAYS,
                message = "each entry must be ADDRESS/PREFIX, such as 192.0.2.5/24 or 2001:db8::5/64")
        @ValidationRule(
                value = AddressRules.PREFIX,
                messageExpression = AddressRules.PREFIX_SAYS,
                message = "each prefix length must be 1 or more")
        @ValidationRule(
                value = AddressRules.SERVABLE,
                messageExpression = AddressRules.SERVABLE_SAYS,
                message = "each entry must be a valid host address")
        @ValidationRule(
                value = AddressRules.NETWORK,
                messageExpression = AddressRules.NETWORK_SAYS,
                message = "must not contain a network address")
        @ValidationRule(
                value = AddressRules.BROADCAST,
                messageExpression = AddressRules.BROADCAST_SAYS,
                message = "must not contain a broadcast address")
        @ValidationRule(
                value = AddressRules.ONCE,
                messageExpression = AddressRules.ONCE_SAYS,
                message = "must not contain the same address twice")
        List<@Size(max = 49) String> addresses,

        @ValidationRule(value = SpecRules.INTERFACE, message = SpecRules.INTERFACE_SAYS)
        @JsonProperty("interface")
        @Nullable
        String interfaceName,

        Boolean interfaceBySubnet,

        @ValidationRule(value = SpecRules.LABEL_KEYS, message = SpecRules.LABEL_KEYS_SAY)
        @ValidationRule(value = SpecRules.LABEL_VALUES, message = SpecRules.LABEL_VALUES_SAY)
        Map<String, @Size(max = 63) String> nodeSelector,

        List<NodeExpression> nodeExpressions,

        @ValidationRule(
                value = SpecRules.NODE_NAMES,
                message = "each entry must be a node name, made of lower-case letters, digits, '-' and '.'",
                messageExpression = SpecRules.NODE_NAMES_SAY)
        @ValidationRule(
                value = SpecRules.NODES_ONCE,
                message = "must not contain the same node twice",
                messageExpression = SpecRules.NODES_ONCE_SAYS)
        List<@Size(max = 253) String> preferredNodes,

        Preemption preemption,

        @JsonPropertyDescription(
                "Health checks that each node runs locally. A node is eligible to hold the virtual IP only while its checks pass.")
        @Size(max = 16)
        @ValidationRule(
                value = SpecRules.CERTIFICATES,
                message = "the certificates in all 'ca' fields must be at most 48 KiB in total")
        List<HealthCheck> healthChecks,

        NoneHealthyPolicy ifNoneHealthy,
        Announcement announcement,
        ConflictPolicy conflictPolicy,
        @Nullable Failover failover,
        QuorumLossPolicy onQuorumLoss,

        @JsonPropertyDescription(
                "If true, the virtual IP stays on its current holder and is not assigned to any other node.")
        @Default("false")
        Boolean paused,

        @ValidationRule(
                value = Rules.FROM + "0s" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 0s to 1h, such as 500ms, 2s or 1m")
        String lockDelay,

        @ValidationRule(value = SpecRules.GATEWAY, message = SpecRules.GATEWAY_SAYS) @Nullable
        String gateway,

        @JsonPropertyDescription(
                "The ports that other machines may reach at the addresses, such as 443/TCP or 53/UDP. All other ports"
                        + " are blocked. By default, all ports are reachable.")
        @Size(max = 256)
        @ValidationRule(value = SpecRules.PORTS, message = SpecRules.PORTS_SAY)
        List<@Size(max = 10) String> ports,

        @JsonPropertyDescription(
                "The forwarded traffic that the holder source-NATs to the virtual IP. By default, no traffic is translated.")
        @Nullable
        Egress egress,

        @Nullable Advertise advertise,
        @Nullable Connections connections)
        implements SharedFields {
    /** What is left out, or null, is the default. */
    public VirtualIPSpec {
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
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
        paused = paused != null && paused;
        lockDelay = lockDelay == null ? "1s" : lockDelay;
        ports = ports == null ? List.of() : List.copyOf(ports);
    }

    /** As in 0.2.0. */
    public VirtualIPSpec(
            List<String> addresses,
            @Nullable String interfaceName,
            Boolean interfaceBySubnet,
            Map<String, String> nodeSelector,
            List<NodeExpression> nodeExpressions,
            List<String> preferredNodes,
            Preemption preemption,
            List<HealthCheck> healthChecks,
            NoneHealthyPolicy ifNoneHealthy,
            Announcement announcement,
            ConflictPolicy conflictPolicy,
            @Nullable Failover failover,
            QuorumLossPolicy onQuorumLoss,
            Boolean paused,
            String lockDelay,
            @Nullable String gateway,
            List<String> ports,
            @Nullable Egress egress) {
        this(
                addresses,
                interfaceName,
                interfaceBySubnet,
                nodeSelector,
                nodeExpressions,
                preferredNodes,
                preemption,
                healthChecks,
                ifNoneHealthy,
                announcement,
                conflictPolicy,
                failover,
                onQuorumLoss,
                paused,
                lockDelay,
                gateway,
                ports,
                egress,
                null,
                null);
    }
}
