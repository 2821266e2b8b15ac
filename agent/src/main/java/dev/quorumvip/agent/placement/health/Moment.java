package dev.quorumvip.agent.placement.health;

import java.time.Instant;

/**
 * A point in time on two clocks.
 *
 * @param nanos a reading of the monotonic clock, which all decisions use
 * @param wall the wall-clock time, for display only
 */
public record Moment(long nanos, Instant wall) {}
