/**
 * The leader's membership decisions. {@link ExpiryWatch} finds sessions that can be expired, {@link SettleWatch} completes voter
 * changes, {@link MembershipPlanner} adds and removes voters, and {@link LevelWatch} raises the feature level.
 */
@NullMarked
package dev.quorumvip.agent.quorum.membership;

import org.jspecify.annotations.NullMarked;
