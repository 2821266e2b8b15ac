/**
 * Decides whether this node is the leader. The decision depends only on Consul's responses and on when the requests were sent, so
 * this package does no I/O and reads no clock.
 *
 * <p>Start with {@link dev.quorumvip.agent.elect.election.ElectionMachine}, which takes events and returns actions.
 */
@NullMarked
package dev.quorumvip.agent.elect.election;

import org.jspecify.annotations.NullMarked;
