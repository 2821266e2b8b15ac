/**
 * The state machine by which a node joins and leaves its cluster. It uses no I/O, threads or clocks, so both the agent and the
 * simulation run it.
 */
@NullMarked
package dev.quorumvip.agent.quorum.lifecycle;

import org.jspecify.annotations.NullMarked;
