/**
 * Decisions of the leader about members. {@link ExpiryWatch} finds sessions that can be ended, {@link SettleWatch} completes
 * changes of voters, {@link MembershipPlanner} adds and removes voters, and {@link LevelWatch} raises the feature level.
 */
@NullMarked
package dev.quorumvip.agent.quorum.membership;

import org.jspecify.annotations.NullMarked;
