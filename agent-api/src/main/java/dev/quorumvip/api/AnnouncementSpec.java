package dev.quorumvip.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import org.jspecify.annotations.Nullable;

/**
 * How the holder announces a virtual IP on the network.
 *
 * @param count Number of announcements right after a move.
 * @param interval Time between the announcements after a move, from 10ms to 10s.
 * @param refresh Time between later, periodic announcements, from 1s to 1h.
 */
@JsonInclude(Include.NON_NULL)
public record AnnouncementSpec(
        @Nullable @Schema(min = 1, max = 20) Integer count,
        @Nullable @Schema(example = "1s") String interval,
        @Nullable @Schema(example = "1s") String refresh) {}
