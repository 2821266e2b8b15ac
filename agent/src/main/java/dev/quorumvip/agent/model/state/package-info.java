/**
 * The replicated state machine: the members, the voters, the open sessions and the assignments of VIPs.
 *
 * <p>It is deterministic: {@link dev.quorumvip.agent.model.state.ClusterState#apply} takes a command and returns the next state
 * and an outcome. Together with the voters' promises, its checks prevent two nodes from holding the same VIP, regardless of which
 * commands are proposed and when they commit.
 */
@NullMarked
package dev.quorumvip.agent.model.state;

import org.jspecify.annotations.NullMarked;
