package dev.quorumvip.agent.placement.health;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** The checks that run more often for a few seconds, because their results are about to change. */
final class ExpeditedChecks {
    /** kube-proxy applies a change after up to a second, and needs longer for many Services. */
    static final Duration WINDOW = Duration.ofSeconds(5);

    static final Duration PAUSE = Duration.ofMillis(100);
    static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(50);

    /** Limits all expedited checks together to about 1,000 runs a second. */
    private static final Duration PAUSE_PER_CHECK = Duration.ofMillis(1);

    /** The end of each check's window by the monotonic clock, the earliest first. */
    private final SequencedMap<ScheduledCheck, Long> until = new LinkedHashMap<>();

    void add(ScheduledCheck check, Moment now) {
        removeExpired(now);
        until.putLast(check, now.nanos() + WINDOW.toNanos());
    }

    /** The time until the next run of a check that has just run; empty if the check is not expedited. */
    Optional<Duration> pause(ScheduledCheck check, Moment now) {
        removeExpired(now);
        if (!until.containsKey(check)) {
            return Optional.empty();
        }
        return Optional.of(
                check.retrying()
                        ? PAUSE_AFTER_FAILURE
                        : Collections.max(List.of(PAUSE, PAUSE_PER_CHECK.multipliedBy(until.size()))));
    }

    private void removeExpired(Moment now) {
        while (!until.isEmpty() && until.firstEntry().getValue() - now.nanos() <= 0) {
            until.pollFirstEntry();
        }
    }
}
