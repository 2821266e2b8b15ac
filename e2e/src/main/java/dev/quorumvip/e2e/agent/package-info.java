/**
 * Runs agents as users do: starts the launcher in a node's namespace, and controls it with signals, REST and the
 * command line. Start at {@link dev.quorumvip.e2e.agent.Cluster}, a network with an agent on each node.
 */
@NullMarked
package dev.quorumvip.e2e.agent;

import org.jspecify.annotations.NullMarked;
