/**
 * Wires this node as a member of its cluster. {@link Assembly} connects the components to a {@link Host}, which is their only
 * access to the network, the disk and the clock. {@link ClusterMember} dispatches datagrams and log entries to the components.
 */
@NullMarked
package dev.quorumvip.agent.app.member;

import org.jspecify.annotations.NullMarked;
