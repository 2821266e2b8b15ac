/** Watches Services, pools, VirtualIPs and endpoints, and converts them to the input of the planner. */
@NullMarked
package dev.quorumvip.operator.service.observe;

import org.jspecify.annotations.NullMarked;
