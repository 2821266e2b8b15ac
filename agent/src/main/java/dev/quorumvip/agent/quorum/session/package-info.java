/**
 * This node's session in the lease protocol. {@link SessionClient} opens and renews it, {@link AssignmentBook} tracks the VIPs
 * assigned to the session, and {@link ReleaseProposer} releases them. As a voter, this node sends other nodes the committed state
 * of their sessions, using {@link SessionViews}.
 */
@NullMarked
package dev.quorumvip.agent.quorum.session;

import org.jspecify.annotations.NullMarked;
