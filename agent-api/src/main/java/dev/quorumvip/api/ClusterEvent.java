package dev.quorumvip.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Something that has happened in the cluster. Every node reports an event under the same ID.
 *
 * @param id The event ID, in the form INDEX-NUMBER. INDEX is the log entry, and NUMBER is the event's position in that
 *     entry. Later events have higher IDs.
 * @param at When the leader proposed the change, according to the leader's clock. Null if unknown.
 * @param vip Null if the event is not about a virtual IP.
 * @param member Null if the event is not about a member.
 * @param from The previous holder. Null if the virtual IP was unassigned.
 * @param to The new holder. Null if the virtual IP became unassigned.
 * @param reason A stable identifier for the cause, such as SESSION_EXPIRED.
 * @param times The steps of a move. Only events of the type vip-timing have them.
 * @param detail Human-readable details.
 */
public record ClusterEvent(
        @Schema(pattern = Schema.EVENT_ID, example = "57-1") String id,
        @Nullable Instant at,
        EventType type,
        @Nullable String vip,
        @Nullable String member,
        @Nullable String from,
        @Nullable String to,
        @Nullable String reason,
        @Nullable TransitionTimes times,
        @Nullable String detail) {}
