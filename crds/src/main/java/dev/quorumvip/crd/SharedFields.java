package dev.quorumvip.crd;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The schema of the fields that {@link VirtualIPSpec} and {@link VirtualIPTemplate} have in common. The generator does not
 * inherit validation rules, or the size limits of list items and map values, so both records declare those.
 */
interface SharedFields {
    @JsonPropertyDescription(
            "The name of the interface to bind the addresses to. The wildcards * and ? are allowed. Default: the"
                    + " interface that each node's agent is configured to use.")
    @Size(min = 1, max = 15)
    @Nullable
    String interfaceName();

    @JsonPropertyDescription("If true, each node uses the interface that has an address in the virtual IP's subnet.")
    @Default("false")
    Boolean interfaceBySubnet();

    @JsonPropertyDescription("The labels that a node must have to hold the virtual IP.")
    @Size(max = 16)
    Map<String, String> nodeSelector();

    @JsonPropertyDescription(
            "Additional requirements on node labels. A node must meet all requirements to hold the virtual IP.")
    @Size(max = 16)
    List<NodeExpression> nodeExpressions();

    @JsonPropertyDescription(
            "The names of the preferred nodes, starting with the most preferred. Unlisted nodes have the lowest preference.")
    @Size(max = 50)
    List<String> preferredNodes();

    @JsonPropertyDescription("Whether the virtual IP moves from a healthy holder to a more preferred node.")
    @Default("{}")
    Preemption preemption();

    @JsonPropertyDescription(
            "What happens when the health checks fail on every node. Release: no node holds the virtual IP. Stay:"
                    + " the virtual IP stays on its current holder.")
    @Default("Release")
    NoneHealthyPolicy ifNoneHealthy();

    @JsonPropertyDescription(
            "How often the holder announces the virtual IP with gratuitous ARP or IPv6 neighbor advertisements.")
    @Default("{}")
    Announcement announcement();

    @JsonPropertyDescription(
            "What happens when another machine already uses one of the addresses. Refuse: the node does not bind"
                    + " the address. Report: the node binds the address and reports the conflict.")
    @Default("Refuse")
    ConflictPolicy conflictPolicy();

    @JsonPropertyDescription(
            "The failover timing that the virtual IP requires. This field does not change the timing of the agents."
                    + " If the agents use a different timing, the VirtualIP is not accepted. By default, any timing is"
                    + " accepted.")
    @Nullable
    Failover failover();

    @JsonPropertyDescription(
            "What the holder does when it loses the quorum. Release: the holder removes the virtual IP. Keep: the"
                    + " holder continues to serve the virtual IP. WARNING: with Keep, two nodes may serve the virtual IP at"
                    + " the same time.")
    @Default("Release")
    QuorumLossPolicy onQuorumLoss();

    @JsonPropertyDescription("How long a node stays ineligible after it fails to serve the virtual IP, up to 1h.")
    @Default("1s")
    @Size(max = 16)
    String lockDelay();

    @JsonPropertyDescription(
            "The router for replies to clients outside the virtual IP's subnet, such as 192.0.2.1. Set this field"
                    + " if the node's default route uses a different router. For both address families, list two routers, such"
                    + " as 192.0.2.1,fe80::1. By default, replies use the node's own routes.")
    @Size(min = 1, max = 80)
    @Nullable
    String gateway();

    @JsonPropertyDescription(
            "How the holder advertises the virtual IP. Layer2 uses ARP and IPv6 neighbor discovery. Route adds a"
                    + " kernel route for a routing daemon to announce. Provider runs a program that calls a cloud API."
                    + " Default: Layer2.")
    @Nullable
    Advertise advertise();

    @JsonPropertyDescription(
            "What happens to open TCP connections when the virtual IP moves. Reset: the connections are reset at"
                    + " both ends. Keep: the connections are left to time out. Default: Reset.")
    @Nullable
    Connections connections();
}
