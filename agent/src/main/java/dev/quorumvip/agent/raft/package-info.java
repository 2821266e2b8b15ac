/**
 * The replicated log. The agent proposes commands, and is notified of applied entries and leader changes. The Raft library is
 * hidden behind {@link dev.quorumvip.agent.runtime.log.Consensus}.
 *
 * <p>Safety does not depend on which node leads or on how recent a state is: a node may wrongly believe that it leads, and any
 * state may be stale.
 *
 * <p>{@link dev.quorumvip.agent.raft.RatisConsensus} implements the interface with Apache Ratis. {@code LocalPeer} is the Raft
 * peer in this process, {@code RaftDirectory} protects its log, and {@code LogStateMachine} applies the entries. {@code RaftRpc}
 * calls other peers, and {@code RaftService} answers them. {@code EntrySender} replicates the log to followers, and
 * {@code LeaderCalls} sends requests to the leader. {@code PeerWatch} finds problems that Ratis does not report. The package
 * {@code transport} manages the connections, and {@code workaround} contains workarounds for Ratis bugs. No other group uses
 * Ratis types.
 */
@NullMarked
package dev.quorumvip.agent.raft;

import org.jspecify.annotations.NullMarked;
