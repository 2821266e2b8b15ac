/**
 * Determines which VIPs a node can serve, based on their health checks, interfaces and timing. {@link EligibilityReporter}
 * computes and reports the result for this node.
 */
@NullMarked
package dev.quorumvip.agent.placement.eligibility;

import org.jspecify.annotations.NullMarked;
