package dev.quorumvip.api;

/**
 * A node that cannot serve a virtual IP now.
 *
 * @param node The member's name.
 * @param reason UNCHECKED: the node's health checks have no result yet. UNHEALTHY: a health check fails. OTHER_TIMING: the
 *     node's lease timing differs from the VIP's failover profile. NO_INTERFACE: the VIP's interface is missing, down, or
 *     without carrier. CUT_OFF: the node cannot reach any machine on the VIP's segment, although other members can.
 *     NO_BGP_SESSION: the VIP is routed, and the node has no established BGP session. NO_PROVIDER: the node has no provider
 *     program. PROVIDER_FAILING: the node's provider program keeps failing, so the node is a last resort. SUBNET_ELSEWHERE:
 *     the VIP follows another VIP in the same /64, which the node does not hold. ADVERTISE_FAILED: the node recently failed
 *     to advertise the VIP. BIND_FAILED: the node recently failed to add the VIP to its interface, and the VIP is
 *     unassigned. FENCE_FAILING, CANNOT_BIND, CANNOT_ANNOUNCE: a rehearsal has shown that the node cannot open a gate in its
 *     kernel fence, bind the address, or send frames. A node that only cannot send frames is a last resort.
 *     NO_ROLE: the role check fails, as it should on all nodes but one.
 *     UNITS_UNUSABLE, UNIT_FAILED: the node cannot control the VIP's systemd units, or one has recently failed.
 *     UNITS_NOT_LISTED: only other members list units for the VIP, so the node is a last resort.
 *     UNANSWERED: the node did not answer for the VIP as its holder, so the node is a last resort.
 */
public record InabilityStatus(String node, String reason) {}
