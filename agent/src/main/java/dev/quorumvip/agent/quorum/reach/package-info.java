/** Tests whether members can reach each other's cluster ports. */
@NullMarked
package dev.quorumvip.agent.quorum.reach;

import org.jspecify.annotations.NullMarked;
