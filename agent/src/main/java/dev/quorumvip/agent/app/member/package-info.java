/**
 * This node as a member of its cluster. {@link ClusterMember} passes datagrams, log entries and the kernel's events to
 * the parts they concern, which reach the network, the disk and the clock only through the interfaces in {@link
 * AgentParts}. So the same code runs in the simulation, in the transcripts and in each agent's warm-up.
 */
@NullMarked
package dev.quorumvip.agent.app.member;

import org.jspecify.annotations.NullMarked;
