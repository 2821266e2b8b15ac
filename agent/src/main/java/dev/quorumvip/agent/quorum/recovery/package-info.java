/** Replaces a cluster that has lost the majority of its voters. {@link RecoveryProtocol} implements the rules. */
@NullMarked
package dev.quorumvip.agent.quorum.recovery;

import org.jspecify.annotations.NullMarked;
