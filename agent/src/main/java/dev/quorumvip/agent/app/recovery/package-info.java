/** Recovers a cluster that has lost the majority of its voters, and knows the newest definitions without a quorum. */
@NullMarked
package dev.quorumvip.agent.app.recovery;

import org.jspecify.annotations.NullMarked;
