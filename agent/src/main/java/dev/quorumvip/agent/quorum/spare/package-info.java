/** Gives a member without a replica of the log a read-only copy of the replicated state. */
@NullMarked
package dev.quorumvip.agent.quorum.spare;

import org.jspecify.annotations.NullMarked;
