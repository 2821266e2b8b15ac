/**
 * This node's session in the lease protocol. {@link SessionClient} opens and renews it, {@link AssignmentBook} has the
 * VIPs that are assigned to it, and {@link ReleaseProposer} releases them. As a voter, this node tells other nodes what
 * the log says about their sessions, with {@link SessionViews}.
 */
@NullMarked
package dev.quorumvip.agent.quorum.session;

import org.jspecify.annotations.NullMarked;
