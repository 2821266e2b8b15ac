/**
 * Holds the VIP with {@code --bind}, instead of vip-manager. It uses the same classes as the agent to bind and announce addresses
 * and to fence them in the kernel. Those classes treat Consul as a single voter whose promise is the lock delay.
 *
 * <p>Start with {@link dev.quorumvip.elect.hold.VipHold}.
 */
@NullMarked
package dev.quorumvip.elect.hold;

import org.jspecify.annotations.NullMarked;
