/** Rehearses what a failover will ask of this node, and reports the results (docs/adr/0064-rehearsed-failovers.md). */
@NullMarked
package dev.quorumvip.agent.quorum.proof;

import org.jspecify.annotations.NullMarked;
