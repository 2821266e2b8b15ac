package dev.quorumvip.api;

/**
 * Why a virtual IP stays on a holder that it should leave.
 *
 * @param despite Why the virtual IP should move: UNHEALTHY, DRAINED, ADVERTISE_FAILED, INTERFACE_LOST, NOT_SELECTED or
 *     MOVED.
 * @param reason PAUSED: the virtual IP is paused. NO_SUCCESSOR: no other node can hold the virtual IP, or the requested node
 *     cannot. If only weighted checks fail, the reason can also be NO_HIGHER_PRIORITY, NO_PREEMPTION or PREEMPTION_DELAYED.
 */
public record StayStatus(String despite, String reason) {}
