/** The kernel clocks. {@link MonotonicRawClock} is the clock for leases. */
@NullMarked
package dev.quorumvip.agent.linux.clock;

import org.jspecify.annotations.NullMarked;
