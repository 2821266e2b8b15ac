/** Brings a cluster that an earlier release founded to the state that this release assumes. */
@NullMarked
package dev.quorumvip.agent.quorum.migration;

import org.jspecify.annotations.NullMarked;
