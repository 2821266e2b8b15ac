package dev.quorumvip.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The last change of holder. The virtual IP is not necessarily still on that holder.
 *
 * @param from The previous holder. Null if the virtual IP was unassigned.
 * @param to The new holder. Null if the virtual IP became unassigned.
 * @param reason A stable identifier for the cause, such as SESSION_EXPIRED.
 * @param at The time of the change, according to the leader's clock.
 * @param durationMillis Milliseconds from the detection of the cause to the first announcement. Without an announcement, the
 *     time ends when the address is bound. Null until the new holder has reported the time.
 * @param times Null until the new holder has reported them.
 */
public record VipTransition(
        @Nullable String from,
        @Nullable String to,
        String reason,
        Instant at,
        @Nullable @Schema(min = 0) Long durationMillis,
        @Nullable TransitionTimes times) {}
