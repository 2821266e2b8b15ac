/**
 * {@code quorumvip elect}: Consul decides which machine holds a VIP, for users who already run vip-manager. This standalone mode
 * does not use the agent's quorum, log or placement, and the agent does not use this package.
 *
 * <p>{@link dev.quorumvip.elect.ElectLifecycle#run} is the entry point. {@code config} reads the configuration,
 * {@code consul} is the client for Consul, {@code election} decides whether this node leads, and {@code hold} holds the VIP with
 * {@code --bind}.
 */
@NullMarked
package dev.quorumvip.elect;

import org.jspecify.annotations.NullMarked;
