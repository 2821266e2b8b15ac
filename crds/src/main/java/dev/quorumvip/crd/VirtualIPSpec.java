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

/** What is wanted of a virtual IP. The descriptions of the components are those of the schema. */
@Tolerant
@ValidationRule(
        value = "!(has(self.interface) && self.interfaceBySubnet)",
        message = "give 'interface', or have it found by the subnet, not both",
        fieldPath = ".interfaceBySubnet",
        reason = "FieldValueForbidden")
public record VirtualIPSpec(
        @JsonPropertyDescription(
                "One to 64 addresses, each with its prefix, such as 192.0.2.5/24 or 2001:db8::5/64. They are always on the same node. More than 8 need agents of 0.3.0.")
        @Required
        @Size(min = 1, max = 64)
        @ValidationRule(
                value = AddressRules.FORM,
                messageExpression = AddressRules.FORM_SAYS,
                message = "each must be ADDRESS/PREFIX, such as 192.0.2.5/24 or 2001:db8::5/64")
        @ValidationRule(
                value = AddressRules.PREFIX,
                messageExpression = AddressRules.PREFIX_SAYS,
                message = "each prefix must be 1 or more")
        @ValidationRule(
                value = AddressRules.SERVABLE,
                messageExpression = AddressRules.SERVABLE_SAYS,
                message = "each must be a valid host address")
        @ValidationRule(
                value = AddressRules.NETWORK,
                messageExpression = AddressRules.NETWORK_SAYS,
                message = "none may be a network address")
        @ValidationRule(
                value = AddressRules.BROADCAST,
                messageExpression = AddressRules.BROADCAST_SAYS,
                message = "none may be a broadcast address")
        @ValidationRule(
                value = AddressRules.ONCE,
                messageExpression = AddressRules.ONCE_SAYS,
                message = "none may be given twice")
        List<@Size(max = 49) String> addresses,

        @JsonPropertyDescription(
                "The interface for the addresses: a name, or a pattern with * and ?. Default: the interface that each node's agent uses.")
        @JsonProperty("interface")
        @Size(min = 1, max = 15)
        @ValidationRule(value = SpecRules.INTERFACE, message = SpecRules.INTERFACE_SAYS)
        @Nullable
        String interfaceName,

        @JsonPropertyDescription("If true, use the interface that has an address in the virtual IP's subnet.")
        @Default("false")
        Boolean interfaceBySubnet,

        @JsonPropertyDescription("Labels that a node must have to get the virtual IP.")
        @Size(max = 16)
        @ValidationRule(value = SpecRules.LABEL_KEYS, message = SpecRules.LABEL_KEYS_SAY)
        @ValidationRule(value = SpecRules.LABEL_VALUES, message = SpecRules.LABEL_VALUES_SAY)
        Map<String, @Size(max = 63) String> nodeSelector,

        @JsonPropertyDescription(
                "Further conditions on a node's labels, all of which it must meet to get the virtual IP.")
        @Size(max = 16)
        List<NodeExpression> nodeExpressions,

        @JsonPropertyDescription("Names of nodes, the most preferred first. Nodes that are not named come last.")
        @Size(max = 50)
        @ValidationRule(
                value = SpecRules.NODE_NAMES,
                message = "each must be the name of a node: lower-case letters, digits, '-' and '.'",
                messageExpression = SpecRules.NODE_NAMES_SAY)
        @ValidationRule(
                value = SpecRules.NODES_ONCE,
                message = "a node is named twice",
                messageExpression = SpecRules.NODES_ONCE_SAYS)
        List<@Size(max = 253) String> preferredNodes,

        @JsonPropertyDescription("Whether the virtual IP moves from a healthy node to a preferred one.") @Default("{}")
        Preemption preemption,

        @JsonPropertyDescription(
                "Checks that each node runs against itself. Only a node on which all of them pass gets the virtual IP.")
        @Size(max = 16)
        @ValidationRule(
                value = SpecRules.CERTIFICATES,
                message = "the certificates in 'ca' must be at most 48 KiB together")
        List<HealthCheck> healthChecks,

        @JsonPropertyDescription(
                "What to do when the health checks pass on no node. Release: no node has the virtual IP. Stay: it stays where it is.")
        @Default("Release")
        NoneHealthyPolicy ifNoneHealthy,

        @JsonPropertyDescription(
                "How the holder announces the virtual IP, by gratuitous ARP or neighbor advertisements.")
        @Default("{}")
        Announcement announcement,

        @JsonPropertyDescription(
                "What to do when another machine already has one of the addresses. Refuse: do not take the address. Report: take it and report the conflict.")
        @Default("Refuse")
        ConflictPolicy conflictPolicy,

        @JsonPropertyDescription(
                "The failover timing that the virtual IP needs. It does not change the agents' timing: if they run another one, the virtual IP is not accepted. Default: any timing.")
        @Nullable
        Failover failover,

        @JsonPropertyDescription(
                "What the holder does when it loses the quorum. Release: remove the virtual IP. Keep: go on serving it. WARNING: with Keep, two nodes may serve it at once.")
        @Default("Release")
        QuorumLossPolicy onQuorumLoss,

        @JsonPropertyDescription("If true, the virtual IP stays where it is, and no other node gets it.")
        @Default("false")
        Boolean paused,

        @JsonPropertyDescription("How long a node that failed to serve the virtual IP does not get it again, up to 1h.")
        @Default("1s")
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "0s" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 0s to 1h, such as 500ms, 2s or 1m")
        String lockDelay,

        @JsonPropertyDescription(
                "The router through which the virtual IP answers clients outside its subnet, if the node's default route leads elsewhere: 192.0.2.1, or one for each address family, 192.0.2.1,fe80::1. Default: the node's own routes.")
        @Size(min = 1, max = 80)
        @ValidationRule(value = SpecRules.GATEWAY, message = SpecRules.GATEWAY_SAYS)
        @Nullable
        String gateway,

        @JsonPropertyDescription(
                "The only ports that other machines can reach at the addresses, such as 443/TCP or 53/UDP. Default: all ports.")
        @Size(max = 256)
        @ValidationRule(value = SpecRules.PORTS, message = SpecRules.PORTS_SAY)
        List<@Size(max = 10) String> ports,

        @JsonPropertyDescription("Forwarded traffic that the holder source-NATs to the virtual IP. Default: none.")
        @Nullable
        Egress egress,

        @JsonPropertyDescription(
                "How traffic is drawn to the holder. Layer2: by ARP. Route: by a route that a routing daemon announces. Provider: by a program that calls a cloud's API. Default: Layer2.")
        @Nullable
        Advertise advertise,

        @JsonPropertyDescription(
                "What happens to open TCP connections when the virtual IP moves. Reset: they are reset on both ends. Keep: they are left to time out. Default: Reset.")
        @Nullable
        Connections connections) {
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
