package dev.quorumvip.cli.events;

import dev.quorumvip.api.ClusterEvent;
import dev.quorumvip.api.TransitionTimes;
import dev.quorumvip.cli.text.TextTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One event, one line: when, what, of which VIP or member, from where to where, why, and how long it took. */
final class EventText {
    /** Wide enough for {@code 2026-01-01T10:00:00.123Z} and {@code session-expired}. */
    private static final String TIME_AND_TYPE = "%-24s  %-15s";

    private EventText() {}

    static String of(ClusterEvent event) {
        List<String> words = new ArrayList<>();
        words.add(TIME_AND_TYPE.formatted(time(event.at()), event.type().word()));
        add(words, event.vip());
        add(words, event.member());
        if (event.from() != null || event.to() != null) {
            words.add(name(event.from()) + " -> " + name(event.to()));
        }
        TransitionTimes times = event.times();
        String reason = event.reason();
        if (reason != null) {
            // The line before that of its times has said it.
            String explained = times == null ? MoveReasonText.ofMove(reason) : reason;
            add(words, explained.equals(reason) ? reason : reason + " (" + explained + ")");
        }
        if (times != null) {
            Long outage = times.clientOutageMillis();
            words.add("outage " + (outage == null ? "unknown" : outage + " ms") + " (" + parts(times) + steps(times)
                    + ")");
        }
        add(words, event.detail());
        return String.join("  ", words).stripTrailing();
    }

    private static String time(@Nullable Instant at) {
        return at == null ? "-" : at.truncatedTo(ChronoUnit.MILLIS).toString();
    }

    /** The steps count from the detection, so they explain only the second part. */
    private static String parts(TransitionTimes times) {
        Long detection = times.detectionMillis();
        return detection == null || detection == 0
                ? ""
                : "detection " + detection + " + failover " + times.outageMillis() + ": ";
    }

    private static String steps(TransitionTimes times) {
        List<String> steps = new ArrayList<>();
        step(steps, "closed", times.closedMillis());
        step(steps, "committed", times.committedMillis());
        step(steps, "bound", times.boundMillis());
        step(steps, "announced", times.announcedMillis());
        return String.join(", ", steps);
    }

    private static void step(List<String> steps, String name, @Nullable Long millis) {
        if (millis != null) {
            steps.add(name + " " + millis);
        }
    }

    private static String name(@Nullable String node) {
        return TextTable.clean(Objects.requireNonNullElse(node, ""));
    }

    private static void add(List<String> words, @Nullable String word) {
        if (word != null) {
            words.add(TextTable.clean(word));
        }
    }
}
