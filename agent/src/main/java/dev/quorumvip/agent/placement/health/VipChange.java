package dev.quorumvip.agent.placement.health;

/**
 * The health of a VIP on this node has changed. Every VIP starts as {@link VipHealth#UNKNOWN}, which is not reported.
 *
 * @param reason a text for users: {@code primary: HTTP 500, 3 times in a row}
 */
public record VipChange(String vip, VipHealth before, VipHealth after, String reason) {}
