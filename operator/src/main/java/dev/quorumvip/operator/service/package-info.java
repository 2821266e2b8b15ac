/**
 * Implements Services of type LoadBalancer with our class. Each gets a VirtualIP with addresses from a VirtualIPPool,
 * and shows them in its status. Start at {@link dev.quorumvip.operator.service.ServiceController}.
 * {@link dev.quorumvip.operator.service.plan.ServicePlanner} computes the changes from the current state.
 */
@NullMarked
package dev.quorumvip.operator.service;

import org.jspecify.annotations.NullMarked;
