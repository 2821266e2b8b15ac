/** A node's way into its cluster and out of it, without I/O, threads or clocks. The agent and the simulation both run it. */
@NullMarked
package dev.quorumvip.agent.quorum.lifecycle;

import org.jspecify.annotations.NullMarked;
