/**
 * Forms the agents' cluster. The founders are chosen once, recorded and instructed. Later agents are told to join.
 * {@link dev.quorumvip.operator.formation.FormationPlanner} makes the decisions, without side effects.
 */
@NullMarked
package dev.quorumvip.operator.formation;

import org.jspecify.annotations.NullMarked;
