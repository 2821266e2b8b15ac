/** Starts, replaces and stops this node's Raft peer, and protects its port. */
@NullMarked
package dev.quorumvip.agent.raft.peer;

import org.jspecify.annotations.NullMarked;
