/**
 * The cluster's basic value types: nodes, sessions, grants, voter sets and addresses. They are used throughout the agent, and
 * have no dependencies.
 */
@NullMarked
package dev.quorumvip.agent.model.cluster;

import org.jspecify.annotations.NullMarked;
