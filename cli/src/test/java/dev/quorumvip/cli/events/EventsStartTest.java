package dev.quorumvip.cli.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.EventType;
import java.time.Instant;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventsStartTest {
    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-02-01T10:00:00+01:00[Europe/Berlin]");

    @ParameterizedTest
    @CsvSource({
        "yesterday, 2026-01-30T23:00:00Z",
        "today, 2026-01-31T23:00:00Z",
        "2h, 2026-02-01T07:00:00Z",
        "3d, 2026-01-29T09:00:00Z",
        "09:30, 2026-02-01T08:30:00Z",
        "2026-01-15, 2026-01-14T23:00:00Z",
        "2026-01-15 12:00, 2026-01-15T11:00:00Z",
        "2026-01-15T12:00:00Z, 2026-01-15T12:00:00Z"
    })
    void readsPointsInTimeOfThisMachinesZone(String text, Instant moment) {
        assertThat(EventsStart.parse(text, NOW).moment()).contains(moment);
        assertThat(EventsStart.parse(text, NOW).id()).isEmpty();
    }

    @Test
    void anythingElseIsAnEventsId() {
        assertThat(EventsStart.parse("1042-3", NOW).id()).contains("1042-3");
        assertThat(EventsStart.parse("1042-3", NOW)
                        .includes(event(NOW.toInstant().minusSeconds(1_000_000))))
                .isTrue();
    }

    @Test
    void leavesOutWhatWasEarlierAndKeepsWhatSaysNoTime() {
        EventsStart since = EventsStart.parse("2h", NOW);
        assertThat(since.includes(event(NOW.toInstant().minusSeconds(7_201)))).isFalse();
        assertThat(since.includes(event(NOW.toInstant().minusSeconds(7_200)))).isTrue();
        assertThat(since.includes(event(null))).isTrue();
    }

    private static ClusterEvent event(@Nullable Instant at) {
        return new ClusterEvent("1-1", at, EventType.SESSION_EXPIRED, null, "a", null, null, null, null, null);
    }
}
