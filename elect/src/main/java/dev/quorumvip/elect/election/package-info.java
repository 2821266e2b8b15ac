/**
 * Decides whether this node is the leader. The decision depends only on Consul's responses and on when the requests were sent, so
 * this package does no I/O and reads no clock.
 *
 * <p>Start with {@link dev.quorumvip.elect.election.ElectionMachine}, which takes events and returns actions.
 */
@NullMarked
package dev.quorumvip.elect.election;

import org.jspecify.annotations.NullMarked;
