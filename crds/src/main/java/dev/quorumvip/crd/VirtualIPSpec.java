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

/** The desired state of a virtual IP. A pool's {@link VirtualIPTemplate} takes the schema of its fields from here. */
@Tolerant
@ValidationRule(
        value = "!(has(self.interface) && self.interfaceBySubnet)",
        message = "cannot be used with 'interface': remove one of the two fields",
        fieldPath = ".interfaceBySubnet",
        reason = "FieldValueForbidden")
public record VirtualIPSpec(
        @JsonPropertyDescription(
                "A list of 1 to 64 addresses with their prefix lengths, such as 192.0.2.5/24 or 2001:db8::5/64. All"
                        + " addresses are always on the same node.")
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

        @JsonPropertyDescription(
                "The name of the interface to bind the addresses to. The wildcards * and ? are allowed. Default: the"
                        + " interface that each node's agent is configured to use.")
        @Size(min = 1, max = 15)
        @ValidationRule(value = SpecRules.INTERFACE, message = SpecRules.INTERFACE_SAYS)
        @JsonProperty("interface")
        @Nullable
        String interfaceName,

        @JsonPropertyDescription(
                "If true, each node uses the interface that has an address in the virtual IP's subnet.")
        @Default("false")
        Boolean interfaceBySubnet,

        @JsonPropertyDescription(
                "An interface name or pattern for single addresses, such as {203.0.113.1: eth1}. For those addresses, it"
                        + " overrides interface and interfaceBySubnet.")
        @Size(max = 64)
        @ValidationRule(value = SpecRules.INTERFACES, message = "each value " + SpecRules.INTERFACE_SAYS)
        @Nullable
        Map<String, @Size(min = 1, max = 15) String> addressInterfaces,

        @JsonPropertyDescription("The labels that a node must have to hold the virtual IP.")
        @Size(max = 16)
        @ValidationRule(value = SpecRules.LABEL_KEYS, message = SpecRules.LABEL_KEYS_SAY)
        @ValidationRule(value = SpecRules.LABEL_VALUES, message = SpecRules.LABEL_VALUES_SAY)
        Map<String, @Size(max = 63) String> nodeSelector,

        @JsonPropertyDescription(
                "Additional requirements on node labels. A node must meet all requirements to hold the virtual IP.")
        @Size(max = 16)
        List<NodeExpression> nodeExpressions,

        @JsonPropertyDescription(
                "The names of the preferred nodes, starting with the most preferred. Unlisted nodes have the lowest preference.")
        @Size(max = 50)
        @ValidationRule(
                value = SpecRules.NODE_NAMES,
                message = "each entry must be a node name, made of lower-case letters, digits, '-' and '.'",
                messageExpression = SpecRules.NODE_NAMES_SAY)
        @ValidationRule(
                value = SpecRules.NODES_ONCE,
                message = "must not contain the same node twice",
                messageExpression = SpecRules.NODES_ONCE_SAYS)
        List<@Size(max = 253) String> preferredNodes,

        @JsonPropertyDescription("Whether the virtual IP moves from a healthy holder to a more preferred node.")
        @Default("{}")
        Preemption preemption,

        @JsonPropertyDescription(
                "Health checks that each node runs locally. A node is eligible to hold the virtual IP only while its checks pass.")
        @Size(max = 16)
        @ValidationRule(
                value = SpecRules.CERTIFICATES,
                message = "the certificates in all 'ca' fields must be at most 48 KiB in total")
        @ValidationRule(value = SpecRules.ONE_ROLE, message = SpecRules.ONE_ROLE_SAYS)
        List<HealthCheck> healthChecks,

        @JsonPropertyDescription(
                "What happens when the health checks fail on every node. Release: no node holds the virtual IP. Stay:"
                        + " the virtual IP stays on its current holder.")
        @Default("Release")
        NoneHealthyPolicy ifNoneHealthy,

        @JsonPropertyDescription(
                "How often the holder announces the virtual IP with gratuitous ARP or IPv6 neighbor advertisements.")
        @Default("{}")
        Announcement announcement,

        @JsonPropertyDescription(
                "What happens when another machine already uses one of the addresses. Refuse: the node does not bind"
                        + " the address. Report: the node binds the address and reports the conflict.")
        @Default("Refuse")
        ConflictPolicy conflictPolicy,

        @JsonPropertyDescription(
                "The failover timing that the virtual IP requires. This field does not change the timing of the agents."
                        + " If the agents use a different timing, the VirtualIP is not accepted. By default, any timing is"
                        + " accepted.")
        @Nullable
        Failover failover,

        @JsonPropertyDescription(
                "What the holder does when it loses the quorum. Release: the holder removes the virtual IP. Keep: the"
                        + " holder continues to serve the virtual IP. WARNING: with Keep, two nodes may serve the virtual IP at"
                        + " the same time.")
        @Default("Release")
        QuorumLossPolicy onQuorumLoss,

        @JsonPropertyDescription(
                "If true, the virtual IP stays on its current holder and is not assigned to any other node.")
        @Default("false")
        Boolean paused,

        @JsonPropertyDescription("How long a node stays ineligible after it fails to serve the virtual IP, up to 1h.")
        @Default("1s")
        @Size(max = 16)
        @ValidationRule(
                value = Rules.FROM + "0s" + Rules.TO + "1h" + Rules.END,
                message = "must be a duration from 0s to 1h, such as 500ms, 2s or 1m")
        String lockDelay,

        @JsonPropertyDescription(
                "The router for replies to clients outside the virtual IP's subnet, such as 192.0.2.1. Set this field"
                        + " if the node's default route uses a different router. For both address families, list two routers, such"
                        + " as 192.0.2.1,fe80::1. By default, replies use the node's own routes.")
        @Size(min = 1, max = 80)
        @ValidationRule(value = SpecRules.GATEWAY, message = SpecRules.GATEWAY_SAYS)
        @Nullable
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

        @JsonPropertyDescription(
                "How the holder advertises the virtual IP. Layer2 uses ARP and IPv6 neighbor discovery. Route adds a"
                        + " kernel route for a routing daemon to announce. Provider runs a program that calls a cloud API."
                        + " Default: Layer2.")
        @Nullable
        Advertise advertise,

        @JsonPropertyDescription(
                "What happens to open TCP connections when the virtual IP moves. Reset: the connections are reset at"
                        + " both ends. Keep: the connections are left to time out. Default: Reset.")
        @Nullable
        Connections connections,

        @JsonPropertyDescription(
                "The name of a group. Virtual IPs of the same group are kept on different nodes, as far as the eligible"
                        + " nodes allow. This takes precedence over preferredNodes.")
        @Size(max = 63)
        @ValidationRule(value = SpecRules.DNS_LABEL, message = SpecRules.DNS_LABEL_SAYS)
        @Nullable
        String antiAffinity) {
    /** What is left out, or null, is the default. */
    public VirtualIPSpec {
        addresses = addresses == null ? List.of() : List.copyOf(addresses);
        interfaceBySubnet = interfaceBySubnet != null && interfaceBySubnet;
        addressInterfaces =
                addressInterfaces == null ? null : Collections.unmodifiableMap(new TreeMap<>(addressInterfaces));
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
}
