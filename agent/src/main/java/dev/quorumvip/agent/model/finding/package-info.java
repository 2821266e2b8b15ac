/** Findings as typed facts. Their text is made at the edge, by the catalogue in the group {@code status}. */
@NullMarked
package dev.quorumvip.agent.model.finding;

import org.jspecify.annotations.NullMarked;
