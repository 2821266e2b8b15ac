/**
 * Discovers agents from their Pods ({@link dev.quorumvip.operator.agents.AgentPods}), and calls them
 * ({@link dev.quorumvip.operator.agents.AgentApi}).
 */
@NullMarked
package dev.quorumvip.operator.agents;

import org.jspecify.annotations.NullMarked;
