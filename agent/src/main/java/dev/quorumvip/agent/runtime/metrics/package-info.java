/**
 * The metrics that {@code /metrics} exposes. {@link dev.quorumvip.agent.runtime.metrics.AgentMetrics} and
 * {@link dev.quorumvip.agent.runtime.metrics.ElectMetrics} define their names, units and labels. Label values come from small
 * fixed sets or from the configuration, and never from the network.
 */
@NullMarked
package dev.quorumvip.agent.runtime.metrics;

import org.jspecify.annotations.NullMarked;
