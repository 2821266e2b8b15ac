/** Findings as typed values. The catalogue in the {@code status} group renders them as text. */
@NullMarked
package dev.quorumvip.agent.model.finding;

import org.jspecify.annotations.NullMarked;
