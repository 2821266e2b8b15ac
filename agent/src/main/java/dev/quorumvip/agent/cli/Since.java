package dev.quorumvip.agent.cli;

import dev.quorumvip.agent.model.definition.ScalarText;
import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.DurationText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * From where on events are wanted: after the one with an id, or since a point in time.
 *
 * @param id the agent leaves out what came before
 * @param moment events that say when they were are left out if that was earlier
 */
record Since(Optional<String> id, Optional<Instant> moment) {
    static final Since EVER = new Since(Optional.empty(), Optional.empty());

    /**
     * Reads an id, {@code yesterday}, {@code today}, {@code 2h}, {@code 09:30}, {@code 2026-01-31}, or {@code 2026-01-31T09:30}.
     *
     * @param now with the zone that times of day are in
     */
    static Since parse(String text, ZonedDateTime now) {
        return Stream.<Function<String, Optional<Instant>>>of(
                        word -> day(word, now),
                        word -> before(word, now),
                        word -> at(() -> Instant.parse(word)),
                        word -> at(() -> LocalDateTime.parse(word.replace(' ', 'T'))
                                .atZone(now.getZone())
                                .toInstant()),
                        word -> at(() -> start(LocalDate.parse(word), now.getZone())),
                        word -> at(() -> now.with(LocalTime.parse(word)).toInstant()))
                .flatMap(reading -> reading.apply(text).stream())
                .findFirst()
                .map(moment -> new Since(Optional.empty(), Optional.of(moment)))
                .orElseGet(() -> new Since(Optional.of(text), Optional.empty()));
    }

    boolean includes(ClusterEvent event) {
        Instant at = event.at();
        return moment.isEmpty() || at == null || !at.isBefore(moment.get());
    }

    private static Optional<Instant> day(String word, ZonedDateTime now) {
        return switch (ScalarText.word(word)) {
            case "today" -> Optional.of(start(now.toLocalDate(), now.getZone()));
            case "yesterday" -> Optional.of(start(now.toLocalDate().minusDays(1), now.getZone()));
            default -> Optional.empty();
        };
    }

    private static Optional<Instant> before(String word, ZonedDateTime now) {
        try {
            return Optional.of(now.toInstant().minus(DurationText.parse(word)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> at(Supplier<Instant> reading) {
        try {
            return Optional.of(reading.get());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Instant start(LocalDate day, ZoneId zone) {
        return day.atStartOfDay(zone).toInstant();
    }
}
