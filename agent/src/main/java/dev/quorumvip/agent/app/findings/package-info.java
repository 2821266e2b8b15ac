/**
 * What is wrong with a cluster, and what to do about it. {@link dev.quorumvip.agent.app.findings.Diagnosis} is the only place
 * that judges a status; {@code status}, the page, {@code doctor} and the operator show its result.
 */
@NullMarked
package dev.quorumvip.agent.app.findings;

import org.jspecify.annotations.NullMarked;
