/**
 * Reconciles VirtualIP resources with the agents' VIPs. {@link dev.quorumvip.operator.vip.VirtualIPReconciler} does
 * that: {@link dev.quorumvip.operator.vip.VipSpecs} converts a resource to the definition for the agents, and {@link
 * dev.quorumvip.operator.vip.Statuses} computes the resource's status.
 */
@NullMarked
package dev.quorumvip.operator.vip;

import org.jspecify.annotations.NullMarked;
