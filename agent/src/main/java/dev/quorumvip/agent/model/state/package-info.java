/**
 * The replicated state machine: the members, the voters, the open sessions and the assignments of VIPs.
 *
 * <p>It is deterministic: {@link dev.quorumvip.agent.model.state.ClusterState#apply} takes a command and returns the next
 * state and an outcome. Together with the voters' promises, its checks prevent that two nodes hold one VIP, whichever
 * commands are proposed and whenever they commit.
 */
@NullMarked
package dev.quorumvip.agent.model.state;

import org.jspecify.annotations.NullMarked;
