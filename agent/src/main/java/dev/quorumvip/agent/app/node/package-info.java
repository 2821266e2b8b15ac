/**
 * The agent as a whole: how it starts and stops, how its parts are connected, and how it reports its status.
 *
 * <p>{@link Agent} creates the real clocks, sockets and files. {@link NodeLifecycle} brings the node into its cluster,
 * where {@link dev.quorumvip.agent.app.member.ClusterMember} does the work.
 */
@NullMarked
package dev.quorumvip.agent.app.node;

import org.jspecify.annotations.NullMarked;
