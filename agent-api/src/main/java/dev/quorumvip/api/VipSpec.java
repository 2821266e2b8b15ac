package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a virtual IP. Omitted and null fields take their default values. Durations are written as 250ms, 2s, 1m
 * or 1h.
 *
 * @param address A shorthand for addresses with a single entry. Responses never contain this field.
 * @param addresses 1 to 64 addresses, which are always on the same node. An
 *     address without a prefix length takes the prefix length of the answering node's matching subnet. If no subnet matches,
 *     the address becomes a /32 or /128.
 * @param interfaceName An interface name, or a pattern with * and ?. By default, each node uses its own default interface.
 * @param interfaceBySubnet If true, each address is added to the interface that already has an address in the same subnet.
 * @param addressInterfaces An interface name or pattern for single addresses, such as {"203.0.113.1": "eth1"}. It overrides
 *     interface and interfaceBySubnet for those addresses. Requires feature level 6.
 * @param nodeSelector Labels that a node must have to hold the virtual IP.
 * @param priorities Priorities by node name. The node with the highest priority is preferred. Nodes that are not listed have
 *     priority 100. A node name is a lower-case DNS subdomain (RFC 1123).
 * @param healthChecks Health checks that each node runs locally. A node may hold the virtual IP only if all checks without a
 *     weight pass. Each check has a name and exactly one of http, tcp, exec, listening (port, protocol, address) or process
 *     (name). The optional fields are interval, retryInterval, timeout, failures, successes, startDelay, weight, nodes and role.
 *     With role: true, the check should pass on one node only. While it passes on several, the virtual IP goes to no node but
 *     its last holder.
 * @param ifNoneHealthy What to do when the health checks fail on every node.
 * @param conflictPolicy What to do when another machine already has one of the addresses.
 * @param failoverProfile The failover profile that the virtual IP requires. A node with a different lease timing rejects the
 *     definition and never holds the virtual IP.
 * @param onQuorumLoss With keep, a holder that loses the quorum keeps the addresses. The addresses may then be on two nodes
 *     at once. A request that sets keep returns a warning.
 * @param paused If true, the virtual IP stays on its current node and does not fail over.
 * @param lockDelay After a node fails to serve the virtual IP, the node is not chosen again for this long. The range is 0s
 *     to 1h. Default: 1s.
 * @param owner The ID of the object, such as a Kubernetes resource, that manages this virtual IP. To change or delete an
 *     owned virtual IP, a request must specify the same owner or takeOver.
 * @param ownerGeneration The generation of the owner object. A request with an older generation than the stored one is
 *     rejected. This field must be set together with owner.
 * @param gateway The router for replies to clients outside the virtual IP's subnet, such as 192.0.2.1. You can list one
 *     router per address family, such as 192.0.2.1,fe80::1. By default, the holder's own routes apply.
 * @param ports The ports that other machines can reach, such as 443/TCP or 53/UDP. Default: all ports.
 * @param nodes The names of the nodes that may hold the virtual IP. Default: all nodes.
 * @param advertise How the holder advertises the virtual IP to the network. Responses omit the default, layer2.
 * @param connections What happens to open TCP connections when the virtual IP moves. Responses omit the default, reset.
 * @param ownerKind Whether the Kubernetes operator made the virtual IP for a Service, or from a user's VirtualIP. Nodes that do
 *     not hold a Service's virtual IP may still translate its traffic to Pods. Requires owner.
 * @param antiAffinity The name of a group, a DNS label. Virtual IPs of the same group are kept on different nodes, as far as
 *     the eligible nodes allow.
 */
