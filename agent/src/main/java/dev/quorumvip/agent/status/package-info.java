/**
 * Views of the cluster and its problems. {@link dev.quorumvip.agent.status.Diagnosis} is the only place that evaluates a status;
 * {@code status}, the status page, {@code doctor} and the operator show its result.
 */
@NullMarked
package dev.quorumvip.agent.status;

import org.jspecify.annotations.NullMarked;
