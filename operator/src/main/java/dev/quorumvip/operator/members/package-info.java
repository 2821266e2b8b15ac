/**
 * Synchronizes the cluster's members with Kubernetes nodes: labels, drains and deleted nodes.
 * {@link dev.quorumvip.operator.members.NodeMembershipPlanner} makes the decisions, without side effects.
 */
@NullMarked
package dev.quorumvip.operator.members;

import org.jspecify.annotations.NullMarked;
