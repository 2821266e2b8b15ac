/** Leases, sessions, founding and membership: which nodes are members, and which may act until when. */
@NullMarked
package dev.quorumvip.agent.quorum;

import org.jspecify.annotations.NullMarked;
