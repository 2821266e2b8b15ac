/**
 * Allocates addresses to Services. {@link dev.quorumvip.operator.allocation.AllocationPlanner} keeps no state: the
 * VirtualIPs are the only record of allocations.
 */
@NullMarked
package dev.quorumvip.operator.allocation;

import org.jspecify.annotations.NullMarked;
