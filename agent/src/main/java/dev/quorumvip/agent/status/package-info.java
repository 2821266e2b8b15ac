/**
 * Views of the cluster, and what is wrong with it. {@link dev.quorumvip.agent.status.Diagnosis} is the only place that judges
 * a status; {@code status}, the page, {@code doctor} and the operator show its result.
 */
@NullMarked
package dev.quorumvip.agent.status;

import org.jspecify.annotations.NullMarked;