@JsonInclude(Include.NON_NULL)
public record VipSpec(
        @Nullable @Schema(example = "10.0.0.5/24") String address,
        @Nullable List<String> addresses,
        @JsonProperty("interface") @Nullable String interfaceName,
        @Nullable Boolean interfaceBySubnet,
        @Nullable Map<String, String> addressInterfaces,
        @Nullable Map<String, String> nodeSelector,
        @Nullable Map<String, @Schema(min = 0, max = 1000) Integer> priorities,
        @Nullable PreemptionSpec preemption,

        @Nullable
        @Schema(example = "[{'name':'primary','http':{'port':8008,'path':'/primary'},'interval':'1s','failures':3}]")
        List<Object> healthChecks,

        @Nullable @Schema(values = {"release", "stay"}) String ifNoneHealthy,
        @Nullable AnnouncementSpec announcement,
        @Nullable @Schema(values = {"refuse", "report"}) String conflictPolicy,

        @Nullable @Schema(values = {"fast", "balanced", "conservative"})
        String failoverProfile,

        @Nullable @Schema(values = {"release", "keep"}) String onQuorumLoss,
        @Nullable Boolean paused,
        @Nullable @Schema(example = "1s") String lockDelay,

        @Nullable @Schema(min = 1, max = 128, pattern = "^[!-~]{1,128}$")
        String owner,

        @Nullable @Schema(min = 0) Long ownerGeneration,
        @Nullable String gateway,
        @Nullable @Schema(max = 256) List<@Schema(pattern = "^[1-9][0-9]{0,4}/(TCP|UDP|SCTP)$") String> ports,
        @Nullable EgressSpec egress,
        @Nullable List<String> nodes,

        @Nullable @Schema(values = {"layer2", "route", "provider"})
        String advertise,

        @Nullable @Schema(values = {"reset", "keep"}) String connections,
        @Nullable @Schema(values = {"service", "virtualip"}) String ownerKind,
        @Nullable @Schema(example = "dns") String antiAffinity) {
    /** The priority of a node that {@code priorities} does not name. */
    public static final int DEFAULT_PRIORITY = 100;

    public VipSpec {
        nodes = nodes == null ? null : List.copyOf(nodes);
        addresses = addresses == null ? null : List.copyOf(addresses);
        healthChecks = healthChecks == null ? null : List.copyOf(healthChecks);
        ports = ports == null ? null : List.copyOf(ports);
        addressInterfaces =
                addressInterfaces == null ? null : Collections.unmodifiableMap(new TreeMap<>(addressInterfaces));
        nodeSelector = nodeSelector == null ? null : Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        priorities = priorities == null ? null : Collections.unmodifiableMap(new TreeMap<>(priorities));
    }

    /** A builder in which every field has its default. */
    public static Builder builder() {
        return new Builder();
    }

    /** Sets fields by name. Null stands for the default. */
    public static final class Builder {
        private @Nullable String address;
        private @Nullable List<String> addresses;
        private @Nullable String interfaceName;
        private @Nullable Boolean interfaceBySubnet;
        private @Nullable Map<String, String> addressInterfaces;
        private @Nullable Map<String, String> nodeSelector;
        private @Nullable Map<String, Integer> priorities;
        private @Nullable PreemptionSpec preemption;
        private @Nullable List<Object> healthChecks;
        private @Nullable String ifNoneHealthy;
        private @Nullable AnnouncementSpec announcement;
        private @Nullable String conflictPolicy;
        private @Nullable String failoverProfile;
        private @Nullable String onQuorumLoss;
        private @Nullable Boolean paused;
        private @Nullable String lockDelay;
        private @Nullable String owner;
        private @Nullable Long ownerGeneration;
        private @Nullable String gateway;
        private @Nullable List<String> ports;
        private @Nullable EgressSpec egress;
        private @Nullable List<String> nodes;
        private @Nullable String advertise;
        private @Nullable String connections;
        private @Nullable String ownerKind;
        private @Nullable String antiAffinity;

        private Builder() {}

        public Builder address(@Nullable String value) {
            address = value;
            return this;
        }

        public Builder addresses(@Nullable List<String> value) {
            addresses = value;
            return this;
        }

        public Builder interfaceName(@Nullable String value) {
            interfaceName = value;
            return this;
        }

        public Builder interfaceBySubnet(@Nullable Boolean value) {
            interfaceBySubnet = value;
            return this;
        }

        public Builder addressInterfaces(@Nullable Map<String, String> value) {
            addressInterfaces = value;
            return this;
        }

        public Builder nodes(@Nullable List<String> value) {
            nodes = value;
            return this;
        }

        public Builder nodeSelector(@Nullable Map<String, String> value) {
            nodeSelector = value;
            return this;
        }

        public Builder priorities(@Nullable Map<String, Integer> value) {
            priorities = value;
            return this;
        }

        public Builder preemption(@Nullable PreemptionSpec value) {
            preemption = value;
            return this;
        }

        public Builder healthChecks(@Nullable List<Object> value) {
            healthChecks = value;
            return this;
        }

        public Builder ifNoneHealthy(@Nullable String value) {
            ifNoneHealthy = value;
            return this;
        }

        public Builder announcement(@Nullable AnnouncementSpec value) {
            announcement = value;
            return this;
        }

        public Builder conflictPolicy(@Nullable String value) {
            conflictPolicy = value;
            return this;
        }

        public Builder failoverProfile(@Nullable String value) {
            failoverProfile = value;
            return this;
        }

        public Builder onQuorumLoss(@Nullable String value) {
            onQuorumLoss = value;
            return this;
        }

        public Builder paused(@Nullable Boolean value) {
            paused = value;
            return this;
        }

        public Builder lockDelay(@Nullable String value) {
            lockDelay = value;
            return this;
        }

        public Builder owner(@Nullable String value) {
            owner = value;
            return this;
        }

        public Builder ownerGeneration(@Nullable Long value) {
            ownerGeneration = value;
            return this;
        }

        public Builder gateway(@Nullable String value) {
            gateway = value;
            return this;
        }

        public Builder ports(@Nullable List<String> value) {
            ports = value;
            return this;
        }

        public Builder egress(@Nullable EgressSpec value) {
            egress = value;
            return this;
        }

        public Builder advertise(@Nullable String value) {
            advertise = value;
            return this;
        }

        public Builder connections(@Nullable String value) {
            connections = value;
            return this;
        }

        public Builder ownerKind(@Nullable String value) {
            ownerKind = value;
            return this;
        }

        public Builder antiAffinity(@Nullable String value) {
            antiAffinity = value;
            return this;
        }

        public VipSpec build() {
            return new VipSpec(
                    address,
                    addresses,
                    interfaceName,
                    interfaceBySubnet,
                    addressInterfaces,
                    nodeSelector,
                    priorities,
                    preemption,
                    healthChecks,
                    ifNoneHealthy,
                    announcement,
                    conflictPolicy,
                    failoverProfile,
                    onQuorumLoss,
                    paused,
                    lockDelay,
                    owner,
                    ownerGeneration,
                    gateway,
                    ports,
                    egress,
                    nodes,
                    advertise,
                    connections,
                    ownerKind,
                    antiAffinity);
        }
    }
}
