package dev.quorumvip.api;

/**
 * Why a virtual IP stays on a holder that it should leave.
 *
 * @param despite why it should leave, as the reason of a transition: {@code UNHEALTHY}, {@code DRAINED}, {@code
 *     ADVERTISE_FAILED}, {@code INTERFACE_LOST}, {@code NOT_SELECTED} or {@code MOVED}
 * @param reason {@code PAUSED}; {@code NO_SUCCESSOR}: no other node, or not the requested one, can have it. If only checks
 *     with a weight fail, also {@code NO_HIGHER_PRIORITY}, {@code NO_PREEMPTION} or {@code PREEMPTION_DELAYED}
 */
public record StayStatus(String despite, String reason) {}
