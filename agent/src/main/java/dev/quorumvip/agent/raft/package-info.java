/**
 * The replicated log. The agent proposes commands, and is told what was applied and which node leads. The Raft library
 * is hidden behind {@link dev.quorumvip.agent.runtime.log.Consensus}.
 *
 * <p>Safety does not depend on who leads or on how current a state is: a node may wrongly believe that it leads, and
 * any state may be old.
 *
 * <p>{@link dev.quorumvip.agent.raft.RatisConsensus} implements it with Apache Ratis. {@code LocalPeer} is the
 * Raft peer in this process, {@code RaftDirectory} protects its log, and {@code LogStateMachine} applies it. {@code
 * RaftRpc} calls other peers, and {@code RaftService} answers them. {@code EntrySender} brings followers the log, and
 * {@code LeaderCalls} sends requests to the leader. {@code PeerWatch} finds problems that Ratis does not report. The
 * package {@code transport} has the connections, and {@code workaround} what Ratis' bugs require. No other group uses
 * types of Ratis.
 */
@NullMarked
package dev.quorumvip.agent.raft;

import org.jspecify.annotations.NullMarked;
