package dev.quorumvip.api;

/**
 * A node that could not serve a virtual IP now.
 *
 * @param node the member's name
 * @param reason {@code UNCHECKED}: no health check result yet; {@code UNHEALTHY}: one of them fails; {@code
 *     OTHER_TIMING}: its leases have another timing than the VIP needs; {@code NO_INTERFACE}: the interface that the VIP
 *     names, by name, pattern or subnet, is not there, not up, or without carrier; {@code CUT_OFF}: no other machine
 *     answers it on the VIP's segment, which other members reach; {@code
 *     BIND_FAILED}: it has just failed to put the VIP on its interface, and no other node has it; {@code
 *     ADVERTISE_FAILED}: the same for advertising it; {@code NO_BGP_SESSION}, {@code NO_PROVIDER}: it lacks what the VIP's
 *     {@code advertise} needs; {@code PROVIDER_FAILING}: its provider program keeps failing, so it is a last resort; {@code
 *     SUBNET_ELSEWHERE}: the VIP follows another one in the same /64, which this node does not hold
 */
public record InabilityStatus(String node, String reason) {}
