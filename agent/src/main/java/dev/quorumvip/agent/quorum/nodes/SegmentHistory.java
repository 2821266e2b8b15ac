package dev.quorumvip.agent.quorum.nodes;

import dev.quorumvip.agent.model.protocol.Message.Reach;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Whether a node gets answers on a segment, according to its reports. Times are clock readings in nanoseconds.
 *
 * <p>{@code connectedAt} and {@code cutOffSince} are facts about the past, so they outlive the report and the session.
 *
 * @param epoch the session of the last report
 * @param sinceNanos since when the node has reported this {@code reach} without a gap
 * @param atNanos when the last report arrived
 * @param connectedAt the last moment at which the node had been connected for {@link #STEADY}
 * @param cutOffSince when it first reported {@code CUT_OFF}; empty if it has been connected since
 */
public record SegmentHistory(
        Reach reach, long epoch, long sinceNanos, long atNanos, OptionalLong connectedAt, OptionalLong cutOffSince) {

    /** When a segment recovers, all nodes notice within this time of each other. */
    private static final Duration STEADY = Duration.ofMillis(1500);

    static final SegmentHistory NONE =
            new SegmentHistory(Reach.UNSURE, -1, 0, 0, OptionalLong.empty(), OptionalLong.empty());

    /** @param repeated whether the last report is still valid, and has the same value */
    SegmentHistory reported(Reach next, long sessionEpoch, boolean repeated, long now) {
        OptionalLong cutOff = switch (next) {
            case CONNECTED -> OptionalLong.empty();
            case UNSURE -> cutOffSince;
            case CUT_OFF -> OptionalLong.of(cutOffSince.orElse(now));
        };
        return new SegmentHistory(next, sessionEpoch, repeated ? sinceNanos : now, now, connectedAt, cutOff)
                .confirmed(now);
    }

    /** Records that the node is alive, and has reported no change. */
    SegmentHistory confirmed(long now) {
        return reach == Reach.CONNECTED && now - sinceNanos >= STEADY.toNanos()
                ? new SegmentHistory(reach, epoch, sinceNanos, atNanos, OptionalLong.of(now), cutOffSince)
                : this;
    }

    /**
     * Whether this node received answers while {@code other} was cut off, in which case the fault is on the other node's side.
     */
    public boolean contradicts(SegmentHistory other) {
        return connectedAt.isPresent()
                && other.cutOffSince.isPresent()
                && connectedAt.getAsLong() - other.cutOffSince.getAsLong() > 0;
    }
}
