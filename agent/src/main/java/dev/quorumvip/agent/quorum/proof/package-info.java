/** Rehearses what a failover will ask of this node, and reports the results (docs/adr/0014-node-table-and-rehearsals.md). */
@NullMarked
package dev.quorumvip.agent.quorum.proof;

import org.jspecify.annotations.NullMarked;
