/**
 * Wires this node as a member of its cluster. {@link Assembly} connects the parts to a {@link Host}, through which alone they reach
 * the network, the disk and the clock. {@link ClusterMember} passes datagrams and log entries to the parts they concern.
 */
@NullMarked
package dev.quorumvip.agent.app.member;

import org.jspecify.annotations.NullMarked;
