/**
 * Founding a cluster and joining one.
 *
 * <p>The initial peers agree on one founder by single-decree Paxos, in which the listed addresses are the acceptors.
 * {@link FoundingMachine} implements the protocol: it takes {@link FoundingEvent}s and a time, and returns
 * {@link FoundingEffect}s. {@link ClusterBootstrap} founds a cluster or sends join requests, which members handle with
 * {@link JoinHandler}. {@link InstructionHandler} handles instructions over REST, and {@link FirstEntries} proposes the first log
 * entries.
 */
@NullMarked
package dev.quorumvip.agent.quorum.founding;

import org.jspecify.annotations.NullMarked;
