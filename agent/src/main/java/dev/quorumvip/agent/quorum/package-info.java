/** Who may act until when, and who is a member: leases, sessions, founding and membership. */
@NullMarked
package dev.quorumvip.agent.quorum;

import org.jspecify.annotations.NullMarked;
