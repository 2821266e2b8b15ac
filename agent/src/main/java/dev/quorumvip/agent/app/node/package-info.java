/**
 * Wires the agent as a whole. {@link Agent} creates the real clocks, sockets and files. {@link Node} adds the lifecycle, the status
 * and the control plane to an {@link dev.quorumvip.agent.app.member.Assembly}, in the agent and in the simulation.
 */
@NullMarked
package dev.quorumvip.agent.app.node;

import org.jspecify.annotations.NullMarked;
