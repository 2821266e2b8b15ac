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
 * What is wanted of a virtual IP: the body of {@code PUT /v1/vips/{name}}, and {@code spec} in what is read back. What is
 * left out, or null, is the default; an agent always writes it out. Durations are texts such as {@code 250ms},
 * {@code 2s}, {@code 1m} or {@code 1h}.
 *
 * @param address for a virtual IP of one address, in place of {@code addresses}; an agent never writes it
 * @param addresses each with its prefix, as {@link VipAddressSyntax} accepts it; all are on one holder
 * @param interfaceName the interface to bind them to, or a pattern with {@code *} and {@code ?}; default: each node's own
 * @param interfaceBySubnet true: for each address the interface that has one in its subnet
 * @param nodeSelector labels that a node must have to hold it
 * @param priorities by name of node, 0 to 1000, the highest first; 100 for nodes that are not named
 * @param preemption whether it moves to a node with a higher priority
 * @param healthChecks what a node asks of itself before it may hold it, all of which must pass: a list of objects
 *     {@code {"name":…, "http"|"tcp"|"exec":{…}, "interval":…, "timeout":…, "failures":…, "successes":…,
 *     "startDelay":…}}
 * @param ifNoneHealthy {@code release} or {@code stay}: what happens when they pass nowhere
 * @param announcement how the segment is told where it is
 * @param conflictPolicy {@code refuse} or {@code report}: what to do when a stranger has one of the addresses
 * @param failoverProfile {@code fast}, {@code balanced} or {@code conservative}: refused if the agent runs another timing,
 *     and given to no node that does
 * @param onQuorumLoss {@code release} or {@code keep}. With {@code keep} a holder that reaches no majority keeps the
 *     addresses, and they may be on two nodes at once
 * @param paused whether it stays where it is, and is given to nobody
 * @param lockDelay how long a node that failed it is passed over
 * @param owner the object elsewhere that this was made from, such as its uid: 1 to 128 printable characters of ASCII
 *     without blanks. Who sets or deletes a virtual IP that has an owner must name that one, or say that it takes over
 * @param ownerGeneration which version of that object this is, 0 or more: an older one is refused. Given with
 *     {@code owner}, and only then
 * @param gateway the router by which it answers clients beyond its subnet, such as {@code 192.0.2.1}, or one for each
 *     family: {@code 192.0.2.1,fe80::1}; default: the holder's own routes. Left out, not null, where there is none, so that
 *     agents of 0.1.0 can read the rest
 * @param ports the only ports that other machines reach, such as {@code 443/TCP}; default: all. Left out as the gateway is
 * @param egress what leaves with it as its source, of all that others send through its holder; default: nothing. Left out as the
 *     gateway is
 * @param nodes the names of the only nodes that may hold it; default: all. Left out as the gateway is
 * @param advertise {@code layer2}, {@code route} or {@code provider}: how traffic is drawn to the holder. Left out for {@code layer2}
 * @param connections {@code reset} or {@code keep}: what happens to open TCP connections when it moves. Left out for {@code reset}
 */
@JsonInclude(Include.NON_NULL)
public record VipSpec(
        @Nullable String address,
        @Nullable List<String> addresses,
        @JsonProperty("interface") @Nullable String interfaceName,
        @Nullable Boolean interfaceBySubnet,
        @Nullable Map<String, String> nodeSelector,
        @Nullable Map<String, Integer> priorities,
        @Nullable PreemptionSpec preemption,
        @Nullable List<Object> healthChecks,
        @Nullable String ifNoneHealthy,
        @Nullable AnnouncementSpec announcement,
        @Nullable String conflictPolicy,
        @Nullable String failoverProfile,
        @Nullable String onQuorumLoss,
        @Nullable Boolean paused,
        @Nullable String lockDelay,
        @Nullable String owner,
        @Nullable Long ownerGeneration,
        @Nullable String gateway,
        @Nullable List<String> ports,
        @Nullable EgressSpec egress,
        @Nullable List<String> nodes,
        @Nullable String advertise,
        @Nullable String connections) {
    public VipSpec {
        nodes = nodes == null ? null : List.copyOf(nodes);
        addresses = addresses == null ? null : List.copyOf(addresses);
        healthChecks = healthChecks == null ? null : List.copyOf(healthChecks);
        ports = ports == null ? null : List.copyOf(ports);
        nodeSelector = nodeSelector == null ? null : Collections.unmodifiableMap(new TreeMap<>(nodeSelector));
        priorities = priorities == null ? null : Collections.unmodifiableMap(new TreeMap<>(priorities));
    }

    /** As in 0.1.0. */
    public VipSpec(
            @Nullable String address,
            @Nullable List<String> addresses,
            @Nullable String interfaceName,
            @Nullable Boolean interfaceBySubnet,
            @Nullable Map<String, String> nodeSelector,
            @Nullable Map<String, Integer> priorities,
            @Nullable PreemptionSpec preemption,
            @Nullable List<Object> healthChecks,
            @Nullable String ifNoneHealthy,
            @Nullable AnnouncementSpec announcement,
            @Nullable String conflictPolicy,
            @Nullable String failoverProfile,
            @Nullable String onQuorumLoss,
            @Nullable Boolean paused,
            @Nullable String lockDelay,
            @Nullable String owner,
            @Nullable Long ownerGeneration) {
        this(
                address,
                addresses,
                interfaceName,
                interfaceBySubnet,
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
                null,
                null,
                null);
    }

    /** As in 0.2.0. */
    public VipSpec(
            @Nullable String address,
            @Nullable List<String> addresses,
            @Nullable String interfaceName,
            @Nullable Boolean interfaceBySubnet,
            @Nullable Map<String, String> nodeSelector,
            @Nullable Map<String, Integer> priorities,
            @Nullable PreemptionSpec preemption,
            @Nullable List<Object> healthChecks,
            @Nullable String ifNoneHealthy,
            @Nullable AnnouncementSpec announcement,
            @Nullable String conflictPolicy,
            @Nullable String failoverProfile,
            @Nullable String onQuorumLoss,
            @Nullable Boolean paused,
            @Nullable String lockDelay,
            @Nullable String owner,
            @Nullable Long ownerGeneration,
            @Nullable String gateway,
            @Nullable List<String> ports,
            @Nullable EgressSpec egress) {
        this(
                address,
                addresses,
                interfaceName,
                interfaceBySubnet,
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
                null,
                null,
                null);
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

        public VipSpec build() {
            return new VipSpec(
                    address,
                    addresses,
                    interfaceName,
                    interfaceBySubnet,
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
                    connections);
        }
    }
}
