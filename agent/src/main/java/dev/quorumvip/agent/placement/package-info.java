/**
 * Decides which machine holds each VIP. {@link PlacementPlanner} computes a plan, and the leader proposes the plan
 * in the same log entry that ends a session.
 *
 * <p>A node that wrongly believes that it leads does no harm: it can only send requests to voters and propose commands, and the
 * voters and the state machine reject anything unsafe.
 */
@NullMarked
package dev.quorumvip.agent.placement;

import org.jspecify.annotations.NullMarked;
