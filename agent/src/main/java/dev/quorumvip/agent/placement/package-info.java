/**
 * Which machine should have a VIP. {@link PlacementPlanner} decides, and {@link LeaderController} proposes its plan in the
 * same log entry that ends a session.
 *
 * <p>A node that wrongly believes that it leads does no harm: it can only ask voters and propose commands, and both
 * refuse whatever would be unsafe.
 */
@NullMarked
package dev.quorumvip.agent.placement;

import org.jspecify.annotations.NullMarked;
