/**
 * Allocates addresses to Services. {@link dev.quorumvip.allocation.AllocationPlanner} keeps no state: the
 * VirtualIPs are the only record of allocations. The operator applies these rules, and {@code quorumvip import} predicts
 * their result. They are not part of the Java client.
 */
@NullMarked
package dev.quorumvip.allocation;

import org.jspecify.annotations.NullMarked;
