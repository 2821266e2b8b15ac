/**
 * Which VIPs a node could serve, by their health checks, interfaces and timing. {@link EligibilityReporter} finds out for this node
 * and reports it.
 */
@NullMarked
package dev.quorumvip.agent.placement.eligibility;

import org.jspecify.annotations.NullMarked;
