package dev.quorumvip.cli.events;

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
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * From where on events are wanted: after the one with an id, or since a point in time.
 *
 * @param id the agent leaves out what came before
 * @param moment events that say when they were are left out if that was earlier
 */
record EventsStart(Optional<String> id, Optional<Instant> moment) {
    static final EventsStart EVER = new EventsStart(Optional.empty(), Optional.empty());

    /**
     * Reads an id, {@code yesterday}, {@code today}, {@code 2h}, {@code 09:30}, {@code 2026-01-31}, or {@code 2026-01-31T09:30}.
     *
     * @param now with the zone that times of day are in
     */
    static EventsStart parse(String text, ZonedDateTime now) {
        ZoneId zone = now.getZone();
        List<Supplier<Instant>> forms = List.of(
                () -> now.toInstant().minus(DurationText.parse(text)),
                () -> Instant.parse(text),
                () -> LocalDateTime.parse(text.replace(' ', 'T')).atZone(zone).toInstant(),
                () -> day(text, now.toLocalDate()).atStartOfDay(zone).toInstant(),
                () -> now.with(LocalTime.parse(text)).toInstant());
        for (Supplier<Instant> form : forms) {
            try {
                return new EventsStart(Optional.empty(), Optional.of(form.get()));
            } catch (IllegalArgumentException | DateTimeParseException e) {
                // The next form may fit.
            }
        }
        return new EventsStart(Optional.of(text), Optional.empty());
    }

    boolean includes(ClusterEvent event) {
        Instant at = event.at();
        return moment.isEmpty() || at == null || !at.isBefore(moment.get());
    }

    private static LocalDate day(String text, LocalDate today) {
        return switch (ScalarText.word(text)) {
            case "today" -> today;
            case "yesterday" -> today.minusDays(1);
            default -> LocalDate.parse(text);
        };
    }
}
